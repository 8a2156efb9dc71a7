package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.status.model.Event;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reports the disks that hang or are slow. The alerts use the same thresholds. */
public record StalledDisks(StatusContext context) {
  private static final Duration HUNG = Duration.ofSeconds(10);
  private static final Duration FAILOVER_OVERDUE = Duration.ofMinutes(1);
  private static final Duration SLOW = Duration.ofSeconds(1);

  public List<PodState> podsWithHungDisk() {
    // Each measurement takes seconds, so start them all before waiting for the first.
    context.kafkaPods().forEach(this::countBlockedThreads);
    return context.kafkaPods(pod -> pendingWrite(pod).compareTo(HUNG) >= 0
        || hasGivenUp(pod)
        || countBlockedThreads(pod).join() > 0);
  }

  /**
   * Measures only a pod without the agent that has stopped working, because a busy disk blocks
   * threads too.
   */
  private CompletableFuture<Integer> countBlockedThreads(PodState pod) {
    return context
        .committed()
        .node(pod.name())
        .filter(node -> pod.agent().isAbsent() && pod.isServing() && hasStoppedWorking(pod))
        .map(context.details()::blockedThreads)
        .orElse(CompletableFuture.completedFuture(0));
  }

  private boolean hasStoppedWorking(PodState pod) {
    String probe = context.failingProbe(pod).map(Event::message).orElse("");
    return context.isFencedWhileRunning(pod)
        || context.kafka().query().isSlow()
        || ReleasedMessage.STALE_METADATA.appearsIn(probe)
        || ReleasedMessage.STALE_CHECKPOINT.appearsIn(probe);
  }

  public List<Problem> diagnoseHungDisks() {
    List<PodState> hung = podsWithHungDisk();
    return hung.stream().map(pod -> diagnoseHungDisk(pod, hung.size() == 1)).toList();
  }

  private Problem diagnoseHungDisk(PodState pod, boolean isOnlyHungDisk) {
    Problem problem = isOnlyHungDisk && isFailoverOverdue(pod)
        ? CapacityMessages.hungDiskWithoutFailover(pod.nodeName())
        : CapacityMessages.hungDisk(pod.nodeName());
    return problem.withPods(List.of(pod.name())).withEvidence(describeHang(pod));
  }

  private String describeHang(PodState pod) {
    if (hasGivenUp(pod)) {
      return pod.name() + " is shutting down, so that the other brokers take over";
    }
    if (pod.agent().isAbsent()) {
      return "threads of %s that are stuck in disk I/O: %s"
          .formatted(pod.name(), countBlockedThreads(pod).join());
    }
    return "%s has been waiting for a write for %s s"
        .formatted(pod.name(), pendingWrite(pod).toSeconds());
  }

  private boolean isFailoverOverdue(PodState pod) {
    return context.committed().brokers().size() > 1
        && context.committed().node(pod.name()).filter(KafkaNode::isBroker).isPresent()
        && pendingWrite(pod).compareTo(FAILOVER_OVERDUE) >= 0
        && !hasGivenUp(pod);
  }

  public List<Problem> diagnoseSlowDisks() {
    return context.kafkaPods(pod -> usualWrite(pod).compareTo(SLOW) >= 0).stream()
        .map(pod -> CapacityMessages.slowDisk(pod.nodeName())
            .withPods(List.of(pod.name()))
            .withEvidence("%s needs %s ms to sync one write"
                .formatted(pod.name(), usualWrite(pod).toMillis())))
        .toList();
  }

  /**
   * Reads the log, because the kubelet soon kills the agent. The process lasts until the disk
   * responds.
   */
  private boolean hasGivenUp(PodState pod) {
    return !pod.isReady() && context.log(pod).hasMessage(ReleasedMessage.DISK_HUNG, pod.name());
  }

  private Duration pendingWrite(PodState pod) {
    return context.usage(pod.name()).diskLatency().pending();
  }

  private Duration usualWrite(PodState pod) {
    return context.usage(pod.name()).diskLatency().usual();
  }
}
