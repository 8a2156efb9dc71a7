package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.NodeUsage;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.SpaceReport;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports Kafka nodes that are near a limit, with the client or topic that uses the most. */
public final class CapacityProblems {
  /** The alerts use the same threshold. Retention limits are sized to fill 80% of a volume. */
  private static final int WARNING_PERCENT = 85;

  /**
   * At about 260 bytes for each producer id, this ratio means that the ids fill 10% of the heap.
   */
  private static final long HEAP_BYTES_PER_PRODUCER_ID = 2_600;

  private static final Duration LOOKBACK = Duration.ofMinutes(2);

  private static final Pattern REFUSAL_MESSAGE = Pattern.compile(
      "Rejected connection from [^/ ]*/(\\S+), address already has the configured maximum of \\S+ connections");

  private final StatusContext context;
  private final List<Problem> problems = new ArrayList<>();

  /** The pods of all namespaces, which are listed only to name a client. */
  private List<PodState> allPods;

  public CapacityProblems(StatusContext context) {
    this.context = context;
  }

  public List<Problem> findProblems() {
    Set<String> refused = new HashSet<>();
    context.kafkaPods().forEach(pod -> refused.addAll(checkRefusals(pod)));
    for (String pod : PodState.names(context.kafkaPods())) {
      NodeUsage usage = context.usage(pod);
      checkAddresses(pod, usage, refused);
      connectionsByLimit(usage)
          .forEach((property, count) -> checkConnections(pod, property, count));
      usage
          .shortenedExpirations()
          .forEach((topic, time) -> add(
              pod,
              CapacityMessages.producersExpireEarly(topic)
                  .withEvidence("in the last hour, %s has forgotten producers after %s s"
                      .formatted(pod, time.toSeconds()))));
      usage.heap().ifPresent(heap -> checkHeap(pod, usage, heap));
      usage.disk().ifPresent(disk -> checkDisk(pod, disk));
    }
    if (new FullDisks(context).podsThatRejectWrites().isEmpty()) {
      problems.addAll(new EmergencyRetention(context).findProblems());
    }
    problems.addAll(new CompactionRoom(context).findProblems());
    return problems;
  }

  /** Returns the pods that accept no further connection on some listener. */
  public List<String> podsAtConnectionLimit() {
    return context.podNames(pod -> connectionsByLimit(context.usage(pod.name())).entrySet().stream()
        .anyMatch(each ->
            each.getValue() >= new ConnectionLimits(context, pod.name()).of(each.getKey())));
  }

  /** Returns whether a pod has recently refused an address for its number of connections. */
  public boolean refusesSomeAddress() {
    return context.kafkaPods().stream().anyMatch(pod -> !latestRefusals(pod).isEmpty());
  }

  /** Returns the number of connections that count towards each limit, by config property. */
  private static Map<String, Long> connectionsByLimit(NodeUsage usage) {
    Map<String, Long> counts = new LinkedHashMap<>();
    usage.connections().ifPresent(count -> counts.put("max.connections", count));
    usage
        .connectionsByListener()
        .forEach((listener, count) ->
            counts.put(ListenerOption.prefix(listener) + "max.connections", count));
    return counts;
  }

  private Map<String, FailureLog.TimedMatch> latestRefusals(PodState pod) {
    Map<String, FailureLog.TimedMatch> latest = new TreeMap<>();
    context
        .log(pod)
        .matchesSince(context.time().minus(LOOKBACK), REFUSAL_MESSAGE)
        .forEach(line -> latest.put(line.match().group(1), line));
    return latest;
  }

  /** Returns the addresses that a pod has recently refused. */
  private Set<String> checkRefusals(PodState pod) {
    Map<String, FailureLog.TimedMatch> latest = latestRefusals(pod);
    latest.forEach((address, line) -> add(
        pod.name(),
        CapacityMessages.refusedConnections(describeClient(address))
            .withEvidence(line.time(), line.match().group())));
    return latest.keySet();
  }

  private void checkAddresses(String pod, NodeUsage usage, Set<String> refused) {
    usage.connectionsByAddress().forEach((address, count) -> {
      long limit = new ConnectionLimits(context, pod).ofAddress(address);
      if (isNear(count, limit) && !refused.contains(address)) {
        add(
            pod,
            CapacityMessages.nearAddressLimit(describeClient(address))
                .withEvidence(
                    "%s has %s of %s connections from this address (max.connections.per.ip)"
                        .formatted(pod, count, limit)));
      }
    });
  }

