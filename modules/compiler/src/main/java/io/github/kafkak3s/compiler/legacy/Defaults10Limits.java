package io.github.kafkak3s.compiler.legacy;

import io.github.kafkak3s.compiler.cluster.ClientLimits;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The client limits of defaults version 10, which a committed bundle keeps until its pods restart.
 *
 * @param acceptsTokens whether a listener accepts OAuth tokens
 */
record Defaults10Limits(ClientLimits current, boolean acceptsTokens) {
  private static final Duration BASE_PRODUCER_EXPIRATION = Duration.ofMinutes(30);

  /** Returns the broker properties that the user has not set, in output order. */
  Map<String, String> properties() {
    Map<String, Long> limits = new LinkedHashMap<>();
    current.lowerDefault(ClientLimits.MAX_CONNECTIONS, current.connections(), limits);
    current.lowerDefault("max.connections.per.ip", current.shareOfAddress(), limits);
    current.limitExternalListeners(limits);
    current.limitAuthentication(limits);
    limitPendingRequests(limits);
    current.lowerDefault("producer.id.expiration.ms", producerExpirationMillis(), limits);
    current.limitCleanerBuffer(1, limits);
    return current.withoutExplicitValues(limits);
  }

  /** Enables Kafka's memory pool for requests, unless the pool would leak. */
  private void limitPendingRequests(Map<String, Long> limits) {
    BrokerConfig config = current.config();
    boolean hasExplicitSessionLimit = config.explicitValues().entrySet().stream()
        .anyMatch(each -> each.getKey().endsWith(ClientLimits.REAUTHENTICATION)
            && !each.getValue().equals("0"));
    boolean reauthenticates =
        acceptsTokens || current.limitsScramSessions() || hasExplicitSessionLimit;
    if (!reauthenticates
        && config.catalogue().release().isAtLeast(Threshold.RELEASES_INVALID_REQUESTS)) {
      long largestRequest = config.longValue("socket.request.max.bytes");
      long share = current.heapMebibytes() / 5 * ClientLimits.MIB;
      limits.put(ClientLimits.REQUEST_POOL, Math.max(largestRequest, share));
    }
  }

  private long producerExpirationMillis() {
    long base = BASE_PRODUCER_EXPIRATION.toMillis();
    long minimum = Math.max(base, current.config().longValue("transaction.max.timeout.ms"));
    return Math.max(minimum, current.scaledToHeap(base));
  }
}
