package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.ToolPod;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.ControllerPods;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.PodState;
import java.time.Duration;
import java.util.ArrayList;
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

  /** The time after which the next broker is queried while earlier queries are still running. */
  private static final Duration NEXT_BROKER_DELAY = Duration.ofSeconds(8);

  /** Limits the JVMs that are started for a cluster in which no broker can answer. */
  private static final int MAX_FAILED_QUERIES = 3;

  /**
   * Queries the serving brokers in turn until one lists the topics. A broker that hangs or is cut
   * off may still be ready, and its query can use up the timeout, so the next query does not wait
   * for its end.
   */
  public KafkaState queryKafkaState() {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    List<CompletableFuture<Answer>> started = new ArrayList<>();
    for (ToolPod pod : listBrokerPods()) {
      CompletableFuture<Answer> query = Background.run(() -> query(pod));
      started.add(query);
      CompletableFuture<Void> evaluated = query.thenAccept(answer -> {
        if (answer.isComplete()) {
          answered.complete(null);
        }
      });
      Background.completesWithin(NEXT_BROKER_DELAY, CompletableFuture.anyOf(answered, evaluated));
      if (answered.isDone() || !mayNextBrokerAnswer(started)) {
        break;
      }
    }
    CompletableFuture<Void> all =
        CompletableFuture.allOf(started.toArray(CompletableFuture[]::new));
    CompletableFuture.anyOf(answered, all).join();
    return selectState(finished(started));
  }

  /** The result of the query in one pod. */
  private record Answer(String pod, QueryResult result, boolean isComplete) {
    /** Returns whether the program has run, as opposed to a failure of kubectl. */
    boolean hasRun() {
      return !result.isEmpty() || result.isTimeout();
    }
  }

  private Answer query(ToolPod pod) {
    QueryResult result = queries.queryKafkaState(pod);
    return new Answer(pod.pod(), result, parse(result, Map.of()).topics().isKnown());
  }

  private static List<Answer> finished(List<CompletableFuture<Answer>> started) {
    return started.stream()
        .filter(CompletableFuture::isDone)
        .map(CompletableFuture::join)
        .toList();
  }

  private static boolean mayNextBrokerAnswer(List<CompletableFuture<Answer>> started) {
    List<Answer> finished = finished(started);
    long withoutProgram = finished.stream().filter(answer -> !answer.hasRun()).count();
    return started.size() - withoutProgram < MAX_FAILED_QUERIES
        && finished.stream().noneMatch(answer -> answer.result().error().contains("orbidden"));
  }

  /** Prefers a complete answer, then the first output of the program, then the last error. */
  private static KafkaState selectState(List<Answer> answers) {
    if (answers.isEmpty()) {
      return KafkaState.UNKNOWN;
    }
    Map<String, String> unreachable = new TreeMap<>();
    answers.stream()
        .filter(answer -> !answer.hasRun() && isKubeletUnreachable(answer.result()))
        .forEach(answer -> unreachable.put(answer.pod(), answer.result().lastError()));
    Answer best = answers.stream()
        .filter(Answer::isComplete)
        .findFirst()
        .or(() -> answers.stream().filter(Answer::hasRun).findFirst())
        .orElse(answers.get(answers.size() - 1));
    return parse(best.result(), unreachable);
  }

  /**
   * Returns the pods to query, ready ones first. There is none if the quorum cannot have a leader.
   */
  private List<ToolPod> listBrokerPods() {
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
