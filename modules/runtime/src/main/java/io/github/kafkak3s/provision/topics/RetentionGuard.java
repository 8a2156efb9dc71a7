package io.github.kafkak3s.provision.topics;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.quota.ClientQuotaEntity.CLIENT_ID;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;

/**
 * Lets a topic keep less only if a commit has requested that, with a {@code replaces} line. An
 * instance serves one pass.
 *
 * <p>Bundles carry their requests forward, so each request must work only once. Otherwise it would
 * also undo a later increase, made by hand or by a commit that is then reverted. The receipt for a
 * request is a quota of an unused client id. Quotas are in the metadata log, like the topic
 * configs, so a receipt needs no topic and never expires.
 */
public final class RetentionGuard {
  enum Outcome {
    APPLY,
    /** A setting can be applied once all brokers run with the declared defaults. */
    WAIT,
    /** A setting would delete records without a request. */
    HOLD
  }

  /** The overrides that a topic may get now, and the reason if they are not the desired ones. */
  static final class Decision {
    private final Outcome outcome;
    private final Map<String, String> configs;
    private final String message;

    Decision(Outcome outcome, Map<String, String> configs, String message) {
      this.outcome = outcome;
      this.configs = configs;
      this.message = message;
    }

    static Decision apply(Map<String, String> configs) {
      return new Decision(Outcome.APPLY, configs, "");
    }

    Outcome outcome() {
      return outcome;
    }

    Map<String, String> configs() {
      return configs;
    }

    String message() {
      return message;
    }
  }

  private static final String RECEIPT_PREFIX = "kafka-k3s-retention-";
  private static final int RECEIPTS_PER_REQUEST = 1_000;
  private static final int MAX_REREADS = 15;
  private static final long REREAD_PAUSE_MS = 200;

  /** A type of quota that brokers do not consult when clients produce or fetch. */
  private static final ClientQuotaAlteration.Op RECEIPT_QUOTA =
      new ClientQuotaAlteration.Op("controller_mutation_rate", 1.0);

  private final Admin admin;
  private final DesiredState state;
  private final Map<String, List<Item>> openRequests = new HashMap<>();
  private final Map<ConfigResource, Map<String, String>> permittedConfigs = new HashMap<>();

  /** Null until a topic's retention differs, which is rare. */
  private BrokerDefaults defaults;

  private RetentionGuard(Admin admin, DesiredState state) {
    this.admin = admin;
    this.state = state;
  }

  /** Finds the requests that have no receipt. */
  public static RetentionGuard read(Admin admin, DesiredState state)
      throws ExecutionException, InterruptedException {
    RetentionGuard guard = new RetentionGuard(admin, state);
    List<Item> requests = state.itemsOfKind("replaces");
    if (requests.isEmpty()) {
      return guard;
    }
    ClientQuotaFilter clientIds =
        ClientQuotaFilter.containsOnly(List.of(ClientQuotaFilterComponent.ofEntityType(CLIENT_ID)));
    Set<ClientQuotaEntity> receipts =
        admin.describeClientQuotas(clientIds).entities().get().keySet();
    for (Item request : requests) {
      if (!receipts.contains(receiptOf(request))) {
        guard
            .openRequests
            .computeIfAbsent(request.name(), topic -> new ArrayList<>())
            .add(request);
      }
    }
    return guard;
  }

  private static ClientQuotaEntity receiptOf(Item request) {
    return new ClientQuotaEntity(
        Map.of(CLIENT_ID, RECEIPT_PREFIX + request.options().get("id")));
  }

  /** Compares the desired and the live overrides of an existing topic. */
  Decision decide(String topic, Map<String, String> desired, Map<String, String> actual)
      throws ExecutionException, InterruptedException {
    if (RetentionComparison.changedProperties(desired, actual).isEmpty()) {
      return Decision.apply(desired);
    }
    if (defaults == null) {
      defaults = BrokerDefaults.fetch(admin, state);
    }
    Decision decision = new RetentionComparison(
            desired, actual, defaults, openRequests.getOrDefault(topic, List.of()))
        .decide(topic);
    if (openRequests.containsKey(topic)) {
      permittedConfigs.put(DynamicConfigs.topicResource(topic), decision.configs());
    }
    return decision;
  }

  /** Writes a receipt for each open request whose topic now has the declared limit. */
  public void recordCompletedRequests() throws ExecutionException, InterruptedException {
    if (openRequests.isEmpty()) {
      return;
    }
    Map<ConfigResource, Map<String, String>> overrides = fetchOverridesAfterWrites();
    List<ClientQuotaAlteration> receipts = new ArrayList<>();
    for (Item topic : state.itemsOfKind("topic")) {
      Map<String, String> actual = overrides.get(DynamicConfigs.topicResource(topic.name()));
      if (actual != null) {
        List<String> pending = RetentionComparison.changedProperties(topic.options(), actual);
        openRequests.get(topic.name()).stream()
            .filter(request -> isCompleted(request, pending))
            .forEach(request -> receipts.add(
                new ClientQuotaAlteration(receiptOf(request), List.of(RECEIPT_QUOTA))));
      }
    }
    for (int start = 0; start < receipts.size(); start += RECEIPTS_PER_REQUEST) {
      int end = Math.min(receipts.size(), start + RECEIPTS_PER_REQUEST);
      admin.alterClientQuotas(receipts.subList(start, end)).all().get();
    }
  }

  /**
   * Reads the topics with open requests. The answering broker may lag behind this pass's writes,
   * and a receipt that is left to the next pass would let that pass undo a quick manual correction.
   */
  private Map<ConfigResource, Map<String, String>> fetchOverridesAfterWrites()
      throws ExecutionException, InterruptedException {
    List<ConfigResource> topics = admin.listTopics().names().get().stream()
        .filter(openRequests::containsKey)
        .map(DynamicConfigs::topicResource)
        .collect(Collectors.toList());
    DynamicConfigs configs = new DynamicConfigs(admin);
    Map<ConfigResource, Map<String, String>> overrides = configs.fetchOverrides(topics);
    for (int attempt = 0; attempt < MAX_REREADS; attempt++) {
      topics.removeIf(topic -> !lacksPermittedChange(topic, overrides.get(topic)));
      if (topics.isEmpty()) {
        break;
      }
      Thread.sleep(REREAD_PAUSE_MS);
      overrides.putAll(configs.fetchOverrides(topics));
    }
    return overrides;
  }

  private boolean lacksPermittedChange(ConfigResource topic, Map<String, String> actual) {
    return actual != null
        && !RetentionComparison.changedProperties(
                permittedConfigs.getOrDefault(topic, actual), actual)
            .isEmpty();
  }

  private static boolean isCompleted(Item request, List<String> pendingProperties) {
    return !pendingProperties.contains(CLEANUP_POLICY_CONFIG)
        && Stream.of(Limit.values())
            .filter(limit -> request.options().containsKey(limit.token()))
            .noneMatch(limit -> pendingProperties.contains(limit.property()));
  }
}
