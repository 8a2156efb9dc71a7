package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;

/** Compares the quotas of users with the cluster. An instance serves one pass. */
final class QuotaChanges {
  private final Admin admin;
  private final ChangeSet changes;
  private final DeclaredUsers users;
  private final Map<String, Map<String, Double>> quotas = new TreeMap<>();

  QuotaChanges(Admin admin, ChangeSet changes, DeclaredUsers users)
      throws ExecutionException, InterruptedException {
    this.admin = admin;
    this.changes = changes;
    this.users = users;
    ClientQuotaFilter userFilter = ClientQuotaFilter.containsOnly(
        List.of(ClientQuotaFilterComponent.ofEntityType(ClientQuotaEntity.USER)));
    admin.describeClientQuotas(userFilter).entities().get().forEach((entity, values) -> {
      String name = entity.entries().get(ClientQuotaEntity.USER);
      // The default quota for all users has no name.
      if (name != null) {
        quotas.put(name, values);
      }
    });
  }

  Set<String> usersWithQuotas() {
    return quotas.keySet();
  }

  /** Sets the declared quotas, except that tighter live quotas stay. */
  void tighten(String name, Map<String, String> declared) {
    Map<String, String> desired = new TreeMap<>(declared);
    desired.keySet().removeAll(tighterQuotas(name, declared).keySet());
    change(Stage.SET, name, desired.keySet(), declared);
  }

  /** Raises or removes the live quotas that are tighter than declared. */
  void relax(String name, Map<String, String> declared) {
    change(Stage.RELAX, name, tighterQuotas(name, declared).keySet(), declared);
  }

  void reportTighterQuotas(String name, Map<String, String> declared) {
    List<String> values = new ArrayList<>();
    List<String> commands = new ArrayList<>();
    tighterQuotas(name, declared).forEach((quota, value) -> {
      values.add(quota + "=" + format(value));
      commands.add(ToolCommands.resetQuota(name, quota, Optional.ofNullable(declared.get(quota))));
    });
    if (!values.isEmpty()) {
      Subject user = users.subjectOf(name);
      changes.report(
          user,
          Code.MANUAL_QUOTA,
          "User " + user.name() + " has a tighter quota than declared: " + String.join(", ", values)
              + ". It stays until you reset it, or change the user's declaration or Secret.",
          commands);
    }
  }

  private Map<String, Double> tighterQuotas(String name, Map<String, String> declared) {
    Map<String, Double> tighter = new TreeMap<>(quotas.getOrDefault(name, Map.of()));
    tighter
        .entrySet()
        .removeIf(live -> declared.containsKey(live.getKey())
            && live.getValue() >= Double.parseDouble(declared.get(live.getKey())));
    return tighter;
  }

  private void change(
      Stage stage, String name, Set<String> selected, Map<String, String> declared) {
    Map<String, Double> actual = quotas.getOrDefault(name, Map.of());
    List<ClientQuotaAlteration.Op> operations = new ArrayList<>();
    List<String> differences = new ArrayList<>();
    for (String quota : selected) {
      String previous = actual.containsKey(quota) ? " (was " + format(actual.get(quota)) + ")" : "";
      String text = declared.get(quota);
      if (text == null) {
        operations.add(new ClientQuotaAlteration.Op(quota, null));
        differences.add(quota + " removed" + previous);
      } else if (!Double.valueOf(text).equals(actual.get(quota))) {
        operations.add(new ClientQuotaAlteration.Op(quota, Double.valueOf(text)));
        differences.add(quota + "=" + text + previous);
      }
    }
    if (!operations.isEmpty()) {
      Subject user = users.subjectOf(name);
      ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, name));
      changes.add(
          user,
          stage,
          "user " + user.name() + ": " + String.join(", ", differences),
          () -> admin
              .alterClientQuotas(List.of(new ClientQuotaAlteration(entity, operations)))
              .all());
    }
  }

  /** Formats a number without an exponent and without a trailing ".0". */
  private static String format(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }
}
