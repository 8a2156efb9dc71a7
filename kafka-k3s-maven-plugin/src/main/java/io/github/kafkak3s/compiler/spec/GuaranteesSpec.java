package io.github.kafkak3s.compiler.spec;

/**
 * The {@code guarantees} section, which declares how many simultaneous failures the cluster must
 * survive. Only the linter uses it.
 */
public final class GuaranteesSpec extends Fields<GuaranteesSpec> {
  static final RecordType<GuaranteesSpec> SHAPE =
      new RecordType<>("failure tolerance requirements", GuaranteesSpec::new);

  public static final Field<GuaranteesSpec, Failures> WRITES = SHAPE.optional(
      "writes",
      Failures.SHAPE,
      "none",
      "How many failures the cluster must tolerate while still accepting writes with acks=all,"
          + " including writes to Kafka's internal topics.");
  public static final Field<GuaranteesSpec, Failures> READS = SHAPE.optional(
      "reads",
      Failures.SHAPE,
      "none",
      "How many failures the cluster must tolerate while keeping every partition readable.");
  public static final Field<GuaranteesSpec, Failures> DURABILITY = SHAPE.optional(
      "durability",
      Failures.SHAPE,
      "none",
      "How many failures the cluster must tolerate without losing acknowledged records, even if"
          + " the failed nodes' disks are lost.");
  public static final Field<GuaranteesSpec, Failures> CONTROL = SHAPE.optional(
      "control",
      Failures.SHAPE,
      "none",
      "How many failures the controller quorum must tolerate while keeping a majority, so that"
          + " leaders can be elected and topics created.");

  private GuaranteesSpec(Values values) {
    super(values);
  }

  /** The number of simultaneous failures to tolerate. */
  public static final class Failures extends Fields<Failures> {
    static final RecordType<Failures> SHAPE = new RecordType<>("failure counts", Failures::new);

    public static final Field<Failures, Integer> NODES = SHAPE.optional(
        "nodeFailures",
        Types.integer(0, 100),
        "none",
        "The number of Kubernetes nodes that may fail at once, with all their pods.");
    public static final Field<Failures, Integer> ZONES = SHAPE.optional(
        "zoneFailures",
        Types.integer(0, 100),
        "none",
        "The number of zones that may fail at once, with all their Kubernetes nodes.");

    private Failures(Values values) {
      super(values);
    }
  }
}
