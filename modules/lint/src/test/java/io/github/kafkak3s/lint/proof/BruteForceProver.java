package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A reference implementation that checks each guarantee by trying every set of failures. Sets of
 * pods are bit masks.
 *
 * @param voters the pods that are quorum voters
 * @param brokers the pods that store partitions
 * @param volatilePods the pods that lose their data when they are deleted
 * @param topics the topics, with the replica placement that Kafka chose
 * @param reformatsEmptyDisks whether voters with empty disks are reformatted
 */
record BruteForceProver(
    int voters, int brokers, int volatilePods, List<Topic> topics, boolean reformatsEmptyDisks) {

  /**
   * A topic and its replica placement.
   *
   * @param minIsr the number of in-sync replicas needed to acknowledge a write
   * @param partitions the replica set of each partition, or an empty set if the topic cannot be
   *     created
   */
  record Topic(int minIsr, Set<Integer> partitions) {}

  /**
   * One assignment of pods to hosts.
   *
   * @param podsByHost the pods on each host
   * @param drains the sets of pods that draining one host may evict at once
   */
  record PodAssignment(int[] podsByHost, Set<Integer> drains) {}

  /**
   * Returns, for each guarantee and failure type, the size of the smallest failure that breaks the
   * guarantee.
   */
  Map<Capability, Map<FailureType, Integer>> findSmallestFailures(
      Set<Integer> rolls, List<PodAssignment> assignments, List<Integer> zoneOfHost) {
    Map<Capability, Map<FailureType, Integer>> all = new EnumMap<>(Capability.class);
    for (Capability promise : Capability.values()) {
      Map<FailureType, Integer> found = new EnumMap<>(FailureType.class);
      for (int failed = 0; failed <= (voters | brokers); failed++) {
        int size = Integer.bitCount(failed);
        if ((failed & ~(voters | brokers)) == 0) {
          recordIfBroken(found, FailureType.POD, size, isBroken(promise, failed, 0));
          for (int roll : rolls) {
            recordIfBroken(found, FailureType.ROLL, size, isBroken(promise, failed, roll));
          }
          for (PodAssignment assignment : assignments) {
            for (int drain : assignment.drains()) {
              recordIfBroken(found, FailureType.DRAIN, size, isBroken(promise, failed, drain));
            }
          }
        }
      }
      for (PodAssignment assignment : assignments) {
        tryHostAndZoneFailures(promise, assignment, zoneOfHost, found);
      }
      all.put(promise, found);
    }
    return all;
  }

  private void tryHostAndZoneFailures(
      Capability promise,
      PodAssignment assignment,
      List<Integer> zoneOfHost,
      Map<FailureType, Integer> found) {
    int hosts = assignment.podsByHost().length;
    for (int chosen = 0; chosen < 1 << hosts; chosen++) {
      int byHost = 0;
      int byZone = 0;
      for (int host = 0; host < hosts; host++) {
        int zone = zoneOfHost.get(host);
        byHost |= (chosen >>> host & 1) != 0 ? assignment.podsByHost()[host] : 0;
        byZone |= zone >= 0 && (chosen >>> zone & 1) != 0 ? assignment.podsByHost()[host] : 0;
      }
      recordIfBroken(
          found, FailureType.NODE, Integer.bitCount(chosen), isBroken(promise, byHost, 0));
      boolean areZones =
          chosen < 1 << zoneOfHost.stream().mapToInt(z -> z + 1).max().orElse(0);
      boolean haveZones = zoneOfHost.stream().anyMatch(zone -> zone >= 0);
      if (areZones && haveZones) {
        recordIfBroken(
            found, FailureType.ZONE, Integer.bitCount(chosen), isBroken(promise, byZone, 0));
      }
    }
  }

  private static void recordIfBroken(
      Map<FailureType, Integer> found, FailureType failure, int size, boolean isBroken) {
    if (isBroken) {
      found.merge(failure, size, Math::min);
    }
  }

  /**
   * Returns whether a guarantee is broken.
   *
   * @param failed the pods that have failed and lost their disks
   * @param planned the pods that are down for an update or a drain
   */
  private boolean isBroken(Capability promise, int failed, int planned) {
    int away = failed | planned;
    return switch (promise) {
      case CONTROL -> lacksQuorum(away);
      case WRITES ->
        lacksQuorum(away)
            || topics.stream()
                .anyMatch(topic -> topic.partitions().isEmpty()
                    || topic.partitions().stream()
                        .anyMatch(replicas -> Integer.bitCount(replicas & ~away) < topic.minIsr()));
      case READS ->
        lacksQuorum(away) && (away & brokers) != 0
            || topics.stream()
                .anyMatch(topic -> topic.partitions().isEmpty()
                    || topic.partitions().stream().anyMatch(replicas -> (replicas & ~away) == 0));
      case DURABILITY -> canLoseAcknowledgedRecord(failed | planned & volatilePods);
    };
  }

  private boolean lacksQuorum(int downPods) {
    return Integer.bitCount(voters & ~downPods) < Integer.bitCount(voters) / 2 + 1;
  }

  /**
   * Returns whether an acknowledged record can be lost because all of its copies are on lost disks.
   * Any replicas may have been behind when the record was written.
   */
  private boolean canLoseAcknowledgedRecord(int disks) {
    if (reformatsEmptyDisks && lacksQuorum(disks)) {
      return true;
    }
    for (Topic topic : topics) {
      for (int replicas : topic.partitions()) {
        for (int lagging = replicas; ; lagging = lagging - 1 & replicas) {
          int inSync = replicas & ~lagging;
          boolean isAcknowledged = Integer.bitCount(inSync) >= topic.minIsr();
          if (isAcknowledged && (inSync & ~disks) == 0) {
            return true;
          }
          if (lagging == 0) {
            break;
          }
        }
      }
    }
    return false;
  }
}
