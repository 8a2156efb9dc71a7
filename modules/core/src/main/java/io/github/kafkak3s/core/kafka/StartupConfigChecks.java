package io.github.kafkak3s.core.kafka;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The checks across several properties that Kafka runs at startup, in
 * {@code KafkaConfig.validateValues}, {@code GroupCoordinatorConfig} and {@code ShareGroupConfig}.
 * The tests in {@code tools/catalogue} verify these checks against Kafka.
 */
public final class StartupConfigChecks {
  private static final long MEBIBYTE = 1024 * 1024;
  private static final List<String> GROUP_PREFIXES =
      List.of("group.consumer.", "group.share.", "group.streams.");

  private static final List<OrderConstraint> ORDER_CONSTRAINTS = buildOrderConstraints();

  /** The retention time properties, in order of precedence. */
  private static final List<String> RETENTION_TIME_PROPERTIES =
      List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");

  private static final List<String> CODEC_PROPERTIES =
      List.of("offsets.topic.compression.codec", "share.coordinator.state.topic.compression.codec");

  /**
   * A constraint that one property must not exceed another.
   *
   * @param isUnboundedBelowOne whether a value of 0 or less for {@code larger} means unlimited
   */
  private record OrderConstraint(String smaller, String larger, boolean isUnboundedBelowOne) {}

  /**
   * A failed check.
   *
   * @param options the one or two properties involved
   */
  public record FailedCheck(List<String> options, String help) {}

  private final Function<String, Optional<Long>> values;
  private final Predicate<String> written;
  private final List<FailedCheck> rejections = new ArrayList<>();

  private StartupConfigChecks(
      Function<String, Optional<Long>> values, Predicate<String> isExplicit) {
    this.values = values;
    this.written = isExplicit;
  }

  /**
   * Returns the checks that the config fails.
   *
   * @param values returns a property's value or default; empty if it is undefined or not a number
   * @param isExplicit tests whether a property is set explicitly
   */
  public static List<FailedCheck> findFailures(
      KafkaRelease release, Function<String, Optional<Long>> values, Predicate<String> isExplicit) {
    StartupConfigChecks checks = new StartupConfigChecks(values, isExplicit);
    ORDER_CONSTRAINTS.forEach(checks::checkOrder);
    if (release.isAtLeast(KafkaReleases.Threshold.CHECKS_GROUP_HEARTBEAT)) {
      GROUP_PREFIXES.forEach(checks::checkHeartbeatInterval);
    }
    checks.checkRemainingConstraints();
    return checks.rejections;
  }

  private void checkOrder(OrderConstraint order) {
    if (!written.test(order.smaller()) && !written.test(order.larger())) {
      // Kafka's defaults are valid, so skip the check and avoid parsing about 60 defaults per node.
      return;
    }
    long smaller = numberOrDefault(order.smaller(), Long.MIN_VALUE);
    long larger = numberOrDefault(order.larger(), Long.MAX_VALUE);
    if (smaller > larger && !(order.isUnboundedBelowOne() && larger <= 0)) {
      recordFailureIfExplicit(
          "lower %s, or raise %s".formatted(order.smaller(), order.larger()),
          order.smaller(),
          order.larger());
    }
  }

  private void checkHeartbeatInterval(String group) {
    String heartbeat = group + "heartbeat.interval.ms";
    String session = group + "session.timeout.ms";
    if (!written.test(heartbeat) && !written.test(session)) {
      return;
    }
    long timeout = numberOrDefault(session, Long.MAX_VALUE);
    if (numberOrDefault(heartbeat, Long.MIN_VALUE) < timeout) {
      return;
    }
    String minimum = group + "min.heartbeat.interval.ms";
    long suggested = Math.max(1, timeout / 3);
    String lowered =
        numberOrDefault(minimum, 0) > suggested ? heartbeat + " and " + minimum : heartbeat;
    recordFailureIfExplicit(
        "set %s to %s, or raise %s. The heartbeat interval must be shorter than the session timeout"
            .formatted(lowered, suggested, session),
        heartbeat,
        session);
  }

