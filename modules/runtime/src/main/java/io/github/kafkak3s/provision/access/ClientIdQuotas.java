package io.github.kafkak3s.provision.access;

import static org.apache.kafka.common.quota.ClientQuotaEntity.CLIENT_ID;
import static org.apache.kafka.common.quota.ClientQuotaEntity.USER;

import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;

/** Finds the manual quotas of client ids that Kafka ignores in favor of a looser default quota. */
final class ClientIdQuotas {
  private ClientIdQuotas() {}

  static void reportOverridden(Admin admin, Map<String, Double> defaults, ChangeSet changes)
      throws ExecutionException, InterruptedException {
    Map<ClientQuotaEntity, Map<String, Double>> all = admin
        .describeClientQuotas(
            ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType(CLIENT_ID))))
        .entities()
        .get();
    all.forEach((entity, quotas) -> {
      String id = entity.entries().get(CLIENT_ID);
      if (id == null || Memory.isEntry(id) || entity.entries().containsKey(USER)) {
        return;
      }
      Map<String, Double> effective = all.getOrDefault(ofDefaultUser(id), Map.of());
      String ignored = quotas.entrySet().stream()
          .filter(quota -> quota.getValue() < defaults.getOrDefault(quota.getKey(), 0.0))
          .filter(quota -> !effective.containsKey(quota.getKey()))
          .map(quota -> quota.getKey() + "=" + QuotaChanges.format(quota.getValue()))
          .sorted()
          .collect(Collectors.joining(","));
      if (!ignored.isEmpty()) {
        changes.report(
            Subject.user(QuotaChanges.DEFAULT_USER),
            Code.OVERRIDDEN_QUOTA,
            "The default quotas override the tighter quota of client id " + id + ": " + ignored
                + ".",
            List.of(ToolCommands.limitClientIdOfEveryUser(id, ignored)));
      }
    });
  }

  private static ClientQuotaEntity ofDefaultUser(String clientId) {
    Map<String, String> entries = new HashMap<>();
    entries.put(USER, null);
    entries.put(CLIENT_ID, clientId);
    return new ClientQuotaEntity(entries);
  }
}
