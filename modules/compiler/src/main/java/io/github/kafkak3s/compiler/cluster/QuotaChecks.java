package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import java.util.Comparator;
import java.util.Map;

/**
 * Warns of quotas that would block a client that stays within them.
 *
 * @param broker the config of a broker
 */
record QuotaChecks(Cluster cluster, BrokerConfig broker, Findings findings) {
  private static final String CONSUMER_RATE = "consumer_byte_rate";

  void check(Security security) {
    // SecurityResolver rejects default quotas in a cluster without authentication.
    if (security.authentication() != Authentication.NONE) {
      checkAnonymousListeners();
    }
    security.users().stream().filter(user -> !user.isAbsent()).forEach(this::checkConsumerRate);
  }

  private void checkAnonymousListeners() {
    if (cluster.spec().value(KafkaSpec.DEFAULT_QUOTAS).isEmpty()) {
      return;
    }
    cluster.listeners().stream()
        .filter(listener -> listener.purpose() == Listener.Purpose.CLIENTS
            || listener.purpose() == Listener.Purpose.EXTERNAL)
        .filter(listener -> listener.authentication() == Authentication.NONE)
        .findFirst()
        .ifPresent(listener -> findings.add(new Finding(
            InputRules.MISSING_FIELD,
            Severity.WARNING,
            cluster.spec().get(KafkaSpec.DEFAULT_QUOTAS).location(),
            "listener %s has no authentication, so all its clients share one default quota"
                .formatted(listener.name()),
            "remove spec.defaultQuotas until every listener authenticates its clients")));
  }

  /**
   * Kafka answers a fetch that exceeds the quota of its whole window with no records, each time.
   */
  private void checkConsumerRate(User user) {
    Located<UserSpec> declared = cluster.spec().value(KafkaSpec.USERS).get(user.name());
    if (declared == null) {
      return;
    }
    Map<String, Located<Integer>> own = declared.value().value(UserSpec.QUOTAS);
    Located<Integer> rate = own.getOrDefault(
        CONSUMER_RATE, cluster.spec().value(KafkaSpec.DEFAULT_QUOTAS).get(CONSUMER_RATE));
    long windowSeconds =
        (broker.longValue("quota.window.num") - 1) * broker.longValue("quota.window.size.seconds");
    if (rate == null || windowSeconds < 1) {
      return;
    }
    cluster.topics().stream()
        .filter(topic -> !topic.isAbsent() && mayRead(user, topic))
        .max(Comparator.comparingLong(this::largestRecordBytes))
        .filter(topic -> largestRecordBytes(topic) / windowSeconds > rate.value())
        .ifPresent(topic -> findings.add(new Finding(
            CompilerRules.SIZE_CHAIN,
            Severity.WARNING,
            rate.location(),
            "with this quota, user \"%s\" can never read a batch above %s bytes, but topic %s accepts %s bytes"
                .formatted(
                    user.name(),
                    rate.value() * windowSeconds,
                    topic.name(),
                    largestRecordBytes(topic)),
            "raise %s to %s, or lower the topic's max.message.bytes"
                .formatted(CONSUMER_RATE, largestRecordBytes(topic) / windowSeconds + 1))));
  }

  private static boolean mayRead(User user, Topic topic) {
    Acl read = Acl.allow("read", "topic", topic.name());
    return user.permissions().stream().anyMatch(acl -> acl.authorizes(read));
  }

  private long largestRecordBytes(Topic topic) {
    return broker.longValue(topic.config(), "max.message.bytes");
  }
}
