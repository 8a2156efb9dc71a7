package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_LOWERED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_SETTING_REMOVED;

import io.github.kafkak3s.compiler.transition.IndexedBundle.LocatedString;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reports changes that make the brokers' retention defaults keep less, whether a default is
 * explicit or derived. They take effect as each broker restarts.
 */
record RetentionChange(
    IndexedBundle before,
    IndexedBundle after,
    List<TopicDifference> topics,
    BreakingChanges breaking) {
  private static final String RETENTION_MS = "log.retention.ms";

  void checkLoweredDefaults() {
    Map<String, KafkaNode> former = before.nodes(Role.BROKER);
    if (former.isEmpty()) {
      return;
    }
    TopicRetention strictest = BrokerRetention.of(before);
    Set<List<TopicRetention>> reported = new HashSet<>();
    after.nodes(Role.BROKER).forEach((pod, broker) -> {
      // A new broker counts too, because existing partitions move to it.
      TopicRetention was =
          former.containsKey(pod) ? BrokerRetention.ofBroker(former.get(pod)) : strictest;
      TopicRetention now = BrokerRetention.ofBroker(broker);
      if (!was.lossesTo(now).isEmpty() && reported.add(List.of(was, now))) {
        report(broker, was, now);
      }
    });
  }

  private void report(KafkaNode broker, TopicRetention was, TopicRetention now) {
    Map<String, String> settings = toBrokerSettings(was.valuesThatPreventLossesTo(now), broker);
    SourceLocation location = settings.keySet().stream()
        .flatMap(property -> before.explicitSetting(property).stream())
        .map(LocatedString::location)
        .findFirst()
        .orElseGet(() -> IndexedBundle.configLocationOf(
            before.nodes(Role.BROKER).values().iterator().next()));
    boolean isClusterWide = after.nodes(Role.BROKER).values().stream()
        .map(BrokerRetention::ofBroker)
        .allMatch(now::equals);
    String pool = "the node pool of " + broker.podName();
    String config = isClusterWide ? "spec.config" : "the config of " + pool;
    Map<String, String> implicit = findImplicitLowerValues(broker, was, now);
    String confirm = implicit.isEmpty()
        ? ""
        : ". To confirm the deletion, set " + RetentionTexts.quoteSettings(implicit);
    breaking.reportChange(
        implicit.isEmpty() ? RETENTION_LOWERED : RETENTION_SETTING_REMOVED,
        location,
        "in the defaults of %s, %s. Once the brokers run with these defaults, that applies to every topic %s%s. %s"
            .formatted(
                isClusterWide ? "the brokers" : pool,
                RetentionTexts.describeLosses(was.lossesTo(now)),
                describeInheritingTopics(was.lossesTo(now)),
                listAffectedTopics(was, now),
                RetentionTexts.describeDeletions(was.lossesTo(now))),
        RetentionTexts.adviseKeeping(
                was,
                now,
                kept ->
                    RetentionTexts.quoteSettings(toBrokerSettings(kept, broker)) + " in " + config)
            + confirm
            + ". To protect only some topics, first deploy a commit that sets their own config");
    if (before.desiredState().isPaused()) {
      checkPendingOverrides(location, was, now);
    }
  }

  /** Rejects a lower default if topics rely on overrides that a pause may have delayed. */
  private void checkPendingOverrides(
      SourceLocation location, TopicRetention was, TopicRetention now) {
    List<TopicRetention.Change> losses = was.lossesTo(now);
    List<String> names = DeclaredTopic.byName(after).values().stream()
        .filter(topic ->
            losses.stream().anyMatch(loss -> topic.retention().amount(loss.limit()) > loss.after()))
        .map(topic -> topic.line().name())
        .sorted()
        .toList();
    if (!names.isEmpty()) {
      breaking.reportChange(
          TransitionRules.RETENTION_NEEDS_TWO_COMMITS,
          location,
          "the provisioner is paused, so the config that protects %s from the lower default may not be applied yet"
              .formatted(RetentionTexts.nameTopics(names)),
          "remove provisioner.paused and deploy that first. Lower the default in a second commit, once \"%s\" reports no difference"
              .formatted(breaking.statusCommand()));
    }
  }

  /** Returns Kafka's built-in defaults that delete records because the broker has no setting. */
  private static Map<String, String> findImplicitLowerValues(
      KafkaNode broker, TopicRetention was, TopicRetention now) {
    Map<String, String> lowered = new TreeMap<>(now.values());
    lowered.keySet().retainAll(was.valuesThatPreventLossesTo(now).keySet());
    Map<String, String> settings = toBrokerSettings(lowered, broker);
    settings.keySet().removeIf(property -> isSet(broker, property));
    return settings;
  }

  private static String describeInheritingTopics(List<TopicRetention.Change> losses) {
    boolean needsDeletePolicy = losses.stream().allMatch(loss -> loss.limit().needsDeletePolicy());
    return needsDeletePolicy
        ? "that inherits them and is not only compacted"
        : "that inherits them";
  }

  private String listAffectedTopics(TopicRetention was, TopicRetention now) {
    List<String> names = topics.stream()
        .filter(TopicDifference::keepsLess)
        .filter(topic -> {
          Map<String, String> config = topic.after().orElseThrow().config();
          return !was.with(config).lossesTo(now.with(config)).isEmpty();
        })
        .map(TopicDifference::name)
        .toList();
    return names.isEmpty() ? "" : ", including " + RetentionTexts.nameTopics(names);
  }

  /**
   * Translates topic settings. A time keeps the unit of the broker's own property, if it is exact.
   */
  private static Map<String, String> toBrokerSettings(
      Map<String, String> topicSettings, KafkaNode broker) {
    Map<String, String> settings = new TreeMap<>();
    topicSettings.forEach(
        (name, value) -> settings.put(TopicRetention.BROKER_PROPERTIES.get(name), value));
    if (!settings.containsKey(RETENTION_MS) || isSet(broker, RETENTION_MS)) {
      return settings;
    }
    boolean usesMinutes = isSet(broker, "log.retention.minutes");
    String property = usesMinutes ? "log.retention.minutes" : "log.retention.hours";
    long unit = usesMinutes ? 60_000 : 3_600_000;
    long millis = TopicRetention.parseAmount(settings.get(RETENTION_MS));
    if (isSet(broker, property) && (millis == RetentionLimit.UNLIMITED || millis % unit == 0)) {
      settings.remove(RETENTION_MS);
      settings.put(
          property, millis == RetentionLimit.UNLIMITED ? "-1" : Long.toString(millis / unit));
    }
    return settings;
  }

  private static boolean isSet(KafkaNode broker, String property) {
    return broker.declaredConfig().findExplicit(property).isPresent();
  }
}
