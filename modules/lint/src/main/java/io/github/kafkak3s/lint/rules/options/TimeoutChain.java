package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;

/**
 * KK3018: reports a timeout that is too short for a related interval, such as a session timeout
 * that is too short for the heartbeat interval.
 */
public final class TimeoutChain implements ClusterRule {
  private static final String BROKER_HEARTBEAT_INTERVAL = "broker.heartbeat.interval.ms";
  private static final String BROKER_SESSION_TIMEOUT = "broker.session.timeout.ms";
  private static final String REPLICA_FETCH_WAIT_MAX = "replica.fetch.wait.max.ms";
  private static final String REPLICA_LAG_TIME_MAX = "replica.lag.time.max.ms";
  private static final String GROUP_MIN_SESSION_TIMEOUT = "group.min.session.timeout.ms";
  private static final String GROUP_MAX_SESSION_TIMEOUT = "group.max.session.timeout.ms";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    // Read the session timeout from a controller, because the controllers enforce it with their own
    // setting.
    List<KafkaNode> controllers = cluster.controllers();
    for (KafkaNode broker : cluster.brokers()) {
      KafkaNodeConfig options = broker.declaredConfig();
      if (!controllers.isEmpty()) {
        checkHeartbeatInterval(options, controllers.get(0).declaredConfig(), reporter);
      }
      if (exceedsUpperBound(REPLICA_FETCH_WAIT_MAX, REPLICA_LAG_TIME_MAX, options)) {
        reportConflictingProperties(
                reporter, options, REPLICA_FETCH_WAIT_MAX, options, REPLICA_LAG_TIME_MAX)
            .consequence(
                "Kafka exits at startup, because a follower would drop out of the ISR while it waits for a fetch")
            .help("set replica.fetch.wait.max.ms well below replica.lag.time.max.ms");
      }
      if (exceedsUpperBound(GROUP_MIN_SESSION_TIMEOUT, GROUP_MAX_SESSION_TIMEOUT, options)) {
        reportConflictingProperties(
                reporter, options, GROUP_MIN_SESSION_TIMEOUT, options, GROUP_MAX_SESSION_TIMEOUT)
            .consequence(
                "the brokers reject every session timeout, so consumers fail with InvalidSessionTimeoutException")
            .help("set group.min.session.timeout.ms below group.max.session.timeout.ms");
      }
    }
  }

  private static void checkHeartbeatInterval(
      KafkaNodeConfig broker, KafkaNodeConfig controller, Reporter reporter) {
    Optional<Long> interval = broker.longValue(BROKER_HEARTBEAT_INTERVAL);
    Optional<Long> session = controller.longValue(BROKER_SESSION_TIMEOUT);
    if (interval.isEmpty() || session.isEmpty()) {
      return;
    }
    boolean isWritten = broker.findExplicit(BROKER_HEARTBEAT_INTERVAL).isPresent()
        || controller.findExplicit(BROKER_SESSION_TIMEOUT).isPresent();
    if (isWritten && interval.get() > session.get() / 2) {
      boolean isLost = interval.get() >= session.get();
      reportConflictingProperties(
              reporter, broker, BROKER_HEARTBEAT_INTERVAL, controller, BROKER_SESSION_TIMEOUT)
          .severity(isLost ? ERROR : WARNING)
          .consequence(
              isLost
                  ? "the controller fences each broker before its next heartbeat arrives, so partition leadership keeps moving"
                  : "if a single heartbeat is late, the controller fences the broker, and other brokers take over as leaders of its partitions")
          .help("set broker.session.timeout.ms to at least three times the heartbeat interval");
    }
  }

  private static boolean exceedsUpperBound(String lower, String upper, KafkaNodeConfig options) {
    return options.findFirstExplicit(List.of(lower, upper)).isPresent()
        && options.longValue(lower).orElse(0L) > options.longValue(upper).orElse(Long.MAX_VALUE);
  }

  /**
   * Reports two conflicting numeric properties. The finding points at whichever property is set
   * explicitly, preferring the first.
   */
  static Reporter.FindingBuilder reportConflictingProperties(
      Reporter reporter, KafkaNodeConfig one, String first, KafkaNodeConfig other, String second) {
    NodeProperty option =
        one.findExplicit(first).or(() -> other.findExplicit(second)).orElseThrow();
    return reporter.at(
        option.keyLocation(),
        "%s is %s, but %s is %s"
            .formatted(
                first,
                one.longValue(first).orElseThrow(),
                second,
                other.longValue(second).orElseThrow()));
  }
}
