package io.github.kafkak3s.operations.status.model;

import java.util.Map;

/**
 * How the query of Kafka went.
 *
 * @param dnsState whether host names resolve in the pod
 * @param clientError why the query cannot connect as a client; empty if it can
 * @param isSlow whether the query timed out
 * @param notQueried why the query could not run; empty if it ran
 * @param unreachable the errors for ready pods whose Kubernetes node does not respond, keyed by pod
 *     name
 */
public record KafkaQuery(
    DnsState dnsState,
    String clientError,
    boolean isSlow,
    String notQueried,
    Map<String, String> unreachable) {
  static final KafkaQuery NOT_ATTEMPTED = new KafkaQuery(DnsState.UNKNOWN, "", false, "", Map.of());

  /**
   * The result of a DNS check in the pod. A successful Kafka query does not prove that DNS works,
   * because the tool connects to its own pod.
   */
  public enum DnsState {
    RESOLVED,
    UNRESOLVED,
    UNKNOWN
  }
}
