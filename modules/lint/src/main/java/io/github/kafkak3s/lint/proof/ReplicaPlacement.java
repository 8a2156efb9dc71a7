package io.github.kafkak3s.lint.proof;

/**
 * Models which brokers may hold the replicas of one partition under Kafka's StripedReplicaPlacer.
 * In each round, the placer picks one broker from every rack that has brokers left. The order of
 * racks and of brokers is arbitrary, and brokers without a rack form one rack.
 *
 * <p>Every such placement can occur if there are more partitions than brokers, or if brokers are
 * down when a topic is created.
 */
final class ReplicaPlacement {
  private final int[] most;
  private final int lastRound;
  private final int last;

  /**
   * Creates the placement model for a topic.
   *
   * @param brokers the number of brokers in each rack
   * @param replicas the replication factor, at most the number of brokers
   */
  ReplicaPlacement(int[] brokers, int replicas) {
    int rounds = 0;
    int placed = 0;
    int next = countRacksWithBrokersLeft(brokers, 0);
    while (placed + next < replicas) {
      placed += next;
      rounds++;
      next = countRacksWithBrokersLeft(brokers, rounds);
    }
    this.lastRound = rounds + 1;
    this.last = replicas - placed;
    this.most = new int[brokers.length];
    for (int rack = 0; rack < brokers.length; rack++) {
      most[rack] = Math.min(brokers[rack], lastRound);
    }
  }

  /** Returns the number of racks that have brokers left after the given number of rounds. */
  private static int countRacksWithBrokersLeft(int[] brokers, int rounds) {
    int left = 0;
    for (int size : brokers) {
      left += size > rounds ? 1 : 0;
    }
    return left;
  }

  /**
   * Returns whether one partition may have at least the given number of replicas in each rack.
   *
   * @param replicasPerRack the number of replicas per rack
   */
  boolean allowsReplicasPerRack(int[] replicasPerRack) {
    int ofLastRound = 0;
    for (int rack = 0; rack < replicasPerRack.length; rack++) {
      if (replicasPerRack[rack] > most[rack]) {
        return false;
      }
      ofLastRound += replicasPerRack[rack] == lastRound ? 1 : 0;
    }
    return ofLastRound <= last;
  }
}
