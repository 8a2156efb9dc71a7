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
public final class StartChecks {
  private static final long MEBIBYTE = 1024 * 1024;
  private static final List<Order> ORDERS = buildOrderConstraints();

  /** The retention time properties, in order of precedence. */
  private static final List<String> RETENTION =
      List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");

  private static final List<String> CODECS =
      List.of("offsets.topic.compression.codec", "share.coordinator.state.topic.compression.codec");

  /**
   * A constraint that one property must not exceed another.
   *
   * @param isUnboundedBelowOne whether a value of 0 or less for {@code larger} means unlimited
   */
  private record Order(String smaller, String larger, boolean isUnboundedBelowOne) {}

  /**
   * A failed check.
   *
   * @param options the one or two properties involved
   */
  public record Rejection(List<String> options, String help) {}

  private final Function<String, Optional<Long>> values;
  private final Predicate<String> written;
  private final List<Rejection> rejections = new ArrayList<>();

  private StartChecks(Function<String, Optional<Long>> values, Predicate<String> isExplicit) {
    this.values = values;
    this.written = isExplicit;
  }

  /**
   * Returns the checks that the config fails.
   *
   * @param values returns a property's value or default; empty if it is undefined or not a number
   * @param isExplicit tests whether a property is set explicitly
   */
  public static List<Rejection> of(
      Function<String, Optional<Long>> values, Predicate<String> isExplicit) {
    StartChecks checks = new StartChecks(values, isExplicit);
    ORDERS.forEach(checks::checkOrder);
    checks.checkRemainingConstraints();
    return checks.rejections;
  }

  private void checkOrder(Order order) {
    if (!written.test(order.smaller()) && !written.test(order.larger())) {
      // Kafka's defaults are valid, so skip the check and avoid parsing about 60 defaults per node.
      return;
    }
    long smaller = numberOrDefault(order.smaller(), Long.MIN_VALUE);
    long larger = numberOrDefault(order.larger(), Long.MAX_VALUE);
    if (smaller > larger && !(order.isUnboundedBelowOne() && larger <= 0)) {
      reject("the first must not be above the second", order.smaller(), order.larger());
    }
  }

  private void checkRemainingConstraints() {
    RETENTION.stream()
        .filter(written)
        .findFirst()
        .filter(option -> numberOrDefault(option, 1) == 0)
        .ifPresent(option -> reject("write at least 1, or -1 for unlimited retention", option));
    checkAtLeast("log.roll.ms", 1);
    checkAtLeast("log.roll.jitter.ms", 0);
    for (String codec : CODECS) {
      if (numberOrDefault(codec, 0) < 0 || numberOrDefault(codec, 0) > 4) {
        reject("write 0 for none, 1 for gzip, 2 for snappy, 3 for lz4 or 4 for zstd", codec);
      }
    }
    String idle = "connections.max.idle.ms";
    String delay = "connection.failed.authentication.delay.ms";
    if (numberOrDefault(idle, -1) >= 0 && numberOrDefault(delay, -1) >= numberOrDefault(idle, -1)) {
      reject("the first must be below the second", delay, idle);
    }
    String connections = "max.connections.per.ip";
    if (numberOrDefault(connections, 1) == 0 && !written.test(connections + ".overrides")) {
      reject("list the allowed hosts in max.connections.per.ip.overrides", connections);
    }
    // The log cleaner threads share the buffer equally, and each needs more than 1 MiB.
    String buffer = "log.cleaner.dedupe.buffer.size";
    String threads = "log.cleaner.threads";
    if (numberOrDefault(threads, 1) < 1
        || numberOrDefault(buffer, Long.MAX_VALUE) / numberOrDefault(threads, 1) <= MEBIBYTE) {
      reject("leave more than 1 MiB of the buffer for each thread", buffer, threads);
    }
  }

  private void checkAtLeast(String option, long min) {
    if (numberOrDefault(option, min) < min) {
      reject("write at least " + min, option);
    }
  }

  private long numberOrDefault(String option, long fallback) {
    return values.apply(option).orElse(fallback);
  }

  /**
   * Records a failure if any of the properties is set explicitly. Kafka's defaults are always
   * valid.
   */
  private void reject(String help, String... options) {
    if (Arrays.stream(options).anyMatch(written)) {
      rejections.add(new Rejection(List.of(options), help));
    }
  }

  private static List<Order> buildOrderConstraints() {
    List<Order> orders = new ArrayList<>();
    for (String kind : List.of("consumer", "share", "streams")) {
      for (String time :
          List.of("heartbeat.interval.ms", "session.timeout.ms", "assignment.interval.ms")) {
        addMinMaxConstraints(orders, "group." + kind + ".", time);
      }
    }
    addMinMaxConstraints(orders, "group.share.", "record.lock.duration.ms");
    addMinMaxConstraints(orders, "group.share.", "delivery.count.limit");
    addMinMaxConstraints(orders, "group.share.", "partition.max.record.locks");
    add(orders, "group.share.max.size", "group.share.max.share.sessions");
    addMinMaxConstraints(orders, "group.streams.", "task.offset.interval.ms");
    add(orders, "group.streams.num.standby.replicas", "group.streams.max.standby.replicas");
    add(orders, "group.streams.num.warmup.replicas", "group.streams.max.warmup.replicas");
    add(orders, "replica.fetch.wait.max.ms", "replica.socket.timeout.ms");
    orders.add(new Order("socket.request.max.bytes", "queued.max.request.bytes", true));
    return List.copyOf(orders);
  }

  private static void addMinMaxConstraints(List<Order> orders, String group, String name) {
    add(orders, group + "min." + name, group + name);
    add(orders, group + name, group + "max." + name);
    add(orders, group + "min." + name, group + "max." + name);
  }

  private static void add(List<Order> orders, String smaller, String larger) {
    orders.add(new Order(smaller, larger, false));
  }
}
