package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.Map;
import java.util.Optional;

/** Explains how a new or tighter limit of the brokers can affect a client that behaves well. */
final class LimitEffects {
  /**
   * The effect of a limit.
   *
   * @param harmlessFrom the value from which the limit is no tighter than Kafka's default
   */
  private record Effect(long harmlessFrom, String text) {}

  private static final String REAUTHENTICATION = "connections.max.reauth.ms";

  private static final Map<String, Effect> EFFECTS = Map.of(
      "max.connections",
      new Effect(Integer.MAX_VALUE, "above which new connections wait"),
      "max.connections.per.ip",
      new Effect(
          Integer.MAX_VALUE,
          "above which an address, such as that of a proxy, cannot open more connections"),
      REAUTHENTICATION,
      new Effect(Long.MAX_VALUE, "after which a client must re-authenticate or reconnect"),
      "log.cleaner.dedupe.buffer.size",
      new Effect(128 << 20, "so compaction of millions of keys takes several passes"),
      "log.cleaner.io.max.bytes.per.second",
      new Effect(
          Long.MAX_VALUE, "so compaction falls behind if updates exceed a quarter of this rate"),
      "producer.id.expiration.ms",
      new Effect(
          86_400_000, "so a retry of an idle or lagging producer can duplicate or lose a record"));

  private LimitEffects() {}

  /**
   * Returns the change of a config property, with its effect if it tightens a limit.
   *
   * @param formerConfig the config before the change, whose broker-wide limit also applied to each
   *     listener
   */
  static Detail describe(Detail change, Map<String, String> formerConfig) {
    String property = ListenerOption.withoutPrefixOfLimit(change.property());
    Effect effect = EFFECTS.get(property);
    if (effect == null) {
      return change;
    }
    Optional<String> former =
        change.before().or(() -> Optional.ofNullable(formerConfig.get(property)));
    long before = Math.min(limitOf(property, former), effect.harmlessFrom());
    return limitOf(property, change.after()) < before
        ? change.describedAs(change.description() + ", " + effect.text())
        : change;
  }

  private static long limitOf(String property, Optional<String> value) {
    return value
        .flatMap(KafkaNodeConfig::parseLong)
        .filter(limit -> limit != 0 || !property.equals(REAUTHENTICATION))
        .orElse(Long.MAX_VALUE);
  }
}
