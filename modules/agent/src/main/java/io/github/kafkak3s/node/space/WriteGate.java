package io.github.kafkak3s.node.space;

import io.github.kafkak3s.node.internals.ClientConnections;
import io.github.kafkak3s.node.internals.KafkaInternalsException;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/**
 * Rejects produce requests while it is closed. The broker's authorizer calls it, and Kafka sends
 * its exception as the error of the whole request. Thread-safe.
 *
 * <p>A connection that has had a rejection never writes again, and is disconnected once the gate
 * opens. Otherwise, the gate could open between two batches that are in flight together. A
 * partition accepts any sequence number from a producer that it does not know yet, so the second
 * batch would overtake the first. On its new connection, the producer resends both in order.
 */
public final class WriteGate {
  /** Kafka creates the authorizer, which can therefore reach the agent only through this field. */
  public static final WriteGate INSTANCE = new WriteGate();

  /** Backups and tiered storage need these small topics. Tiered storage also frees space. */
  private static final Set<String> EXEMPT_TOPICS =
      Set.of(BackupLedger.TOPIC, "__remote_log_metadata");

  /** A lookup can miss an open connection, so a connection must stay absent for this long. */
  private static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The time at which each rejected connection was last known to exist, by connection id. */
  private final Map<String, Long> rejected = new ConcurrentHashMap<>();

  private volatile boolean isClosed;
  private volatile Runnable onInstall = () -> {};

  private WriteGate() {}

  /** Records that Kafka has created an authorizer that calls this gate. */
  public void markInstalled() {
    onInstall.run();
  }

  void runWhenInstalled(Runnable callback) {
    onInstall = callback;
  }

  /**
   * Checks a request after its authorization.
   *
   * @param results the decision for each action. A client without access gets that error instead
   * @throws NotEnoughReplicasException if the request must be rejected. Clients retry this error
   */
  public void check(
      AuthorizableRequestContext request, List<Action> actions, List<AuthorizationResult> results) {
    if (request.requestType() != ApiKeys.PRODUCE.id || (!isClosed && rejected.isEmpty())) {
      return;
    }
    String connection = ((RequestContext) request).connectionId;
    if ((isClosed || rejected.containsKey(connection)) && writesRecords(actions, results)) {
      rejected.put(connection, System.nanoTime());
      throw new NotEnoughReplicasException("Writes are rejected, because disks are almost full");
    }
  }

  private static boolean writesRecords(List<Action> actions, List<AuthorizationResult> results) {
    for (int i = 0; i < actions.size(); i++) {
      ResourcePattern resource = actions.get(i).resourcePattern();
      if (resource.resourceType() == ResourceType.TOPIC
          && results.get(i) == AuthorizationResult.ALLOWED
          && !EXEMPT_TOPICS.contains(resource.name())) {
        return true;
      }
    }
    return false;
  }

  boolean isClosed() {
    return isClosed;
  }

  void setClosed(boolean closed) {
    isClosed = closed;
  }

  /** Forgets the rejected connections that have ended. If the gate is open, ends the others. */
  void releaseConnections() {
    if (rejected.isEmpty()) {
      return;
    }
    try {
      ClientConnections connections = ClientConnections.ofBroker();
      long now = System.nanoTime();
      for (String id : rejected.keySet()) {
        if (isClosed ? connections.exists(id) : connections.disconnect(id)) {
          rejected.put(id, now);
        }
      }
      rejected.values().removeIf(time -> now - time >= FORGET_NANOS);
    } catch (KafkaInternalsException e) {
      // These producers would otherwise be locked out.
      rejected.clear();
      throw e;
    }
  }
}
