package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.ToolPod;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.ControllerPods;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.Link;
import io.github.kafkak3s.operations.status.model.PodState;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Queries Kafka by running a single program in a broker pod. */
public record KafkaTools(CommittedManifests committed, ClusterQueries queries) {
  /**
   * Matches the errors that the API server returns if it cannot connect to a kubelet. The wording
   * depends on the Kubernetes version.
   */
  private static final Pattern KUBELET_UNREACHABLE_ERROR = Pattern.compile(
      "error dialing backend|error sending request: |(?:dial tcp|while dialing) \\S+:10250\\b");

  /**
   * Queries the serving brokers in turn until one responds, because a broker may have just failed.
   * Ready brokers come first, because a query to a broker with a hung disk uses up the timeout.
   */
  public KafkaState queryKafkaState() {
    return queryKafkaState(pod -> true);
  }

  /**
   * Repeats a query that has returned no topics, if one broker has more broken links than another.
   * That broker may still be ready, and the query may have run in its pod.
   */
  KafkaState repeatAround(KafkaState first, List<Link> broken) {
    List<String> sources = broken.stream().map(link -> link.source().name()).toList();
    ToIntFunction<String> countBrokenLinks = pod -> Collections.frequency(sources, pod);
    IntSummaryStatistics counts = broken.stream()
        .flatMap(link -> Stream.of(link.source().name(), link.target().name()))
        .filter(committed::isBrokerPod)
        .mapToInt(countBrokenLinks)
        .summaryStatistics();
    if (first.topics().isKnown() || counts.getMin() >= counts.getMax()) {
      return first;
    }
    KafkaState second =
        queryKafkaState(pod -> countBrokenLinks.applyAsInt(pod.name()) < counts.getMax());
    return second.topics().isKnown() ? second : first;
  }

  private KafkaState queryKafkaState(Predicate<PodState> selection) {
    List<PodState> all;
    try {
      all = committed.selectKafkaPods(
          KubectlOutput.parseNamespaceObjects(queries.pods()).pods());
    } catch (ClusterUnreachableException e) {
      return KafkaState.UNKNOWN;
    }
    List<ToolPod> pods = all.stream()
        .filter(PodState::isServing)
        .filter(selection)
        .sorted(Comparator.comparing(PodState::isReady).reversed())
        .flatMap(each -> committed.node(each.name()).filter(KafkaNode::isBroker).stream())
        .flatMap(each -> ToolPod.of(each).stream())
        .toList();
    if (pods.isEmpty() || !ControllerPods.of(committed, all).mayHaveLeader()) {
      return KafkaState.UNKNOWN;
    }
    QueryResult answer = QueryResult.failure("");
    Map<String, String> unreachable = new TreeMap<>();
    for (ToolPod pod : pods) {
      answer = queries.queryKafkaState(pod);
      // Do not try another pod after a timeout or a missing permission, because it would fail in
      // the same way.
      if (!answer.isEmpty() || answer.isTimeout() || answer.error().contains("orbidden")) {
        break;
      }
      if (isKubeletUnreachable(answer)) {
        unreachable.put(pod.pod(), answer.lastError());
      }
    }
    return parse(answer, unreachable);
  }

  /** Parses the output of the inspect program, or the saved output of Kafka's tools. */
  public static KafkaState parse(QueryResult result, Map<String, String> unreachable) {
    KafkaAnswers answers = InspectOutput.isFormatOf(result)
        ? InspectOutput.read(result)
        : KafkaToolOutput.read(result);
    return answers.toState(result, unreachable);
  }

  static boolean isKubeletUnreachable(QueryResult answer) {
    return KUBELET_UNREACHABLE_ERROR.matcher(answer.error()).find();
  }
}
