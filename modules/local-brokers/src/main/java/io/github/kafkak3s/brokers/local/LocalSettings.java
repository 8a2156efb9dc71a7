package io.github.kafkak3s.brokers.local;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Settings for running brokers locally.
 *
 * @param directory the directory for each pod's configuration, disks and logs; files from an
 *     earlier run are deleted if the directory has this plugin's marker file
 * @param addressing whether Kafka nodes get separate addresses or separate ports
 * @param heap a heap size for every pod, such as {@code 256m}; empty for the local default
 * @param singleNode whether to run a single Kafka node with replication factors capped at 1
 * @param ports fixed client ports for {@link Addressing#OWN_PORTS}; empty to use any free ports
 */
public record LocalSettings(
    Path directory,
    Addressing addressing,
    Optional<String> heap,
    boolean singleNode,
    Optional<FixedPorts> ports,
    Purpose purpose,
    SavedState saved) {

  /** Creates settings for a simulation that leaves nothing behind. */
  public LocalSettings(
      Path directory,
      Addressing addressing,
      Optional<String> heap,
      boolean singleNode,
      Optional<FixedPorts> ports) {
    this(
        directory, addressing, heap, singleNode, ports, Purpose.SIMULATION, SavedState.temporary());
  }
  /** Creates settings that use any free ports. */
  public LocalSettings(
      Path directory, Addressing addressing, Optional<String> heap, boolean singleNode) {
    this(directory, addressing, heap, singleNode, Optional.empty());
  }

  /**
   * A range of consecutive ports, assigned by client listener and then by broker.
   *
   * @param host the host name or IPv4 address that clients use to reach this machine
   * @param first the first port of the range
   */
  public record FixedPorts(String host, int first) {}

  /** Whether a cluster tests its own manifests, or serves an application. */
  public enum Purpose {
    /** Pods start as in Kubernetes, with a separate format step and the readiness agent. */
    SIMULATION,
    /** Pods start as fast as possible, each in a single JVM that can also run the provisioner. */
    DEVELOPMENT,
    /** As {@link #DEVELOPMENT}, but denials are only logged, and missing topics are created. */
    PERMISSIVE_DEVELOPMENT
  }

  boolean isForDevelopment() {
    return purpose != Purpose.SIMULATION;
  }

  /** How Kafka nodes are addressed when they share one machine. */
  public enum Addressing {
    /**
     * Each pod gets its own loopback address and keeps the bundle's ports. The bundle's host names
     * resolve through a hosts file that only the child processes read. Linux only.
     */
    OWN_ADDRESSES,
    /**
     * Pods advertise free ports on 127.0.0.1, for clients that cannot resolve the bundle's names.
     */
    OWN_PORTS
  }

  /** Returns the name of the Maven parameter that sets the heap size, for use in messages. */
  String heapParameter() {
    return usesPerPodAddresses() ? "kafka-k3s.rehearse.heap" : "kafka-k3s.local.heap";
  }

  /** Returns the advice to show when the pods need more memory than is available. */
  String memoryHelp() {
    return "Close other programs, "
        + (!usesPerPodAddresses() && !singleNode
            ? "run a single node (kafka-k3s.local.nodes=1), "
            : "")
        + "or give each pod a smaller heap (" + heapParameter()
        + "). A broker needs about 256 MiB of heap, half of it for the log cleaner.";
  }

  /**
   * Returns whether each pod has its own loopback address. Rehearsals use this mode. Users' own
   * tests cannot, because their JVM cannot resolve the pods' host names.
   */
  boolean usesPerPodAddresses() {
    return addressing == Addressing.OWN_ADDRESSES;
  }
}