  private void checkConnections(String pod, String property, long count) {
    long limit = new ConnectionLimits(context, pod).of(property);
    if (isNear(count, limit)) {
      add(
          pod,
          CapacityMessages.nearConnectionLimit(property)
              .withEvidence("%s has %s of %s connections".formatted(pod, count, limit))
              .withEvidence(describeBusiestClient(context.usage(pod))));
    }
  }

  private void checkHeap(String pod, NodeUsage usage, NodeUsage.Space heap) {
    long producerIds = usage.producerIds().orElse(0L);
    if (producerIds > heap.total() / HEAP_BYTES_PER_PRODUCER_ID) {
      add(
          pod,
          CapacityMessages.manyProducerIds()
              .withEvidence("%s has %s producer ids".formatted(pod, producerIds))
              .withEvidence(largest(usage.producerIdsByTopic())
                  .map(topic -> "%s of them belong to topic %s"
                      .formatted(topic.getValue(), topic.getKey()))));
    }
    if (isNear(heap.used(), heap.total())) {
      add(
          pod,
          CapacityMessages.heapAlmostFull(context)
              .withEvidence("%s uses %s after garbage collection".formatted(pod, heap.describe()))
              .withEvidence(describeBusiestClient(usage)));
    }
  }

  private void checkDisk(String pod, NodeUsage.Space disk) {
    SpaceReport guard = SpaceReport.of(context.usage(pod).findings());
    if (isNear(disk.used(), disk.total()) && !guard.rejectsWrites()) {
      Map<String, Long> topics = context
          .committed()
          .nodeId(pod)
          .map(context.kafka().logDirs()::bytesByTopic)
          .orElse(Map.of());
      Problem problem = describeAlmostFullDisk(disk, topics);
      if (guard.isGuarded()) {
        problem = problem.withEffect(
            "will reject writes if the replicas keep growing, or stop if the cluster can spare the broker");
      }
      add(
          pod,
          problem
              .withEvidence("the disk of %s is at %s".formatted(pod, disk.describe()))
              .withEvidence(largest(topics)
                  .map(topic -> "its largest topic is %s, with %s"
                      .formatted(topic.getKey(), Sizes.format(topic.getValue())))));
    }
  }

  private Problem describeAlmostFullDisk(NodeUsage.Space disk, Map<String, Long> bytesByTopic) {
    long replicaBytes =
        bytesByTopic.values().stream().mapToLong(Long::longValue).sum();
    if (!bytesByTopic.isEmpty() && isNear(disk.used() - replicaBytes, disk.total())) {
      return CapacityMessages.diskAlmostFullOfOtherFiles();
    }
    String obstacle = largest(bytesByTopic)
        .map(topic -> RetentionAdvice.describeObstacle(LiveRetention.of(context, topic.getKey())))
        .findFirst()
        .orElse("");
    return obstacle.isEmpty()
        ? CapacityMessages.diskAlmostFull()
        : CapacityMessages.diskAlmostFullOfKeptRecords(obstacle);
  }

  private void add(String pod, Problem problem) {
    problems.add(problem.withPods(List.of(pod)));
  }

  static boolean isNear(long used, long limit) {
    return used > 0 && 100.0 * used / limit >= WARNING_PERCENT;
  }

  private static Stream<Map.Entry<String, Long>> largest(Map<String, Long> amounts) {
    return amounts.entrySet().stream().max(Map.Entry.comparingByValue()).stream();
  }

  private Stream<String> describeBusiestClient(NodeUsage usage) {
    return largest(usage.connectionsByAddress())
        .map(client -> "the most connections, %s, come from %s"
            .formatted(client.getValue(), describeClient(client.getKey())));
  }

  /** Returns an address with its pod. An address of a Kubernetes node identifies no pod. */
  private String describeClient(String address) {
    if (allPods == null) {
      allPods = context.details().allPods().objects().pods();
    }
    return Stream.concat(context.live().pods().stream(), allPods.stream())
        .filter(pod -> pod.phase().equals("Running") && pod.statusField("podIP").equals(address))
        .filter(pod -> !pod.statusField("hostIP").equals(address))
        .findFirst()
        .map(pod -> "%s (pod %s/%s)"
            .formatted(address, pod.object().node().textAt("metadata", "namespace"), pod.name()))
        .orElse(address);
  }
}
