package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kubernetes.Quantity;

/** The {@code rebalance} section, which throttles the copying of replicas between brokers. */
public final class RebalanceSpec extends SpecSection<RebalanceSpec> {
  static final SectionType<RebalanceSpec> SECTION_TYPE =
      new SectionType<>("how replicas are moved", RebalanceSpec::new);

  public static final Field<RebalanceSpec, Quantity> THROTTLE = SECTION_TYPE.optional(
      "throttle",
      FieldTypes.QUANTITY,
      "50Mi",
      "The maximum rate, in bytes per second, at which each broker receives data for new"
          + " replicas. It must be higher than the rate at which clients write to the partitions"
          + " being moved, or the move never finishes.");

  private RebalanceSpec(ParsedEntries values) {
    super(values);
  }
}
