package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives the default limits that keep a faulty client from filling a broker's heap. The
 * connections of a listener get up to a third of the heap, and the log cleaner a sixteenth. The
 * agent in the broker limits the producer ids.
 *
 * @param config the user's config, whose values take precedence and which the limits must agree
 *     with
 */
public record ClientLimits(int heapMebibytes, List<Listener> listeners, BrokerConfig config) {
  public static final long MIB = 1 << 20;
  public static final String MAX_CONNECTIONS = "max.connections";
  public static final String REQUEST_POOL = "queued.max.request.bytes";
  public static final String REAUTHENTICATION = "connections.max.reauth.ms";

  /** The heap size to which {@link #scaledToHeap} refers. */
  private static final int BASE_HEAP_MIB = 256;

  /** A connection with TLS and SCRAM takes about 56 kB. */
  private static final long BASE_CONNECTIONS = 1_500;

  /** Kafka's own data, its buffers and the producer ids need about this much of a small heap. */
  private static final int RESERVED_HEAP_MIB = 176;

  private static final long CONNECTIONS_PER_UNRESERVED_MIB = 10;
  private static final long MIN_CONNECTIONS = 800;

  /** This share leaves room for other clients even if three pods leak connections. */
  private static final int PERCENT_PER_ADDRESS = 30;

  /** This is enough for 200 Java consumers, which hold three connections each. */
  private static final long MIN_CONNECTIONS_PER_ADDRESS = 600;

  private static final int PERCENT_FOR_EXTERNAL_LISTENERS = 60;
  private static final long FAILED_AUTHENTICATION_DELAY_MILLIS = 1_000;
  private static final Duration SCRAM_SESSION = Duration.ofMinutes(10);

  /** Kafka does not start unless each cleaner thread has more than 1 MiB. */
  private static final int MIN_MIB_PER_CLEANER_THREAD = 2;

  /**
   * Returns the broker properties that the user has not set, in output order. They have no total
   * for connections: above it, Kafka closes active connections of every client listener.
   */
  public Map<String, String> properties() {
    Map<String, Long> limits = new LinkedHashMap<>();
    long perAddress = Math.max(shareOfAddress(), MIN_CONNECTIONS_PER_ADDRESS);
    lowerDefault("max.connections.per.ip", perAddress, limits);
    if (!config.explicitValues().containsKey(MAX_CONNECTIONS)) {
      for (Listener listener : Listener.withPurpose(listeners, Listener.Purpose.CLIENTS)) {
        limits.put(maxConnectionsOf(listener), Math.min(connections(), Integer.MAX_VALUE));
      }
    }
    limitExternalListeners(limits);
    limitAuthentication(limits);
    limitCleanerBuffer(MIN_MIB_PER_CLEANER_THREAD, limits);
    return withoutExplicitValues(limits);
  }

  public Map<String, String> withoutExplicitValues(Map<String, Long> limits) {
    Map<String, String> properties = new LinkedHashMap<>();
    limits.forEach((name, value) -> properties.put(name, value.toString()));
    properties.keySet().removeAll(config.explicitValues().keySet());
    return properties;
  }

  /** Returns the number of connections that the heap or the user's own limits allow. */
  public long connections() {
    return config.explicitValues().containsKey(MAX_CONNECTIONS)
        ? config.longValue(MAX_CONNECTIONS)
        : Math.max(connectionsForHeap(), sumOfExplicitListenerLimits());
  }

  /** The limit per address also applies to other brokers, so it must never be tiny. */
  public long shareOfAddress() {
    return Math.max(connections(), MIN_CONNECTIONS) * PERCENT_PER_ADDRESS / 100;
  }

  public void limitExternalListeners(Map<String, Long> limits) {
    List<Listener> external = Listener.withPurpose(listeners, Listener.Purpose.EXTERNAL);
    for (Listener listener : external) {
      long share = connections() * PERCENT_FOR_EXTERNAL_LISTENERS / 100 / external.size();
      limits.put(maxConnectionsOf(listener), Math.max(1, Math.min(share, Integer.MAX_VALUE)));
    }
  }

  private long connectionsForHeap() {
    long besideReserve = (heapMebibytes - RESERVED_HEAP_MIB) * CONNECTIONS_PER_UNRESERVED_MIB;
    return Math.max(MIN_CONNECTIONS, Math.min(besideReserve, scaledToHeap(BASE_CONNECTIONS)));
  }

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

  public void limitAuthentication(Map<String, Long> limits) {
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

  /**
   * Without a session limit, a connection outlives the removal of its password. However, each
   * re-authentication leaks a buffer of the request pool, if the user has enabled that.
   */
  public boolean limitsScramSessions() {
    return listeners.stream().anyMatch(Listener::requiresPassword)
        && !config.explicitValues().containsKey(REAUTHENTICATION)
        && config.longValue(REQUEST_POOL) <= 0;
  }

  public void limitCleanerBuffer(int minMebibytesPerThread, Map<String, Long> limits) {
    long minimum = minMebibytesPerThread * config.longValue("log.cleaner.threads");
    lowerDefault(
        "log.cleaner.dedupe.buffer.size", Math.max(heapMebibytes / 16, minimum) * MIB, limits);
  }

  public long scaledToHeap(long baseValue) {
    return baseValue * heapMebibytes / BASE_HEAP_MIB;
  }

  public void lowerDefault(String name, long value, Map<String, Long> limits) {
    if (value < config.longValue(name)) {
      limits.put(name, value);
    }
  }
}
