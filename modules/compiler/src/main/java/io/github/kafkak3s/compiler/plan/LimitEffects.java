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
      new Effect(Integer.MAX_VALUE, "further clients cannot connect"),
      "max.connections.per.ip",
      new Effect(
          Integer.MAX_VALUE,
          "further connections from one address are refused, and clients behind a proxy share one"),
      REAUTHENTICATION,
      new Effect(
          Long.MAX_VALUE, "a client that cannot re-authenticate is disconnected at this interval"),
      "log.cleaner.dedupe.buffer.size",
      new Effect(128 << 20, "compaction of millions of keys takes several passes"),
      "producer.id.expiration.ms",
      new Effect(
          86_400_000, "a retry of an idle or lagging producer can duplicate or lose a record"));

  private LimitEffects() {}

  /** Returns the change of a config property, with its effect if it tightens a limit. */
  static Detail describe(Detail change) {
    String property = ListenerOption.withoutPrefixOfLimit(change.property());
    Effect effect = EFFECTS.get(property);
    if (effect == null) {
      return change;
    }
    long before = Math.min(limitOf(property, change.before()), effect.harmlessFrom());
    return limitOf(property, change.after()) < before
        ? change.describedAs(change.description() + ", so " + effect.text())
        : change;
  }

  private static long limitOf(String property, Optional<String> value) {
    return value
        .flatMap(KafkaNodeConfig::parseLong)
        .filter(limit -> limit != 0 || !property.equals(REAUTHENTICATION))
        .orElse(Long.MAX_VALUE);
  }
}
