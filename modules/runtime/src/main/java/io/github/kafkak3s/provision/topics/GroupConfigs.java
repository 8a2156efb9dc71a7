package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;

/** Compares the config overrides of the declared groups. A group need not exist to have them. */
public final class GroupConfigs {
  private GroupConfigs() {}

  public static void compare(Admin admin, DesiredState state, ChangeSet changes)
      throws ExecutionException, InterruptedException {
    Map<ConfigResource, Map<String, String>> declared = new LinkedHashMap<>();
    for (Item group : state.itemsOfKind("group")) {
      // The type exists since Kafka 4.0, and the build rejects groups for earlier releases.
      declared.put(
          new ConfigResource(ConfigResource.Type.valueOf("GROUP"), group.name()), group.options());
    }
    Map<ConfigResource, Map<String, String>> live =
        new DynamicConfigs(admin).fetchOverrides(declared.keySet());
    for (ConfigResource group : declared.keySet()) {
      new ConfigChanges(admin, changes)
          .compare(group, "group " + group.name(), declared.get(group), live.get(group));
    }
  }
}
