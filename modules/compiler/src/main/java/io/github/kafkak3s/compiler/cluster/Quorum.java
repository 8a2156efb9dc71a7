package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Voter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The KRaft quorum configuration. New clusters use a static voter list, because a static quorum
 * needs no manual repair after losing two of three disks.
 *
 * <p>Adding controllers to a running cluster switches it to a dynamic quorum permanently. New
 * controllers start without a voter list and join the quorum. Existing controllers keep their voter
 * list, because they need it to find a leader until the switch is complete, even if the scale-up is
 * reverted before then. Kafka ignores the list afterwards.
 *
 * @param isDynamic whether controllers can join at runtime
 */
record Quorum(
    List<Voter> controllers,
    CommittedQuorumState committedQuorum,
    boolean isDynamic,
    KafkaRelease release) {
  static final String BOOTSTRAP_SERVERS_PROPERTY = "controller.quorum.bootstrap.servers";
  static final String VOTERS_PROPERTY = "controller.quorum.voters";

  /** Returns a quorum that is static or dynamic to match the running cluster. */
  static Quorum of(
      List<Voter> controllers, CommittedQuorumState committedQuorum, KafkaRelease release) {
    return new Quorum(controllers, committedQuorum, committedQuorum.isDynamic(), release);
  }

  /**
   * Returns a dynamic quorum if controllers are being added and the running cluster supports the
   * switch. Otherwise returns an equal quorum.
   */
  Quorum dynamicIfScalingUp(String image) {
    Set<String> present = new HashSet<>();
    committedQuorum.voters().values().forEach(list -> present.addAll(CommaList.split(list)));
    Set<String> wanted = voterStrings();
    boolean grows = !present.isEmpty()
        && present.size() < wanted.size()
        && wanted.containsAll(present)
        // Require an odd number of voters, because an even number is unsafe: two voters, for
        // example, tolerate no failure.
        && wanted.size() % 2 == 1
        && committedQuorum.images().contains(image)
        && release.isAtLeast(Threshold.QUORUM_UPGRADE);
    return new Quorum(controllers, committedQuorum, isDynamic || grows, release);
  }

  /**
   * Returns the quorum without the voter list of a pod that may format an empty disk and lists only
   * itself. Such a pod would elect itself, instead of joining the running cluster. Afterwards, the
   * first controller gets that list back, because a lost cluster cannot form again without a list.
   */
  Quorum withSafeVoterLists(List<String> reformattedPods) {
    Map<String, String> lists = new HashMap<>(committedQuorum.voters());
    if (lists.isEmpty() && !controllers.isEmpty()) {
      lists.put(podNameOf(controllers.get(0)), controllers.get(0).toString());
    }
    for (Voter controller : controllers) {
      if (reformattedPods.contains(podNameOf(controller))) {
        lists.computeIfPresent(
            podNameOf(controller), (pod, list) -> list.contains(",") ? list : null);
      }
    }
    return new Quorum(controllers, committedQuorum.withVoters(lists), isDynamic, release);
  }

  private static String podNameOf(Voter voter) {
    return voter.host().substring(0, voter.host().indexOf('.'));
  }

  private Set<String> voterStrings() {
    return controllers.stream().map(Voter::toString).collect(Collectors.toSet());
  }

  Map<String, String> propertiesForPod(String pod, boolean isController) {
    Map<String, String> options = new LinkedHashMap<>();
    if (!isDynamic) {
      options.put(
          VOTERS_PROPERTY,
          controllers.stream().map(Voter::toString).collect(Collectors.joining(",")));
      return options;
    }
    String present = committedQuorum.voters().getOrDefault(pod, "");
    boolean hasLeft = !voterStrings().containsAll(CommaList.split(present));
    if (!present.isEmpty() && !hasLeft) {
      options.put(VOTERS_PROPERTY, present);
    }
    options.put(
        BOOTSTRAP_SERVERS_PROPERTY,
        controllers.stream()
            .map(voter -> voter.host() + ":" + voter.port())
            .collect(Collectors.joining(",")));
    if (isController && release.isAtLeast(Threshold.AUTO_JOIN)) {
      options.put("controller.quorum.auto.join.enable", "true");
    }
    return options;
  }
}
