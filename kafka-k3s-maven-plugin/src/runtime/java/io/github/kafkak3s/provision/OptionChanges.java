package io.github.kafkak3s.provision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;

/** Compares the options that something has of its own, and changes those that differ. */
final class OptionChanges {
  private final Admin admin;
  private final Changes changes;

  OptionChanges(Admin admin, Changes changes) {
    this.admin = admin;
    this.changes = changes;
  }

  /** Returns what is set at one level itself, not inherited. */
  static Map<String, String> set(Config config, ConfigSource level) {
    Map<String, String> set = new TreeMap<>();
    for (ConfigEntry entry : config.entries()) {
      if (entry.source() == level && entry.value() != null) {
        set.put(entry.name(), entry.value());
      }
    }
    return set;
  }

  /**
   * Adds what makes some options equal to others.
   *
   * @param owner whose options they are, in words
   * @param want the desired options
   * @param have those that are set; one that is not desired is removed
   */
  void compare(
      ConfigResource resource, String owner, Map<String, String> want, Map<String, String> have) {
    List<AlterConfigOp> operations = new ArrayList<>();
    List<String> words = new ArrayList<>();
    want.forEach((name, value) -> {
      String old = have.get(name);
      if (!value.equals(old)) {
        operations.add(new AlterConfigOp(new ConfigEntry(name, value), OpType.SET));
        words.add(name + "=" + value + (old == null ? "" : " (was " + old + ")"));
      }
    });
    have.forEach((name, old) -> {
      if (!want.containsKey(name)) {
        operations.add(new AlterConfigOp(new ConfigEntry(name, null), OpType.DELETE));
        words.add(name + " removed (was " + old + ")");
      }
    });
    if (!operations.isEmpty()) {
      changes.add(
          Changes.Stage.SET,
          owner + ": " + String.join(", ", words),
          () -> admin.incrementalAlterConfigs(Map.of(resource, operations)).all());
    }
  }
}
