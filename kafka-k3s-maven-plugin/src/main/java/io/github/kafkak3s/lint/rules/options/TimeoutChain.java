package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import io.github.kafkak3s.manifests.nodes.Options;
import java.util.List;
import java.util.Optional;

/**
 * KK3018: reports a timeout that is too short for a related interval, such as a session timeout
 * that is too short for the heartbeat interval.
 */
public final class TimeoutChain implements ClusterRule {
  private static final String HEARTBEAT = "broker.heartbeat.interval.ms";
  private static final String SESSION = "broker.session.timeout.ms";
  private static final String WAIT = "replica.fetch.wait.max.ms";
  private static final String LAG = "replica.lag.time.max.ms";
  private static final String MIN_SESSION = "group.min.session.timeout.ms";
  private static final String MAX_SESSION = "group.max.session.timeout.ms";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    // Read the session timeout from a controller, because the controllers enforce it with their own
    // setting.
    List<KafkaNode> controllers = cluster.controllers();
    for (KafkaNode broker : cluster.brokers()) {
      Options options = broker.declared();
      if (!controllers.isEmpty()) {
        checkHeartbeatInterval(options, controllers.get(0).declared(), reporter);
      }
      if (isAbove(WAIT, LAG, options)) {
        report(reporter, options, WAIT, options, LAG)
            .consequence("Kafka exits at startup: a follower would leave the ISR while it waits")
            .help("set replica.fetch.wait.max.ms well below replica.lag.time.max.ms");
      }
      if (isAbove(MIN_SESSION, MAX_SESSION, options)) {
        report(reporter, options, MIN_SESSION, options, MAX_SESSION)
            .consequence(
                "no session timeout is valid: consumers fail with InvalidSessionTimeoutException")
            .help("set group.min.session.timeout.ms below group.max.session.timeout.ms");
      }
    }
  }

  private static void checkHeartbeatInterval(
      Options broker, Options controller, Reporter reporter) {
    Optional<Long> interval = broker.number(HEARTBEAT);
    Optional<Long> session = controller.number(SESSION);
    if (interval.isEmpty() || session.isEmpty()) {
      return;
    }
    boolean isWritten = broker.findExplicit(HEARTBEAT).isPresent()
        || controller.findExplicit(SESSION).isPresent();
    if (isWritten && interval.get() > session.get() / 2) {
      boolean isLost = interval.get() >= session.get();
      report(reporter, broker, HEARTBEAT, controller, SESSION)
          .severity(isLost ? ERROR : WARNING)
          .consequence(
              isLost
                  ? "the controller fences each broker before its next heartbeat, and partition"
                      + " leaders keep moving"
                  : "a single late heartbeat fences the broker, and its partition leaders move")
          .help("set broker.session.timeout.ms to at least three times the heartbeat interval");
    }
  }

  private static boolean isAbove(String lower, String upper, Options options) {
    return options.firstExplicit(List.of(lower, upper)).isPresent()
        && options.number(lower).orElse(0L) > options.number(upper).orElse(Long.MAX_VALUE);
  }

  /**
   * Reports two conflicting numeric properties. The finding points at whichever property is set
   * explicitly, preferring the first.
   */
  static Reporter.FindingBuilder report(
      Reporter reporter, Options one, String first, Options other, String second) {
    NodeOption option =
        one.findExplicit(first).or(() -> other.findExplicit(second)).orElseThrow();
    return reporter.at(
        option.keyPlace(),
        "%s is %s, but %s is %s"
            .formatted(
                first,
                one.number(first).orElseThrow(),
                second,
                other.number(second).orElseThrow()));
  }
}