  private void checkRemainingConstraints() {
    RETENTION_TIME_PROPERTIES.stream()
        .filter(written)
        .findFirst()
        .filter(option -> numberOrDefault(option, 1) == 0)
        .ifPresent(option ->
            recordFailureIfExplicit("write at least 1, or -1 for unlimited retention", option));
    checkAtLeast("log.roll.ms", 1);
    checkAtLeast("log.roll.jitter.ms", 0);
    // Before Kafka 4.3, the property's definition lacks this bound.
    String snapshot = "share.coordinator.snapshot.update.records.per.snapshot";
    if (numberOrDefault(snapshot, 0) > 500) {
      recordFailureIfExplicit("write at most 500", snapshot);
    }
    for (String codec : CODEC_PROPERTIES) {
      if (numberOrDefault(codec, 0) < 0 || numberOrDefault(codec, 0) > 4) {
        recordFailureIfExplicit(
            "write 0 for none, 1 for gzip, 2 for snappy, 3 for lz4 or 4 for zstd", codec);
      }
    }
    String idle = "connections.max.idle.ms";
    String delay = "connection.failed.authentication.delay.ms";
    if (numberOrDefault(idle, -1) >= 0 && numberOrDefault(delay, -1) >= numberOrDefault(idle, -1)) {
      recordFailureIfExplicit(
          "set %s to a lower value than %s".formatted(delay, idle), delay, idle);
    }
    String connections = "max.connections.per.ip";
    if (numberOrDefault(connections, 1) == 0 && !written.test(connections + ".overrides")) {
      recordFailureIfExplicit("remove this setting, or write at least 100", connections);
    }
    // The log cleaner threads share the buffer equally, and each needs more than 1 MiB.
    String buffer = "log.cleaner.dedupe.buffer.size";
    String threads = "log.cleaner.threads";
    if (numberOrDefault(threads, 1) < 1
        || numberOrDefault(buffer, Long.MAX_VALUE) / numberOrDefault(threads, 1) <= MEBIBYTE) {
      recordFailureIfExplicit(
          "raise the buffer size to more than 1 MiB per thread", buffer, threads);
    }
  }

  private void checkAtLeast(String option, long min) {
    if (numberOrDefault(option, min) < min) {
      recordFailureIfExplicit("write at least " + min, option);
    }
  }

  private long numberOrDefault(String option, long fallback) {
    return values.apply(option).orElse(fallback);
  }

  /**
   * Records a failure if any of the properties is set explicitly. Kafka's defaults are always
   * valid.
   */
  private void recordFailureIfExplicit(String help, String... options) {
    if (Arrays.stream(options).anyMatch(written)) {
      rejections.add(new FailedCheck(List.of(options), help));
    }
  }

  private static List<OrderConstraint> buildOrderConstraints() {
    List<OrderConstraint> orders = new ArrayList<>();
    for (String group : GROUP_PREFIXES) {
      for (String time :
          List.of("heartbeat.interval.ms", "session.timeout.ms", "assignment.interval.ms")) {
        addMinMaxConstraints(orders, group, time);
      }
    }
    addMinMaxConstraints(orders, "group.share.", "record.lock.duration.ms");
    addMinMaxConstraints(orders, "group.share.", "delivery.count.limit");
    addMinMaxConstraints(orders, "group.share.", "partition.max.record.locks");
    addOrderConstraint(orders, "group.share.max.size", "group.share.max.share.sessions");
    addMinMaxConstraints(orders, "group.streams.", "task.offset.interval.ms");
    addOrderConstraint(
        orders, "group.streams.num.standby.replicas", "group.streams.max.standby.replicas");
    addOrderConstraint(
        orders, "group.streams.num.warmup.replicas", "group.streams.max.warmup.replicas");
    addOrderConstraint(orders, "replica.fetch.wait.max.ms", "replica.socket.timeout.ms");
    orders.add(new OrderConstraint("socket.request.max.bytes", "queued.max.request.bytes", true));
    return List.copyOf(orders);
  }

  private static void addMinMaxConstraints(
      List<OrderConstraint> orders, String group, String name) {
    addOrderConstraint(orders, group + "min." + name, group + name);
    addOrderConstraint(orders, group + name, group + "max." + name);
    addOrderConstraint(orders, group + "min." + name, group + "max." + name);
  }

  private static void addOrderConstraint(
      List<OrderConstraint> orders, String smaller, String larger) {
    orders.add(new OrderConstraint(smaller, larger, false));
  }
}
