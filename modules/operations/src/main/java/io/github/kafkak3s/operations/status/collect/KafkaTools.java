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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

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
    return queryInTurn(listBrokerPods());
  }

  /**
   * Returns the result of the first query, or else queries the brokers with fewer broken links. A
   * broker that is cut off may still be ready, and a query in its pod can use up the timeout.
   */
  KafkaState queryAroundBrokenLinks(
      List<ToolPod> pods, CompletableFuture<KafkaState> first, List<Link> broken) {
    if (first.getNow(KafkaState.UNKNOWN).topics().isKnown()) {
      return first.join();
    }

    KafkaState second = queryInTurn(pods.stream()
        .filter(pod -> countLinksFrom(pod, broken) < countLinksFrom(pods.get(0), broken))
        .toList());
    return second.topics().isKnown() ? second : first.join();
  }

  private static long countLinksFrom(ToolPod pod, List<Link> links) {
    return links.stream().filter(link -> link.source().name().equals(pod.pod())).count();
  }

  /** Returns the pods to query, in order. There is none if the quorum cannot have a leader. */
  List<ToolPod> listBrokerPods() {
    List<PodState> all;
    try {
      all = committed.selectKafkaPods(
          KubectlOutput.parseNamespaceObjects(queries.pods()).pods());
    } catch (ClusterUnreachableException e) {
      return List.of();
    }
    List<ToolPod> pods = all.stream()
        .filter(PodState::isServing)
        .sorted(Comparator.comparing(PodState::isReady).reversed())
        .flatMap(each -> committed.node(each.name()).filter(KafkaNode::isBroker).stream())
        .flatMap(each -> ToolPod.of(each).stream())
        .toList();
    return ControllerPods.of(committed, all).mayHaveLeader() ? pods : List.of();
  }

  KafkaState queryInTurn(List<ToolPod> pods) {
    if (pods.isEmpty()) {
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
