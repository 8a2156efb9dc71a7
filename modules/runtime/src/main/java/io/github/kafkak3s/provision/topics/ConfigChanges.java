package io.github.kafkak3s.provision.topics;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.program.placement.EligibleLeaders;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Compares the config overrides of one resource, such as a topic. */
final class ConfigChanges {
  private final Admin admin;
  private final ChangeSet changes;

  ConfigChanges(Admin admin, ChangeSet changes) {
    this.admin = admin;
    this.changes = changes;
  }

  /**
   * Adds a single change that replaces a resource's current config overrides with the desired
   * overrides. If {@link EligibleLeaders} forbids a change of {@code min.insync.replicas}, the
   * whole change is reported as waiting instead.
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
    List<AlterConfigOp> operations = new ArrayList<>();
    List<String> differences = new ArrayList<>();
    desired.forEach((name, value) -> {
      String old = actual.get(name);
      if (!value.equals(old)) {
        operations.add(new AlterConfigOp(new ConfigEntry(name, value), OpType.SET));
        differences.add(name + "=" + value + (old == null ? "" : " (was " + old + ")"));
      }
    });
    actual.forEach((name, old) -> {
      if (!desired.containsKey(name)) {
        operations.add(new AlterConfigOp(new ConfigEntry(name, null), OpType.DELETE));
        differences.add(name + " removed (was " + old + ")");
      }
    });
    String description = owner + ": " + String.join(", ", differences);
    Optional<String> reasonToWait = Objects.equals(
            desired.get(MIN_IN_SYNC_REPLICAS_CONFIG), actual.get(MIN_IN_SYNC_REPLICAS_CONFIG))
        ? Optional.empty()
        : EligibleLeaders.reasonToKeepMinIsr(admin, resource);
    Subject subject = resource.type() == ConfigResource.Type.TOPIC
        ? Subject.topic(resource.name())
        : Subject.DEFAULTS;
    if (reasonToWait.isPresent()) {
      changes.report(subject, Code.PARTITION_OFFLINE, description + ": " + reasonToWait.get());
    } else if (!operations.isEmpty()) {
      changes.add(
          subject,
          ChangeSet.Stage.SET,
          description,
          () -> admin.incrementalAlterConfigs(Map.of(resource, operations)).all());
    }
    return reasonToWait.isPresent();
  }
}
