package io.github.kafkak3s.faults.schedule;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The ways in which a cluster can differ from the production checklist. They can be combined. */
public enum Variant {
  /** The brokers acknowledge writes without syncing them. */
  NO_SYNC,
  /** The cluster has {@code automaticRecovery: false}. */
  MANUAL_RECOVERY,
  /** Each broker has two volumes (JBOD). */
  TWO_DISKS,
  /** Each node runs a controller pod and a broker pod. */
  DEDICATED,
  /** The workload also writes to a topic with two replicas. */
  TWO_REPLICAS,
  /** The brokers have the optimizing JIT compiler, without which TLS is too slow for a load. */
  DEFAULT_JIT,
  /** The brokers have the default resources, with half the memory. */
  DEFAULT_RESOURCES,
  /** The volumes share the kubelet's file system, and Kafka applies retention within seconds. */
  SHARED_DISK,
  /** The cluster has {@code agent: false}, and gets {@code bootstrap: false} once it has formed. */
  NO_AGENT,
  /**
   * The long periods are scaled, for the step {@code pass-year}. Any cluster can have this variant.
   */
  AGED;

  /** The variants that every seed chooses from. Most disk faults do not hit a shared disk. */
  static final List<Variant> RANDOM =
      List.of(NO_SYNC, MANUAL_RECOVERY, TWO_DISKS, DEDICATED, TWO_REPLICAS);

  public String keyword() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the variant with a keyword, or throws an IllegalArgumentException that lists them. */
  static Variant parse(String keyword) {
    return Stream.of(values())
        .filter(variant -> variant.keyword().equals(keyword))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("%s is not one of the variants %s"
            .formatted(keyword, Stream.of(values()).map(Variant::keyword).toList())));
  }
}
