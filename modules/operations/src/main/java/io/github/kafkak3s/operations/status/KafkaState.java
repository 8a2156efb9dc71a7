package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The state of the running cluster, as reported by Kafka's tools.
 *
 * @param leader the id of the active controller; empty if there is none or it is unknown
 * @param isLeaderless whether Kafka is known to have no active controller
 * @param voters the number of voters
 * @param topics the topics; unknown without an active controller, because brokers then serve stale
 *     metadata
 * @param brokers the registered brokers; Kafka 3.9 lists only those that are running
 * @param stoppedBrokers the ids of the registered brokers that are not running
 * @param options the dynamic broker settings
 * @param dnsState whether host names resolve in the pod
 * @param clientError why the tools cannot connect as clients; empty if they can
 * @param isSlow whether the query timed out
 * @param notQueried why the tools could not run; empty if they ran
 * @param unreachable the errors for ready pods whose Kubernetes node does not respond, keyed by pod
 *     name
 */
record KafkaState(
    OptionalInt leader,
    boolean isLeaderless,
    int voters,
    Topics topics,
    List<BrokerRegistration> brokers,
    List<Integer> stoppedBrokers,
    LogDirs logDirs,
    List<DynamicBrokerSetting> options,
    DnsState dnsState,
    String clientError,
    boolean isSlow,
    String notQueried,
    Map<String, String> unreachable) {

  /**
   * The result of a DNS check in the pod. A successful Kafka query does not prove that DNS works,
   * because the tool connects to its own pod.
   */
  enum DnsState {
    RESOLVED,
    UNRESOLVED,
    UNKNOWN
  }

  private static final String DNS_RESOLVED_MESSAGE = "Host names resolve.";

  /**
   * Matches the errors for an unresponsive DNS server, which vary with the image's C library. Does
   * not match unknown host errors, which are normal while a pod is down.
   */
  private static final Pattern DNS_FAILURE_MESSAGE =
      Pattern.compile("Temporary failure in name resolution|: Try again|No resolvable bootstrap");

  private static final Pattern LEADER = Pattern.compile("(?m)^LeaderId:\\s+(-?[0-9]{1,9})\\s*$");
  private static final Pattern VOTERS = Pattern.compile("(?m)^CurrentVoters:\\s+(.*)$");

  /** Returns the state to use when no broker can be queried. */
  static KafkaState unavailable() {
    return parse(QueryResult.failure(""), Map.of());
  }

  /** Parses the output of Kafka's tools, or of the inspect program, which uses the same format. */
  static KafkaState parse(QueryResult answer, Map<String, String> unreachable) {
    String text = answer.text();
    Matcher leader = LEADER.matcher(text);
    boolean isAnswered = leader.find();
    int id = isAnswered ? Integer.parseInt(leader.group(1)) : -1;
    Matcher voters = VOTERS.matcher(text);
    Topics topics = Topics.parse(text);
    List<BrokerRegistration> brokers = BrokerRegistration.parseAll(text);

    String error = text + "\n" + answer.error();
    boolean isUnresolved = DNS_FAILURE_MESSAGE.matcher(error).find();
    Optional<String> thrown = isAnswered ? Optional.empty() : new FailureLog(error).rootCause();
    // A timeout after the topics were listed means that the broker is waiting for the active
    // controller.
    boolean isTimeout = thrown.isPresent() && error.contains("TimeoutException");
    boolean isLeaderless = isAnswered ? id < 0 : isTimeout && topics.isKnown();
    boolean hasRun = isAnswered || isLeaderless || thrown.isPresent() && !isTimeout;
    boolean isSlow = !hasRun && (isTimeout || answer.isTimeout());
    return new KafkaState(
        id < 0 ? OptionalInt.empty() : OptionalInt.of(id),
        isLeaderless,
        voters.find() ? countVoters(voters.group(1)) : 0,
        id < 0 ? Topics.UNKNOWN : topics,
        brokers,
        brokers.isEmpty()
            ? BrokerRegistration.parseObserverIds(text)
            : brokers.stream()
                .filter(BrokerRegistration::isFenced)
                .map(BrokerRegistration::id)
                .toList(),
        LogDirs.parse(text),
        DynamicBrokerSetting.parseAll(id < 0 ? "" : text),
        isUnresolved
            ? DnsState.UNRESOLVED
            : text.contains(DNS_RESOLVED_MESSAGE) ? DnsState.RESOLVED : DnsState.UNKNOWN,
        isTimeout || isUnresolved ? "" : thrown.orElse(""),
        isSlow,
        hasRun
            ? ""
            : isSlow
                ? "Kafka does not respond in time"
                : Problem.escapeAndTruncate(answer.lastError()),
        Map.copyOf(unreachable));
  }

  /**
   * Counts the voters. Kafka prints them as {@code [0,1,2]} before 4.0, and as objects with an id
   * since 4.0.
   */
  private static int countVoters(String voters) {
    int objects = voters.split("\"id\"", -1).length - 1;
    boolean isEmpty = voters.replaceAll("[\\[\\]\\s]", "").isEmpty();
    return objects > 0 ? objects : isEmpty ? 0 : voters.split(",").length;
  }

  List<Partition> partitions() {
    return topics.partitions();
  }

  /** Returns the matching partitions, in the order that Kafka listed them. */
  List<Partition> partitions(Predicate<Partition> filter) {
    return partitions().stream().filter(filter).toList();
  }

  /**
   * Returns whether Kafka's tools, which connect with the certificate files from the Secret, failed
   * with a TLS error.
   */
  boolean hasTlsError() {
    return FailureLog.isTlsError(clientError);
  }

  /**
   * Returns whether the tools cannot load their own certificate or key. Other clients may still be
   * able to connect.
   */
  boolean hasUnusableCertificateFiles() {
    return KnownError.match("kafka", clientError, word -> "").stream()
        .anyMatch(cause -> cause.rule().equals(CertificateProblems.UNUSABLE_CERTIFICATE_RULE));
  }

  /** Returns whether a broker has replicas and all of them are in sync. */
  boolean isInSync(int broker) {
    return partitions().stream().anyMatch(each -> each.inSync().contains(broker))
        && partitions().stream().noneMatch(each -> each.outOfSyncReplicas().contains(broker));
  }

  List<Partition> underReplicatedPartitions() {
    return partitions(each -> !each.outOfSyncReplicas().isEmpty());
  }
}
