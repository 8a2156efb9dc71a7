package io.github.kafkak3s.provision.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Writes;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;

/** Compares the default quotas and those of users with the cluster. An instance serves one pass. */
final class QuotaChanges {
  /** The name of the default user in Kafka's tools. In the Admin API, it has no name. */
  static final String DEFAULT_USER = "<default>";

  /** The quotas that a user can have. */
  static final List<String> KEYS = List.of(
      "producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate");

  private final Admin admin;
  private final ChangeSet changes;
  private final DeclaredUsers users;
  private final UserMemory memory;
  private final Map<String, Double> defaults;
  private final Set<String> programs = new TreeSet<>();
  private final Map<String, Map<String, Double>> declared = new TreeMap<>();
  private final Map<String, Map<String, Double>> quotas = new TreeMap<>();

  /** The manual quotas that apply again, because Git no longer declares a tighter quota. */
  private final Map<String, Map<String, Double>> restored = new TreeMap<>();

  QuotaChanges(
      Admin admin, ChangeSet changes, DesiredState state, DeclaredUsers users, UserMemory memory)
      throws ExecutionException, InterruptedException {
    this.admin = admin;
    this.changes = changes;
    this.users = users;
    this.memory = memory;
    defaults = parse(state.mergedOptionsOfKind("quota"));
    // Kafka throttles super users too, unless they have a quota of their own.
    Map<String, Double> unlimited = new TreeMap<>(defaults);
    unlimited.replaceAll((quota, value) -> (double) Integer.MAX_VALUE);
    for (Item line : state.itemsOfKind("unthrottled")) {
      programs.add(URLDecoder.decode(line.name(), UTF_8));
    }
    programs.forEach(name -> declared.put(name, new TreeMap<>(unlimited)));
    declared.put(DEFAULT_USER, defaults);
    for (Item user : users.present()) {
      declared
          .computeIfAbsent(users.kafkaNameOf(user), name -> new TreeMap<>())
          .putAll(parse(user.options()));
    }
    ClientQuotaFilter userFilter = ClientQuotaFilter.containsOnly(
        List.of(ClientQuotaFilterComponent.ofEntityType(ClientQuotaEntity.USER)));
    admin.describeClientQuotas(userFilter).entities().get().forEach((entity, values) -> {
      String name = entity.entries().get(ClientQuotaEntity.USER);
      quotas.put(Objects.requireNonNullElse(name, DEFAULT_USER), values);
    });
  }

  /** Returns the users that have quotas, other than the default user and the bundle's programs. */
  Set<String> usersWithQuotas() {
    Set<String> names = new TreeSet<>(quotas.keySet());
    names.remove(DEFAULT_USER);
    names.removeAll(programs);
    return names;
  }

  /** Returns whether the quotas of a user only exempt it from the default quotas. */
  boolean isExemption(String name) {
    return quotas.get(name).values().stream().allMatch(value -> value == Integer.MAX_VALUE);
  }

  /**
   * Remembers the manual quotas that a newly declared quota replaces, and selects those that a
   * revert brings back. Call this before the declared restrictions are recorded.
   */
  void trackReplacedQuotas() {
    declared.keySet().stream().filter(name -> !programs.contains(name)).forEach(name -> {
      quotas.getOrDefault(name, Map.of()).entrySet().stream()
          .filter(live -> isAboutToBeReplaced(name, live))
          .forEach(
              live -> memory.recordReplacedQuota(name, live.getKey(), format(live.getValue())));
      memory.replacedQuotas(name).forEach((key, value) -> restoreIfDue(name, key, value));
    });
  }

  private boolean isAboutToBeReplaced(String name, Map.Entry<String, Double> live) {
    String key = live.getKey();
    double limit = limitOf(name, key);
    String owner = declared.get(name).containsKey(key) ? name : DEFAULT_USER;
    return live.getValue() >= limit
        && !memory.wasDeclared(restriction(name, live))
        && memory.isNewlyDeclared(restriction(owner, Map.entry(key, limit)));
  }

  private void restoreIfDue(String name, String key, double value) {
    if (value >= limitOf(name, key)) {
      return;
    }
    Double live = quotas.getOrDefault(name, Map.of()).get(key);
    if (live == null || memory.wasDeclared(restriction(name, Map.entry(key, live)))) {
      restored.computeIfAbsent(name, any -> new TreeMap<>()).put(key, value);
    } else {
      memory.forgetReplacedQuota(name, key);
    }
  }

  /** Returns the declared quota of a user, or else the default quota. */
  private double limitOf(String name, String key) {
    return declared
        .getOrDefault(name, Map.of())
        .getOrDefault(key, defaults.getOrDefault(key, Double.POSITIVE_INFINITY));
  }

