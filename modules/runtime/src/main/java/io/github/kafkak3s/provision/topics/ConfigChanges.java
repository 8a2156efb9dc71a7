package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.placement.DurabilityChanges;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Writes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Compares the config overrides of one resource, such as a topic. */
final class ConfigChanges {
  private final Admin admin;
  private final ChangeSet changes;
  private final Stage stage;

  ConfigChanges(Admin admin, ChangeSet changes) {
    this(admin, changes, Stage.SET);
  }

  ConfigChanges(Admin admin, ChangeSet changes, Stage stage) {
    this.stage = stage;
    this.admin = admin;
    this.changes = changes;
  }

  /**
   * Adds a single change that replaces a resource's current config overrides with the desired
   * overrides. If {@link DurabilityChanges} postpones a part of it, the whole change is reported as
   * waiting instead.
   *
   * @param owner the name of the resource, for log messages
   * @param actual the current overrides; those that are not in {@code desired} are removed
   * @return whether the change was postponed
   */
  boolean compare(
      ConfigResource resource,
      String owner,
      Map<String, String> desired,
      Map<String, String> actual)
      throws ExecutionException, InterruptedException {
    List<AlterConfigOp> operations = differingProperties(desired, actual)
        .map(name -> new AlterConfigOp(
            new ConfigEntry(name, desired.get(name)),
            desired.containsKey(name) ? OpType.SET : OpType.DELETE))
        .collect(Collectors.toList());
    String description = describe(owner, desired, actual);
    Map<String, String> newValues = new HashMap<>();
    differingProperties(desired, actual).forEach(name -> newValues.put(name, desired.get(name)));
    Optional<String> reasonToWait = DurabilityChanges.reasonToWait(admin, resource, newValues);
    Subject subject = subjectOf(resource);
    if (reasonToWait.isPresent()) {
      changes.report(subject, Code.PARTITION_OFFLINE, description + ": " + reasonToWait.get());
    } else if (!operations.isEmpty()) {
      changes.add(subject, stage, description, Writes.alterConfig(admin, resource, operations));
    }
    return reasonToWait.isPresent();
  }

  private static Subject subjectOf(ConfigResource resource) {
    if (resource.type() == ConfigResource.Type.TOPIC) {
      return Subject.topic(resource.name());
    }
    return resource.type() == ConfigResource.Type.BROKER ? Subject.DEFAULTS : Subject.GROUPS;
  }

  /** Returns the log line for a change. */
  static String describe(String owner, Map<String, String> desired, Map<String, String> actual) {
    return differingProperties(desired, actual)
        .map(name -> name
            + (desired.containsKey(name) ? "=" + desired.get(name) : " removed")
            + (actual.containsKey(name) ? " (was " + actual.get(name) + ")" : ""))
        .collect(Collectors.joining(", ", owner + ": ", ""));
  }

  static Stream<String> differingProperties(
      Map<String, String> desired, Map<String, String> actual) {
    return Stream.concat(desired.keySet().stream(), actual.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(desired.get(name), actual.get(name)));
  }
}
