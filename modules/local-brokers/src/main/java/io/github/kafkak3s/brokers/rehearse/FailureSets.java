package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.rehearse.TimelineRecorder.Replicas;
import io.github.kafkak3s.lint.proof.AffectedComponent;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Chooses the sets of pods that a rehearsal kills together. For writes, reads and topic creation,
 * it picks the largest set that the cluster tolerates and the smallest set that stops the
 * operation. It also adds a set for each declared guarantee, and the sets of pods that lose their
 * disks together.
 */
final class FailureSets {
  private final RehearsalContext context;
  private final Set<List<String>> sets = new LinkedHashSet<>();

  private FailureSets(RehearsalContext context) {
    this.context = context;
  }

  /**
   * Returns the failure sets, smallest first, each sorted by pod name.
   *
   * @param diskLossSets sets of pods that must be down together to lose their disks
   * @param omitSinglePods whether to omit single-pod sets because they were already tested
   */
  static List<List<String>> choose(
      RehearsalContext context,
      AvailabilityPredictor model,
      List<AvailabilityGuarantee> guarantees,
      List<List<String>> diskLossSets,
      boolean omitSinglePods) {
    FailureSets found = new FailureSets(context);
    for (Capability promise : List.of(Capability.CONTROL, Capability.WRITES, Capability.READS)) {
      model
          .smallestFailure(promise, FailureType.POD)
          .ifPresent(each -> found.addToleratedAndBreakingSets(promise, each));
    }
    guarantees.stream()
        .filter(each -> each.capability() != Capability.DURABILITY)
        .forEach(each -> found.addIfNotEmpty(model.podsToKill(each)));
    // Add each set of pods that must lose their disks, unless an existing set already contains all
    // of those pods.
    diskLossSets.stream()
        .filter(set -> found.sets.stream().noneMatch(each -> each.containsAll(set)))
        .forEach(found::addIfNotEmpty);
    return found.sets.stream()
        .filter(set -> set.size() > (omitSinglePods ? 1 : 0))
        .sorted(Comparator.comparing(List::size))
        .toList();
  }

  /**
   * Returns a single-pod set for each broker and for the quorum leader. The leader comes first if
   * it is a broker. The pods in {@code last} come last, so that they can stay down.
   */
  static List<List<String>> singlePodSets(RehearsalContext context, List<String> last) {
    String leader = context.recorder().quorumLeader();
    return context.pods().stream()
        .filter(pod -> pod.node().isBroker() || pod.name().equals(leader))
        .sorted(Comparator.comparing(pod -> pod.name().equals(leader)
            ? pod.node().isBroker() ? 0 : 2
            : last.contains(pod.name()) ? 3 : 1))
        .map(pod -> List.of(pod.name()))
        .toList();
  }

  private void addToleratedAndBreakingSets(Capability promise, MinimalFailure smallest) {
    if (smallest.size() == 0) {
      return;
    }
    List<String> breaking = smallest.cause().isQuorum()
        ? podsThatBreakQuorum(promise, smallest)
        : replicasThatBreakPromise(promise, smallest.cause()).orElse(List.of());
    addIfNotEmpty(breaking.subList(0, Math.min(breaking.size(), smallest.toleratedFailures())));
    addIfNotEmpty(breaking);
  }

  private void addIfNotEmpty(List<String> pods) {
    if (!pods.isEmpty()) {
      sets.add(List.copyOf(new TreeSet<>(pods)));
    }
  }

  /**
   * Returns pods whose failure breaks the quorum. To break writes, the result also includes a
   * broker, because existing producers keep working without a quorum until a broker fails.
   */
  private List<String> podsThatBreakQuorum(Capability promise, MinimalFailure smallest) {
    List<String> pods = new ArrayList<>(smallest.pods());
    boolean hasBroker = pods.stream().anyMatch(pod -> context.pod(pod).node().isBroker());
    if (promise == Capability.WRITES && !hasBroker) {
      pods.add(context.brokers().get(0).name());
    }
    return pods;
  }

  /**
   * Returns the pods that hold enough replicas of one partition to break the promise. It uses the
   * first partition whose replication settings match the given cause.
   */
  private Optional<List<String>> replicasThatBreakPromise(
      Capability promise, AffectedComponent cause) {
    int lost =
        promise == Capability.READS ? cause.replicas() : cause.replicas() - cause.minIsr() + 1;
    return context.recorder().replicasByPartition().entrySet().stream()
        .filter(each -> matchesCause(each, cause))
        .map(each -> each.getValue().all().subList(0, lost))
        .findFirst();
  }

  private boolean matchesCause(Map.Entry<String, Replicas> partition, AffectedComponent cause) {
    RehearsalContext.Topic topic =
        context.topics().get(AvailabilityPredictor.topicOfPartition(partition.getKey()));
    return topic != null
        && topic.replicas() == cause.replicas()
        && topic.minIsr() == cause.minIsr()
        && partition.getValue().all().size() == cause.replicas();
  }
}
