package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives the default limits that keep a faulty client from filling a broker's heap. Connections
 * get up to a third of the heap, producer ids and pending requests a fifth each, and the log
 * cleaner a sixteenth.
 *
 * @param config the user's config, whose values take precedence and which the limits must agree
 *     with
 * @param acceptsTokens whether a listener accepts OAuth tokens
 */
record ClientLimits(
    int heapMebibytes, List<Listener> listeners, boolean acceptsTokens, BrokerConfig config) {
  private static final long MIB = 1 << 20;
  private static final String MAX_CONNECTIONS = "max.connections";
  private static final String REQUEST_POOL = "queued.max.request.bytes";
  private static final String REAUTHENTICATION = "connections.max.reauth.ms";

  /** The heap size to which the following two constants refer. */
  private static final int BASE_HEAP_MIB = 256;

  /** A connection with TLS and SCRAM takes about 56 kB. */
  private static final long BASE_CONNECTIONS = 1_500;

  /**
   * A producer id takes about 260 bytes, so this time allows 100 new producers a second. It is also
   * the minimum, because Kafka detects a duplicate only while it remembers the producer. By
   * default, Java clients retry for two minutes and librdkafka for five.
   */
  private static final Duration BASE_PRODUCER_EXPIRATION = Duration.ofMinutes(30);

  /** Kafka's own data, its buffers and the producer ids need about this much of a small heap. */
  private static final int RESERVED_HEAP_MIB = 176;

  private static final long CONNECTIONS_PER_UNRESERVED_MIB = 10;
  private static final long MIN_CONNECTIONS = 800;

  /** This share leaves room for other clients even if three pods leak connections. */
  private static final int PERCENT_PER_ADDRESS = 30;

  private static final int PERCENT_FOR_EXTERNAL_LISTENERS = 60;
  private static final long FAILED_AUTHENTICATION_DELAY_MILLIS = 1_000;
  private static final Duration SCRAM_SESSION = Duration.ofMinutes(10);

  /** Returns the broker properties that the user has not set, in output order. */
  Map<String, String> properties() {
    Map<String, Long> limits = new LinkedHashMap<>();
    limitConnections(limits);
    limitAuthentication(limits);
    limitPendingRequests(limits);
    lowerDefault("producer.id.expiration.ms", producerExpirationMillis(), limits);
    lowerDefault("log.cleaner.dedupe.buffer.size", cleanerBufferBytes(), limits);
    limits.keySet().removeAll(config.explicitValues().keySet());
    Map<String, String> properties = new LinkedHashMap<>();
    limits.forEach((name, value) -> properties.put(name, value.toString()));
    return properties;
  }

  /** Kafka exempts the inter-broker listener, which probes and programs use, from the total. */
  private void limitConnections(Map<String, Long> limits) {
    long total = config.explicitValues().containsKey(MAX_CONNECTIONS)
        ? config.longValue(MAX_CONNECTIONS)
        : Math.max(connectionsForHeap(), sumOfExplicitListenerLimits());
    lowerDefault(MAX_CONNECTIONS, total, limits);
    // The limit per address also applies to other brokers, so it must never be tiny.
    long perAddress = Math.max(total, MIN_CONNECTIONS) * PERCENT_PER_ADDRESS / 100;
    lowerDefault("max.connections.per.ip", perAddress, limits);
    List<Listener> external = Listener.withPurpose(listeners, Listener.Purpose.EXTERNAL);
    for (Listener listener : external) {
      long share = total * PERCENT_FOR_EXTERNAL_LISTENERS / 100 / external.size();
      limits.put(maxConnectionsOf(listener), Math.max(1, Math.min(share, Integer.MAX_VALUE)));
    }
  }

  private long connectionsForHeap() {
    long besideReserve = (heapMebibytes - RESERVED_HEAP_MIB) * CONNECTIONS_PER_UNRESERVED_MIB;
    return Math.max(MIN_CONNECTIONS, Math.min(besideReserve, scaledToHeap(BASE_CONNECTIONS)));
  }

  /** The default total must not undercut the limits that the user has given the listeners. */
  private long sumOfExplicitListenerLimits() {
    long sum = 0;
    for (Listener listener : listeners) {
      String limit = config.explicitValues().getOrDefault(maxConnectionsOf(listener), "0");
      sum += KafkaNodeConfig.parseLong(limit).orElse(0L);
    }
    return sum;
  }

  private static String maxConnectionsOf(Listener listener) {
    return ListenerOption.prefix(listener.name()) + MAX_CONNECTIONS;
  }

  private void limitAuthentication(Map<String, Long> limits) {
    // Kafka does not start unless the delay is shorter than the idle timeout.
    long idleMillis = config.longValue("connections.max.idle.ms");
    if (listeners.stream().anyMatch(Listener::isEncrypted)
        && (idleMillis < 0 || idleMillis > FAILED_AUTHENTICATION_DELAY_MILLIS)) {
      limits.put("connection.failed.authentication.delay.ms", FAILED_AUTHENTICATION_DELAY_MILLIS);
    }
    if (limitsScramSessions()) {
      limits.put(REAUTHENTICATION, SCRAM_SESSION.toMillis());
    }
  }

  /** Without a session limit, a connection outlives the removal of its password. */
  private boolean limitsScramSessions() {
    return listeners.stream().anyMatch(Listener::requiresPassword)
        && !config.explicitValues().containsKey(REAUTHENTICATION)
        && config.longValue(REQUEST_POOL) <= 0;
  }

  /**
   * Enables Kafka's memory pool for requests, unless the pool would leak. Kafka 4.3.1 never returns
   * the buffer of a re-authentication, and a broker whose pool is empty stops reading requests.
   */
  private void limitPendingRequests(Map<String, Long> limits) {
    boolean hasExplicitSessionLimit = config.explicitValues().entrySet().stream()
        .anyMatch(
            each -> each.getKey().endsWith(REAUTHENTICATION) && !each.getValue().equals("0"));
    boolean reauthenticates = acceptsTokens || limitsScramSessions() || hasExplicitSessionLimit;
    if (!reauthenticates
        && config.catalogue().release().isAtLeast(Threshold.RELEASES_INVALID_REQUESTS)) {
      // Kafka does not start unless the largest request fits.
      long largestRequest = config.longValue("socket.request.max.bytes");
      limits.put(REQUEST_POOL, Math.max(largestRequest, heapMebibytes / 5 * MIB));
    }
  }

  private long producerExpirationMillis() {
    long base = BASE_PRODUCER_EXPIRATION.toMillis();
    long minimum = Math.max(base, config.longValue("transaction.max.timeout.ms"));
    return Math.max(minimum, scaledToHeap(base));
  }

  /** Kafka does not start with less than 1 MiB for each cleaner thread. */
  private long cleanerBufferBytes() {
    return Math.max(heapMebibytes / 16, config.longValue("log.cleaner.threads")) * MIB;
  }

  private long scaledToHeap(long baseValue) {
    return baseValue * heapMebibytes / BASE_HEAP_MIB;
  }

  private void lowerDefault(String name, long value, Map<String, Long> limits) {
    if (value < config.longValue(name)) {
      limits.put(name, value);
    }
  }
}
