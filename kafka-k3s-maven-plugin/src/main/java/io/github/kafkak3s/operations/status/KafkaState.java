package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The state of the running cluster, as reported by Kafka's tools.
 *
 * @param leader the id of the active controller; empty if there is none or it is unknown
 * @param isLeaderless whether Kafka is known to have no active controller
 * @param voters the number of voters
 * @param partitions the partitions, keyed by {@code topic-number}; empty without an active
 *     controller, because brokers then serve stale metadata
 * @param options the dynamic broker settings
 * @param names whether host names resolve in the pod
 * @param fault why the tools cannot connect as clients; empty if they can
 * @param notQueried why the tools could not run; empty if they ran
 * @param unreachable the errors for ready pods whose Kubernetes node does not respond, keyed by pod
 *     name
 */
record KafkaState(
    OptionalInt leader,
    boolean isLeaderless,
    int voters,
    Map<String, Partition> partitions,
    List<LiveOption> options,
    DnsState names,
    String clientError,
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

  private static final String RESOLVED = "Host names resolve.";

  /**
   * Matches the errors for an unresponsive DNS server, which vary with the image's C library. Does
   * not match unknown host errors, which are normal while a pod is down.
   */
  private static final Pattern UNRESOLVED =
      Pattern.compile("Temporary failure in name resolution|: Try again|No resolvable bootstrap");

  /** The value of {@code notQueried} if the query timed out. */
  static final String SLOW = "Kafka does not respond in time";

  private static final Pattern LEADER = Pattern.compile("(?m)^LeaderId:\\s+(-?[0-9]{1,9})\\s*$");
  private static final Pattern VOTERS = Pattern.compile("(?m)^CurrentVoters:\\s+(.*)$");
  private static final Pattern MINIMUM = Pattern.compile("min\\.insync\\.replicas=([0-9]{1,4})");
  private static final Pattern PARTITION = Pattern.compile(
      "\\s*Topic: (\\S+)\\s+Partition: ([0-9]+)\\s+Leader: (\\S+)\\s+Replicas: (\\S*)\\s+Isr: ?([0-9,]*)(?:\\s+Elr: ?([0-9,]*))?.*");

  /**
   * The state of a partition.
   *
   * @param outOfSync the ids of the brokers with out-of-sync replicas
   * @param inSync the ids of the brokers with in-sync replicas
   * @param eligible the ids of the eligible leader replicas (ELR), which may become leader although
   *     they left the ISR
   * @param minimum {@code min.insync.replicas}, which Kafka caps at the number of replicas
   */
  record Partition(
      boolean hasLeader,
      List<Integer> outOfSync,
      List<Integer> inSync,
      List<Integer> eligible,
      int minimum) {
    /**
     * Returns the brokers that can become leader. At least one must come back if the partition is
     * offline.
     */
    List<Integer> candidates() {
      return !inSync.isEmpty() ? inSync : !eligible.isEmpty() ? eligible : outOfSync;
    }

    boolean isReadOnly() {
      return hasLeader && inSync.size() < Math.min(minimum, replicas());
    }

    int replicas() {
      return inSync.size() + outOfSync.size();
    }
  }

  /** Returns the state to use when no broker can be queried. */
  static KafkaState none() {
    return of(QueryResult.none(""), Map.of());
  }

  /** Parses the output of Kafka's tools, or of the inspect program, which uses the same format. */
  static KafkaState of(QueryResult answer, Map<String, String> unreachable) {
    String text = answer.text();
    Matcher leader = LEADER.matcher(text);
    boolean isAnswered = leader.find();
    int id = isAnswered ? Integer.parseInt(leader.group(1)) : -1;
    Matcher voters = VOTERS.matcher(text);
    Map<String, Partition> partitions = partitions(text);

    String error = text + "\n" + answer.error();
    boolean isUnresolved = UNRESOLVED.matcher(error).find();
    Optional<String> thrown = isAnswered ? Optional.empty() : new FailureLog(error).rootCause();
    // A timeout after the topics were listed means that the broker is waiting for the active
    // controller.
    boolean isTimeout = thrown.isPresent() && error.contains("TimeoutException");
    boolean isLeaderless = isAnswered ? id < 0 : isTimeout && !partitions.isEmpty();
    return new KafkaState(
        id < 0 ? OptionalInt.empty() : OptionalInt.of(id),
        isLeaderless,
        voters.find() ? countVoters(voters.group(1)) : 0,
        id < 0 ? Map.of() : partitions,
        LiveOption.all(id < 0 ? "" : text),
        isUnresolved
            ? DnsState.UNRESOLVED
            : text.contains(RESOLVED) ? DnsState.RESOLVED : DnsState.UNKNOWN,
        isTimeout || isUnresolved ? "" : thrown.orElse(""),
        isAnswered || isLeaderless || thrown.isPresent() && !isTimeout
            ? ""
            : isTimeout || answer.isTimeout() ? SLOW : Problem.printable(answer.lastError()),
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

  private static Map<String, Partition> partitions(String text) {
    Map<String, Partition> partitions = new LinkedHashMap<>();
    Map<String, Integer> minima = new LinkedHashMap<>();
    for (String line : text.lines().toList()) {
      Matcher partition = PARTITION.matcher(line);
      if (partition.matches()) {
        List<Integer> inSync = ids(partition.group(5));
        List<Integer> outOfSync = new ArrayList<>(ids(partition.group(4)));
        outOfSync.removeAll(inSync);
        partitions.put(
            partition.group(1) + "-" + partition.group(2),
            new Partition(
                Digits.number(partition.group(3), 9) >= 0,
                outOfSync,
                inSync,
                ids(partition.group(6) == null ? "" : partition.group(6)),
                minima.getOrDefault(partition.group(1), 1)));
      } else if (line.startsWith("Topic: ")) {
        Matcher minimum = MINIMUM.matcher(line);
        minima.put(line.split("\\s+")[1], minimum.find() ? Integer.parseInt(minimum.group(1)) : 1);
      }
    }
    return partitions;
  }

  private static List<Integer> ids(String text) {
    return Stream.of(text.split(","))
        .map(id -> Digits.number(id, 9))
        .filter(id -> id >= 0)
        .toList();
  }

  /** Returns the matching partitions, in the order that Kafka listed them. */
  Map<String, Partition> partitions(Predicate<Partition> wanted) {
    Map<String, Partition> some = new LinkedHashMap<>(partitions);
    some.values().removeIf(wanted.negate());
    return some;
  }

  /** Returns whether a client that uses the Secret's files fails with a TLS error. */
  boolean hasTlsError() {
    return FailureLog.isTlsError(clientError);
  }

  /**
   * Returns whether the tools cannot load their own certificate or key. Other clients may still be
   * able to connect.
   */
  boolean hasUnusableFiles() {
    return KnownError.match("kafka", clientError, word -> "").stream()
        .anyMatch(cause -> cause.rule().equals(CertificateProblems.UNUSABLE));
  }

  /** Returns whether a broker has replicas and all of them are in sync. */
  boolean isInSync(int broker) {
    return partitions.values().stream().anyMatch(each -> each.inSync().contains(broker))
        && partitions.values().stream().noneMatch(each -> each.outOfSync().contains(broker));
  }

  Map<String, Partition> underReplicated() {
    return partitions(each -> !each.outOfSync().isEmpty());
  }
}
