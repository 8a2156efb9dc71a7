package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kubernetes.Quantity;

/** {@code rebalance}: how replicas are copied between brokers. */
public final class RebalanceSpec extends Fields<RebalanceSpec> {
  static final RecordType<RebalanceSpec> SHAPE =
      new RecordType<>("how replicas are moved", RebalanceSpec::new);

  public static final Field<RebalanceSpec, Quantity> THROTTLE = SHAPE.optional(
      "throttle",
      FieldTypes.QUANTITY,
      "50Mi",
      "The bytes per second that each broker may receive for new replicas. It must be higher than"
          + " the rate at which clients write to the moving partitions, or the move never ends.");

  private RebalanceSpec(Values values) {
    super(values);
  }
}