  /** Compares the default quotas, and the quotas that exempt the bundle's programs from them. */
  void compareDefaults() throws ExecutionException, InterruptedException {
    Set<String> exempt = new TreeSet<>(programs);
    // The state no longer names the programs once the last default quota is removed.
    quotas.keySet().stream().filter(this::isExemption).forEach(exempt::add);
    exempt.removeIf(name -> users.isPresent(name) || name.equals(DEFAULT_USER));
    exempt.stream().filter(programs::contains).forEach(this::tighten);
    tighten(DEFAULT_USER);
    relax(DEFAULT_USER);
    exempt.forEach(this::relax);
    if (!defaults.isEmpty()) {
      reportManualQuotas(DEFAULT_USER);
      ClientIdQuotas.reportOverridden(admin, defaults, changes);
    }
  }

  private static Map<String, Double> parse(Map<String, String> options) {
    Map<String, Double> values = new TreeMap<>();
    options.forEach((quota, text) -> values.put(quota, Double.valueOf(text)));
    return values;
  }

  Stream<String> declaredRestrictions() {
    return restrictionsOf(declared);
  }

  Stream<String> liveRestrictions() {
    return restrictionsOf(quotas);
  }

  private static Stream<String> restrictionsOf(Map<String, Map<String, Double>> byUser) {
    return byUser.keySet().stream()
        .flatMap(
            name -> byUser.get(name).entrySet().stream().map(quota -> restriction(name, quota)));
  }

  private static String restriction(String name, Map.Entry<String, Double> quota) {
    return "quota " + name + " " + quota.getKey() + " " + format(quota.getValue());
  }

  /** Sets the declared quotas, except that tighter live quotas stay. */
  void tighten(String name) {
    Set<String> selected = new TreeSet<>(targetOf(name).keySet());
    selected.addAll(defaults.keySet());
    selected.removeAll(tighterQuotas(name).keySet());
    change(Stage.SET, name, selected);
  }

  /** Raises or removes the tighter quotas that an earlier commit declared. */
  void relax(String name) {
    Map<String, Double> outdated = tighterQuotas(name);
    outdated.entrySet().removeIf(quota -> !memory.wasDeclared(restriction(name, quota)));
    change(Stage.RELAX, name, outdated.keySet());
  }

  void reportManualQuotas(String name) {
    Map<String, Double> manual = tighterQuotas(name);
    manual.entrySet().removeIf(quota -> memory.wasDeclared(restriction(name, quota)));
    List<String> values = new ArrayList<>();
    List<String> commands = new ArrayList<>();
    manual.forEach((quota, value) -> {
      values.add(quota + "=" + format(value));
      commands.add(ToolCommands.resetQuota(
          name, quota, Optional.ofNullable(targetOf(name).get(quota)).map(QuotaChanges::format)));
    });
    if (!values.isEmpty()) {
      Subject user = users.subjectOf(name);
      changes.report(
          user,
          Code.MANUAL_QUOTA,
          "User " + user.name() + " has a tighter quota than declared: " + String.join(", ", values)
              + ". It stays until you reset it.",
          commands);
    }
  }

  /** Returns the quotas that a user should have. */
  private Map<String, Double> targetOf(String name) {
    Map<String, Double> target = new TreeMap<>(declared.getOrDefault(name, Map.of()));
    target.putAll(restored.getOrDefault(name, Map.of()));
    return target;
  }

  private Map<String, Double> tighterQuotas(String name) {
    Map<String, Double> tighter = new TreeMap<>(quotas.getOrDefault(name, Map.of()));
    Map<String, Double> limits = new TreeMap<>(defaults);
    limits.putAll(targetOf(name));
    tighter
        .entrySet()
        .removeIf(live ->
            live.getValue() >= limits.getOrDefault(live.getKey(), Double.POSITIVE_INFINITY));
    return tighter;
  }

  private void change(Stage stage, String name, Set<String> selected) {
    Map<String, Double> actual = quotas.getOrDefault(name, Map.of());
    List<ClientQuotaAlteration.Op> operations = new ArrayList<>();
    List<String> differences = new ArrayList<>();
    for (String quota : selected) {
      String previous = actual.containsKey(quota) ? " (was " + format(actual.get(quota)) + ")" : "";
      Double value = targetOf(name).get(quota);
      if (Objects.equals(value, actual.get(quota))) {
        continue;
      }
      if (value == null) {
        operations.add(new ClientQuotaAlteration.Op(quota, null));
        differences.add(quota + " removed" + previous);
      } else {
        operations.add(new ClientQuotaAlteration.Op(quota, value));
        differences.add(quota + "=" + format(value) + previous);
      }
    }
    if (!operations.isEmpty()) {
      Subject user = users.subjectOf(name);
      ClientQuotaEntity entity = new ClientQuotaEntity(Collections.singletonMap(
          ClientQuotaEntity.USER, name.equals(DEFAULT_USER) ? null : name));
      changes.add(
          user,
          stage,
          "user " + user.name() + ": " + String.join(", ", differences),
          Writes.alterQuotas(admin, new ClientQuotaAlteration(entity, operations)));
    }
  }

  /** Formats a number without an exponent and without a trailing ".0". */
  static String format(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }
}
