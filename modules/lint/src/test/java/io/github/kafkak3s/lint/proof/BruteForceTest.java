package io.github.kafkak3s.lint.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.EnumMap;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/**
 * Compares the failure model with a brute-force search over all failure sets, all replica
 * placements that Kafka's placer produces, and all permitted pod placements.
 */
@Tag("slow")
class BruteForceTest {
  private static final int MAX_HOSTS = 4;

  @Property(tries = 200)
  void modelMatchesBruteForce(@ForAll long seed) {
    RandomCluster cluster = new RandomCluster(seed, true);
    assertEquals(
        cluster.computeByBruteForce(),
        failureSizes(cluster.computeWithFailureModel()),
        cluster::toString);
  }

  /** If the hosts are unknown, every computed result must hold for any number of hosts. */
  @Property(tries = 80)
  void resultHoldsForAnyHostCountWhenHostsAreUnknown(@ForAll long seed) {
    RandomCluster cluster = new RandomCluster(seed, false);
    Map<Capability, Map<FailureType, Integer>> said =
        failureSizes(cluster.computeWithFailureModel());
    for (int hosts = 1; hosts <= MAX_HOSTS; hosts++) {
      Map<Capability, Map<FailureType, Integer>> tried = cluster.computeByBruteForceOnHosts(hosts);
      for (Capability promise : Capability.values()) {
        tried
            .get(promise)
            .forEach((failure, size) -> assertTrue(
                said.get(promise).getOrDefault(failure, size).equals(size),
                () -> promise + " " + failure + " " + size + " " + said + "\n" + cluster));
      }
    }
  }

  private static Map<Capability, Map<FailureType, Integer>> failureSizes(
      Map<Capability, Map<FailureType, MinimalFailure>> breaks) {
    Map<Capability, Map<FailureType, Integer>> sizes = new EnumMap<>(Capability.class);
    breaks.forEach((promise, found) -> {
      Map<FailureType, Integer> each = new EnumMap<>(FailureType.class);
      found.forEach((failure, smallest) -> each.put(failure, smallest.size()));
      sizes.put(promise, each);
    });
    return sizes;
  }
}
