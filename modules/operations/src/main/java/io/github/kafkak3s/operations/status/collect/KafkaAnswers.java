package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.model.Access;
import io.github.kafkak3s.operations.status.model.Brokers;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.KafkaQuery;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.Quorum;
import io.github.kafkak3s.operations.status.model.SystemError;
import io.github.kafkak3s.operations.status.model.Topics;
import io.github.kafkak3s.operations.status.text.Lines;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The answers to the individual Kafka queries, from the inspect program or from saved tool output.
 *
 * @param hostNamesResolve whether a DNS lookup in the pod has succeeded
 */
record KafkaAnswers(
    Quorum quorum,
    Topics topics,
    Brokers brokers,
    Optional<Map<String, Access>> users,
    Map<String, Integer> featureLevels,
    Failures failures,
    boolean hostNamesResolve) {
  /**
   * Matches the errors for an unresponsive DNS server, which vary with the image's C library. Does
   * not match unknown host errors, which are normal while a pod is down.
   */
  private static final Pattern DNS_FAILURE_MESSAGE =
      Pattern.compile(SystemError.DNS_UNAVAILABLE.regex() + "|No resolvable bootstrap");

  /** The stack traces of the queries that failed, and whether any of them timed out. */
  record Failures(String stackTraces, boolean hasTimeout) {}

  /** Combines the answers with the outcome of the kubectl command that fetched them. */
  KafkaState toState(QueryResult result, Map<String, String> unreachable) {

    KafkaQuery query = quorum.isKnown()
        ? new KafkaQuery(dnsState(), "", false, "", unreachable)
        : failedQuery(result, unreachable);
    return quorum.leader().isPresent()
        ? new KafkaState(quorum, topics, brokers, users, featureLevels, query)
        : new KafkaState(
            quorum, Topics.UNKNOWN, Brokers.UNKNOWN, Optional.empty(), Map.of(), query);
  }

  private KafkaQuery failedQuery(QueryResult result, Map<String, String> unreachable) {
    KafkaQuery.DnsState dns = dnsState();
    Optional<String> thrown = new FailureLog(failures.stackTraces()).rootCause();
    if (thrown.isPresent() && !failures.hasTimeout()) {
      return new KafkaQuery(
          dns, dns == KafkaQuery.DnsState.UNRESOLVED ? "" : thrown.get(), false, "", unreachable);
    }
    if (failures.hasTimeout() || result.isTimeout()) {
      return new KafkaQuery(dns, "", true, "Kafka does not respond in time", unreachable);
    }
    return new KafkaQuery(dns, "", false, Lines.escapeAndTruncate(result.lastError()), unreachable);
  }

  private KafkaQuery.DnsState dnsState() {
    if (DNS_FAILURE_MESSAGE.matcher(failures.stackTraces()).find()) {
      return KafkaQuery.DnsState.UNRESOLVED;
    }
    return hostNamesResolve ? KafkaQuery.DnsState.RESOLVED : KafkaQuery.DnsState.UNKNOWN;
  }
}
