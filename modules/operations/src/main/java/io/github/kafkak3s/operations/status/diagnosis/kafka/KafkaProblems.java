package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.operations.status.advice.KafkaErrors;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.advice.RetentionRisk;
import io.github.kafkak3s.operations.status.diagnosis.pods.ProcessProblems;
import io.github.kafkak3s.operations.status.diagnosis.pods.ProgressProblems;
import io.github.kafkak3s.operations.status.diagnosis.topics.MoveProblems;
import io.github.kafkak3s.operations.status.model.ControllerPods;
import io.github.kafkak3s.operations.status.model.DynamicBrokerSetting;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reports Kafka problems that are not visible in the pod status. */
public record KafkaProblems(
    StatusContext context,
    KafkaState kafka,
    ManifestDrift differences,
    ControllerPods controllers,
    MoveProblems moves) {

  /** Returns the reason why clients cannot connect, such as an expired certificate. */
  public Optional<Problem> diagnoseClientConnection() {
    String effect = KafkaErrors.hasUnusableCertificateFiles(kafka)
        ? "New pods and Kafka's command-line tools cannot use the TLS Secret. The error is: "
        : "New clients cannot connect: ";
    return kafka.query().clientError().isEmpty() || context.isTlsErrorLimitedToCliTools()
        ? Optional.empty()
        : context.kafkaPods().stream()
            .filter(PodState::isServing)
            .findFirst()
            .map(pod -> new ProcessProblems(context)
                .explainLogMessage(pod, "", kafka.query().clientError(), effect, "logs "));
  }

  /**
   * Reports voters that are no longer in the manifests. The quorum still counts them and waits for
   * a majority of all voters.
   */
  public Optional<Problem> diagnoseMissingVoters() {
    List<Integer> committed = context.committed().controllers().stream()
        .flatMap(node -> node.nodeId().stream())
        .toList();
    for (PodState pod : context.kafkaPods()) {
      boolean isWaiting =
          controllers.all().contains(pod.name()) && (!pod.isReady() || context.isLeaderless());
      List<Integer> voters = isWaiting ? context.log(pod).voters() : List.of();
      List<String> missing = voters.stream()
          .filter(id -> !committed.contains(id))
          .map(id -> Integer.toString(id))
          .toList();
      if (!missing.isEmpty() && missing.size() * 2 >= voters.size()) {
        return Optional.of(KafkaMessages.missingVoters(
                voters.size(),
                NameLists.nounWithNames("controller", missing)
                    + (missing.size() == 1 ? " is" : " are"))
            .withPods(controllers.all()));
      }
    }
    return Optional.empty();
  }

  /**
   * Reports a deadlock in which controllers with empty disks are waiting for a leader, but no
   * leader can be elected without their votes.
   */
  public Optional<Problem> diagnoseLostDisks() {
    List<String> empty = context.podNames(pod -> pod.containers().stream()
        .filter(each -> each.isInit() && each.runningSince().isPresent())
        .flatMap(each -> context.log(pod, each, false).lastLine().stream())
        .anyMatch(ReleasedMessage.WAITING_FOR_LEADER::appearsIn));
    int all = controllers.all().size();
    // Empty disks are normal during a scale-up, because the original voter becomes the leader as
    // soon as it starts.
    boolean isGrowing = controllers.isDynamic() && controllers.ready().isEmpty();
    if (empty.isEmpty() || empty.size() * 2 < all || isGrowing || context.hasLeader()) {
      return Optional.empty();
    }
    List<String> others =
        controllers.all().stream().filter(pod -> !empty.contains(pod)).toList();
    return Optional.of(
        KafkaMessages.lostDisks(empty.size(), all, NameLists.joinNames(others)).withPods(empty));
  }

  /** Reports that {@code bootstrap: false} is due, if nothing else guards the metadata. */
  public Optional<Problem> diagnoseOpenBootstrap() {
    boolean isOpen = context.committed().controllers().stream()
        .anyMatch(node -> node.formatCommand().guard() == FormatCommand.EmptyDiskGuard.OPEN_POLICY);
    // A controller that has never started still has to format its disk.
    boolean hasFormed = kafka.leader().isPresent()
        && context.podNames(PodState::isReady).containsAll(controllers.all());
    return isOpen && hasFormed && context.committed().nodes().size() > 1
        ? Optional.of(KafkaMessages.stillBootstrapping(context))
        : Optional.empty();
  }

  /**
   * Returns problems with the quorum, scaling, dynamic settings and partition availability.
   *
   * @param starting the pods that are expected to become ready soon
   */
  public List<Problem> findProblems(List<String> starting) {
    List<Problem> problems = new ArrayList<>();
    diagnoseQuorum(starting).ifPresent(problems::add);
    diagnoseScaleUpProgress()
        .ifPresentOrElse(problems::add, () -> problems.addAll(diagnoseDynamicSettings()));
    moves.diagnosePartitionsOnRemovedBrokers().ifPresent(problems::add);
    diagnoseOfflinePartitions(starting).ifPresent(problems::add);
    diagnoseUnavailablePartitions(
            KafkaMessages::readOnlyPartitions,
            Partition::isReadOnly,
            Partition::outOfSyncReplicas,
            starting)
        .ifPresent(problems::add);
    return problems.stream()
        .map(each -> each.isError() ? each.withTraits(Trait.FOLLOWS_CPU_SHORTAGE) : each)
        .toList();
  }

  private Optional<Problem> diagnoseOfflinePartitions(List<String> starting) {
    Predicate<Partition> isOffline =
        each -> !each.hasLeader() && !moves.isOnlyOnRemovedBrokers(each);
    List<Partition> replicated =
        kafka.partitions(isOffline.and(each -> each.replicas().size() > 1));
    Optional<Problem> problem = diagnoseUnavailablePartitions(
        KafkaMessages::offlinePartitions, isOffline, Partition::leaderCandidates, starting);
    if (starting.containsAll(brokerNames(replicated, Partition::leaderCandidates))) {
      return problem;
    }
    return problem.map(
        each -> new OfflinePartitions(context, kafka.partitions(isOffline)).diagnose(each));
  }

  private Optional<Problem> diagnoseUnavailablePartitions(
      BiFunction<String, String, Problem> message,
      Predicate<Partition> filter,
      Function<Partition, List<Integer>> brokers,
      List<String> starting) {
    List<Partition> partitions = kafka.partitions(filter);
    if (partitions.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = brokerNames(partitions, brokers);
    boolean isSingle = partitions.stream().anyMatch(each -> each.replicationFactor() == 1);
    boolean isTight =
        partitions.stream().anyMatch(each -> each.replicationFactor() == each.minIsr());
    Problem problem = message
        .apply(NameLists.joinNames(Partition.names(partitions)), NameLists.joinNames(names))
        .withRule(isSingle ? "KK3503" : isTight ? "KK3501" : "");
    return Optional.of(
        starting.containsAll(names)
            ? problem.withHelp("wait for " + NameLists.joinNames(names)
                + " to start. To stay writable during a restart, a topic needs at least one"
                + " replica more than min.insync.replicas")
            : problem);
  }

  /**
   * Reports a scale-up in progress. The cluster first adds the new controllers as voters, then
   * replicates partitions, and finally raises {@code min.insync.replicas}.
   */
  private Optional<Problem> diagnoseScaleUpProgress() {
    int all = controllers.all().size();
    boolean isCopying = kafka.brokers().dynamicSettings().stream()
        .anyMatch(option -> option.name().equals("min.insync.replicas")
            && option.broker().isEmpty()
            && option.value().equals("1"));
    if (kafka.leader().isEmpty() || !(lacksVoters() || isCopying && replicatesTopics())) {
      return Optional.empty();
    }
    int single = kafka.partitions(each -> each.replicationFactor() == 1).size();
    List<K8sObject> provisioners = context.committed().provisioners();
    String provisioner = provisioners.isEmpty() ? "" : provisioners.get(0).name();
    return Optional.of(KafkaMessages.scalingUp(
            context, kafka.quorum().voters(), all, single, kafka.partitions().size(), provisioner)
        .withPods(podsJoiningQuorum()));
  }

  private boolean replicatesTopics() {
    ManifestModel bundle = context.committed().bundle();
    return bundle.clusters().stream()
        .map(bundle::provisionerStateOf)
        .anyMatch(StateFile::replicatesAllTopics);
  }

  /**
   * Returns the running controller pods that are waiting to be added to the quorum during a
   * scale-up.
   */
  public List<String> podsJoiningQuorum() {
    return context.podNames(pod -> lacksVoters()
        && !pod.isReady()
        && controllers.all().contains(pod.name())
        && pod.runningContainer().isPresent());
  }

  private boolean lacksVoters() {
    return controllers.isDynamic()
        && kafka.leader().isPresent()
        && kafka.quorum().voters() < controllers.all().size();
  }

  /**
   * Reports brokers with out-of-sync replicas, for example while they catch up after a restart or a
   * disk replacement.
   */
  public List<Problem> diagnoseOutOfSyncBrokers() {
    Map<Integer, Integer> numbers = new TreeMap<>();
    for (Partition each : kafka.underReplicatedPartitions()) {
      each.outOfSyncReplicas().forEach(id -> numbers.merge(id, 1, Integer::sum));
    }
    List<Problem> problems = new ArrayList<>();
    // Skip removed brokers: the provisioner moves their replicas to other brokers, and that move is
    // reported separately.
    numbers.keySet().removeAll(moves.moves().declaredState().removedBrokers());
    numbers.forEach((id, number) -> {
      String of = number + " of " + kafka.partitions().size() + " partitions";
      String pod = context.committed().podNameOf(id);
      problems.add(
          context.committed().node(id).isEmpty()
              ? KafkaMessages.replicaOnRemovedNode(of, id)
              : new ProgressProblems(context).diagnoseCatchUp(pod, of));
    });
    return problems;
  }

  private List<String> brokerNames(
      List<Partition> partitions, Function<Partition, List<Integer>> brokers) {
    return context
        .committed()
        .podNamesOf(partitions.stream().flatMap(each -> brokers.apply(each).stream()));
  }

  /**
   * Reports a ready pod whose log repeatedly warns that it cannot replicate or vote. The probes of
   * older and third-party manifests do not detect this.
   */
  public Optional<Problem> diagnoseRepeatedWarnings() {
    ProcessProblems problems = new ProcessProblems(context);
    List<String> names = context.isLeaderless()
        ? controllers.all()
        : brokerNames(kafka.underReplicatedPartitions(), Partition::outOfSyncReplicas);
    return context.kafkaPods().stream()
        .filter(pod -> pod.isReady() && names.contains(pod.name()))
        .flatMap(pod -> pod.runningContainer().stream()
            .flatMap(each -> context.relevantWarnings(pod).stream()
                .limit(1)
                .map(words -> problems.diagnoseLoggedWarning(pod, each, words)))
            .map(each -> each.withPods(List.of(pod.name()), "cannot replicate or vote")))
        .findFirst()
        .map(problem -> problem.withTraits(Trait.FOLLOWS_CPU_SHORTAGE));
  }

  private Optional<Problem> diagnoseQuorum(List<String> starting) {
    int all = controllers.all().size();
    int ready = controllers.ready().size();
    // Report a lost quorum only if some controller is ready, because a cluster that has never
    // started has no quorum to lose.
    if (!controllers.hasMajority() && !context.hasLeader()) {
      long soon = controllers.all().stream()
          .filter(pod -> starting.contains(pod) || controllers.ready().contains(pod))
          .count();
      return ready == 0 || soon * 2 > all
          ? Optional.empty()
          : Optional.of(KafkaMessages.noMajority(ready, all));
    }
    String logs = String.join("; " + context.kubectlCommand("logs "), controllers.ready());
    return context.isLeaderless()
        ? Optional.of(KafkaMessages.noLeader(context, logs))
        : Optional.empty();
  }

  public List<Problem> diagnoseSlowResponse() {
    // Without a majority of the controllers, a timeout is expected.
    return kafka.query().isSlow() && (controllers.hasMajority() || context.hasLeader())
        ? List.of(KafkaMessages.slowResponse(
            context, controllers.all().stream().findFirst().orElse("")))
        : List.of();
  }

  /**
   * Reports dynamic settings that override a committed value. Skips settings that also differ in
   * the live manifests, because that drift must be resolved first.
   */
  private List<Problem> diagnoseDynamicSettings() {
    return kafka.brokers().dynamicSettings().stream()
        .filter(option -> differences.all().stream()
            .noneMatch(difference -> difference.field().equals(option.name())))
        .flatMap(option -> context.committed().brokers().stream()
            .filter(node -> option.broker().isEmpty()
                || node.nodeId().map(Object::toString).equals(Optional.of(option.broker())))
            .flatMap(node -> diagnoseOverriddenSetting(node, option))
            .limit(1))
        .toList();
  }

  private Stream<Problem> diagnoseOverriddenSetting(KafkaNode node, DynamicBrokerSetting option) {
    return node.declaredConfig().value(option.name()).stream()
        .filter(committed -> !committed.equals(option.value()))
        .map(committed -> KafkaMessages.overriddenSetting(
                option.name(),
                option.value(),
                committed,
                RetentionRisk.warning(Stream.of(option.name())),
                alterConfigCommand(option, committed))
            .withRule(option.name().equals("min.insync.replicas") ? "KK9510" : ""));
  }

  private String alterConfigCommand(DynamicBrokerSetting option, String value) {
    String arguments = "--alter --entity-type brokers"
        + (option.broker().isEmpty() ? " --entity-default" : " --entity-name " + option.broker())
        + " --add-config " + option.name() + "=" + value;
    return new PodCommands(context).tool("kafka-configs", "", arguments);
  }
}
