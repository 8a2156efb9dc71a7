package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time for which writes pause if a broker and the active controller fail together. The other
 * voters wait for the fetch timeout, and a split vote costs up to two election timeouts. The new
 * active controller then waits for up to a whole session before it fences the lost broker.
 *
 * <p>Only the settings of the controllers count. {@code replica.lag.time.max.ms} adds nothing,
 * because fencing also removes a broker from every ISR.
 */
public final class Failover {
  /** The default {@code delivery.timeout.ms} of a producer. */
  private static final Duration PRODUCER_TIMEOUT = Duration.ofMinutes(2);

  private final List<Wait> waits;
  private final Optional<NodeProperty> unknownSetting;

  private enum Timeout {
    SESSION("broker.session.timeout.ms", 1),
    FETCH("controller.quorum.fetch.timeout.ms", 1),
    ELECTION("controller.quorum.election.timeout.ms", 2);

    private final String property;
    private final int repetitions;

    Timeout(String property, int repetitions) {
      this.property = property;
      this.repetitions = repetitions;
    }

    Wait waitOf(KafkaNode controller) {
      long value = controller.declaredConfig().toBrokerConfigWithDefaults().longValue(property);
      // Kafka rejects other values, and KK3009 reports them.
      return new Wait(this, controller, Math.max(0, Math.min(value, Integer.MAX_VALUE)));
    }

    Optional<NodeProperty> findUnknownSetting(KafkaNode controller) {
      return controller
          .declaredConfig()
          .findExplicit(property)
          .filter(setting -> controller.declaredConfig().longValue(property).isEmpty());
    }
  }

  /** A timeout's value on one controller, in milliseconds. */
  private record Wait(Timeout timeout, KafkaNode controller, long value) {
    long millis() {
      return timeout.repetitions * value;
    }
  }

  /** Reads the timeouts of a cluster. If its controllers differ, the longest value counts. */
  public Failover(KafkaCluster cluster) {
    List<KafkaNode> controllers = cluster.controllers();
    this.waits = Stream.of(Timeout.values())
        .flatMap(timeout ->
            controllers.stream()
                .map(timeout::waitOf)
                .max(Comparator.comparing(Wait::millis))
                .stream())
        .toList();
    this.unknownSetting = Stream.of(Timeout.values())
        .flatMap(timeout ->
            controllers.stream().flatMap(node -> timeout.findUnknownSetting(node).stream()))
        .findFirst();
  }

  /** Returns the pause, with Kafka's default for each unknown timeout. */
  public Duration estimatedPause() {
    return Duration.ofMillis(waits.stream().mapToLong(Wait::millis).sum());
  }

  /** Returns the pause, or empty if a timeout or the controllers are unknown. */
  Optional<Duration> pause() {
    return waits.isEmpty() || unknownSetting.isPresent()
        ? Optional.empty()
        : Optional.of(estimatedPause());
  }

  /** Returns a result unless {@link Premise#TIMELY_FAILOVER} is shown. */
  Optional<PremiseResult> findDoubt() {
    if (estimatedPause().compareTo(PRODUCER_TIMEOUT) <= 0) {
      return unknownSetting.map(Premise.TIMELY_FAILOVER::unknownValue);
    }
    Wait longest = waits.stream().max(Comparator.comparing(Wait::millis)).orElseThrow();
    String setting = longest.timeout().property;
    return Optional.of(Premise.TIMELY_FAILOVER.refuted(
        "writes pause for up to %s with %s=%s"
            .formatted(describe(estimatedPause()), setting, longest.value()),
        longest.controller().declaredConfig().locationOf(setting)));
  }

  /** Returns a text such as {@code 13 seconds}. */
  static String describe(Duration pause) {
    long seconds = Math.max(1, (pause.toMillis() + 999) / 1000);
    if (seconds >= 600) {
      return Math.round(seconds / 60.0) + " minutes";
    }
    return seconds == 1 ? "1 second" : seconds + " seconds";
  }
}
