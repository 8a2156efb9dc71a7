package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.DiskErrors;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/** The problems of Kafka nodes that are near a limit. */
final class CapacityMessages {
  private static final String CLOSE_CLIENTS =
      "restart that application to release its connections, and make it reuse or close its Kafka clients";
  private static final String SHARED_ADDRESS =
      "clients behind Traefik, a load balancer or a node port share an address. To allow more connections, see docs/faulty-clients.md";

  private static final String SHARED_DISK =
      "a local-path volume shares the disk of its Kubernetes node, and K3s evicts pods at 95 %";

  private static final String FEWER_REQUESTS =
      "set max.in.flight.requests.per.connection=1 in Java producers, so that they send fewer, larger batches. This weakens no guarantee, but can lower the throughput of a single fast or distant producer";
  private static final String SYNC_FEWER_TOPICS =
      "if that is not enough, use faster disks or CPUs, or sync only some topics. The others then lose their last 30 seconds in a power cut (docs/sizing.md, \"Syncing\")";

  private CapacityMessages() {}

  static Problem heapAlmostFull(StatusContext context) {
    return Problem.warning("Kafka's heap is almost full")
        .withEffect("may slow down and run out of memory")
        .withHelp(
            "if the connections or producer ids keep growing, stop the application that creates them",
            new Advice(context)
                .edit(
                    "otherwise, raise the node pool's memory request and limit, and any explicit heap size,",
                    "otherwise, raise the heap size and the memory limit"))
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem manyProducerIds() {
    return Problem.warning("Kafka holds unusually many producer ids")
        .withEffect("may run out of memory")
        .withHelp(
            "find the application that keeps creating producers for that topic, and make it reuse one producer",
            "restarting Kafka does not help, because the ids are also on its disk");
  }

  static Problem producersExpireEarly(String topic) {
    return Problem.warning(
            "To protect its heap, Kafka forgets the idle producers of topic " + topic + " early")
        .withEffect("can duplicate or lose a record that such a producer retries")
        .withHelp(
            "find the application that keeps creating producers for that topic, and make it reuse one producer",
            "if the topic needs this many producers, raise the node pool's memory");
  }

  static Problem hungDisk(String node) {
    return Problem.error("Kafka's disk on node " + node + " does not respond")
        .withEffect("cannot store records")
        .withHelp(
            "keep the PVC, because the records are probably intact. Kafka recovers by itself when the disk responds again",
            DiskErrors.inspectStorage(node));
  }

  static Problem hungDiskWithoutFailover(String node) {
    return hungDisk(node)
        .withMoreHelp(
            "the broker hands over its partitions only if it can reach the other brokers on their port kafka-k3s-usage. Check that no NetworkPolicy blocks that port");
  }

  static Problem slowDisk(String node) {
    return Problem.warning("Kafka's disk on node " + node + " is very slow")
        .withEffect("may delay writes")
        .withHelp("on node " + node
            + ", look for disk errors with dmesg, and for other programs that use the disk");
  }

  static Problem oneDiskLimitsWrites(String node) {
    return Problem.warning("Kafka's disk on node " + node + " slows down all writes")
        .withEffect("will delay every write to its partitions, also as a follower")
        .withHelp("on node " + node
            + ", look for disk errors with dmesg, and for other programs that use the disk");
  }

  static Problem disksLimitWrites() {
    return Problem.warning("The disks limit the rate of writes")
        .withEffect("will delay writes, because each batch waits for a sync")
        .withHelp(
            FEWER_REQUESTS, "if the batches are full, also raise batch.size", SYNC_FEWER_TOPICS);
  }

  /** Is only a notice, because the brokers' figures stay the same if the producers wait less. */
  static Problem frequentSyncs() {
    return Problem.info("Syncing many small batches slows down writes")
        .withEffect("must sync each batch of each partition separately")
        .withHelp(
            FEWER_REQUESTS,
            "measure the result in the producers, because this notice can remain",
            SYNC_FEWER_TOPICS);
  }

  static Problem diskAlmostFull() {
    return Problem.warning("Kafka's disk is almost full")
        .withEffect("will stop when no space is left")
        .withHelp(
            "free space or lower the retention of the largest topic now (docs/full-disks.md)",
            "a lower retention deletes the oldest records, in whole segments",
            SHARED_DISK)
        .withRule("KK6002");
  }

  /** Returns the warning for a disk whose largest topic a lower retention cannot shrink. */
  static Problem diskAlmostFullOfKeptRecords(String obstacle) {
    return diskAlmostFull().withHelp(obstacle, SHARED_DISK);
  }

  /**
   * Returns the warning for a disk that would be almost full even without the broker's replicas.
   */
  static Problem diskAlmostFullOfOtherFiles() {
    return diskAlmostFull()
        .withHelp(
            "free space outside Kafka's log directory, or enlarge the disk (docs/full-disks.md)",
            "a lower retention would not free enough, because the broker's topics use little of the disk",
            SHARED_DISK);
  }

  static Problem nearConnectionLimit(String property) {
    return Problem.warning("Kafka's connections are at or near the limit " + property)
        .withEffect("will accept no new connections at the limit")
        .withHelp(
            "find the application that holds the most connections", CLOSE_CLIENTS, SHARED_ADDRESS);
  }

  static Problem nearAddressLimit(String client) {
    return Problem.warning(
            "The connections from " + client + " are at or near the limit for one address")
        .withEffect("will refuse its new connections at the limit")
        .withHelp(CLOSE_CLIENTS, SHARED_ADDRESS);
  }

  static Problem refusedConnections(String client) {
    return Problem.warning("Kafka refuses connections from " + client
            + ", which has reached the limit for one address")
        .withEffect("refused its new connections")
        .withHelp(CLOSE_CLIENTS, SHARED_ADDRESS);
  }
}
