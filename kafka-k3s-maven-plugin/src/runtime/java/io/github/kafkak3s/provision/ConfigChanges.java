package io.github.kafkak3s.provision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
   * overrides.
   *
   * @param owner the name of the resource, for log messages
   * @param actual the current overrides; those that are not in {@code desired} are removed
   */
  void compare(
      ConfigResource resource,
      String owner,
      Map<String, String> desired,
      Map<String, String> actual) {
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
    if (!operations.isEmpty()) {
      changes.add(
          ChangeSet.Stage.SET,
          owner + ": " + String.join(", ", differences),
          () -> admin.incrementalAlterConfigs(Map.of(resource, operations)).all());
    }
  }
}
