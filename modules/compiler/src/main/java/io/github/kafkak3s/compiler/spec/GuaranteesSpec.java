package io.github.kafkak3s.compiler.spec;

/**
 * The {@code guarantees} section, which declares how many simultaneous failures the cluster must
 * survive. Only the linter uses it.
 */
public final class GuaranteesSpec extends SpecSection<GuaranteesSpec> {
  static final SectionType<GuaranteesSpec> SECTION_TYPE =
      new SectionType<>("failure tolerance requirements", GuaranteesSpec::new);

  public static final Field<GuaranteesSpec, ToleratedFailures> WRITES = SECTION_TYPE.optional(
      "writes",
      ToleratedFailures.SECTION_TYPE,
      "none",
      "How many failures the cluster must tolerate while still accepting writes with acks=all,"
          + " including writes to Kafka's internal topics.");
  public static final Field<GuaranteesSpec, ToleratedFailures> READS = SECTION_TYPE.optional(
      "reads",
      ToleratedFailures.SECTION_TYPE,
      "none",
      "How many failures the cluster must tolerate while keeping every partition readable.");
  public static final Field<GuaranteesSpec, ToleratedFailures> DURABILITY = SECTION_TYPE.optional(
      "durability",
      ToleratedFailures.SECTION_TYPE,
      "none",
      "How many failures the cluster must tolerate without losing acknowledged records, even if"
          + " the failed nodes' disks are lost.");
  public static final Field<GuaranteesSpec, ToleratedFailures> CONTROL = SECTION_TYPE.optional(
      "control",
      ToleratedFailures.SECTION_TYPE,
      "none",
      "How many failures the controller quorum must tolerate while keeping a majority, so that"
          + " leaders can be elected and topics created.");

  private GuaranteesSpec(ParsedEntries values) {
    super(values);
  }

  /** The number of simultaneous failures to tolerate. */
  public static final class ToleratedFailures extends SpecSection<ToleratedFailures> {
    static final SectionType<ToleratedFailures> SECTION_TYPE =
        new SectionType<>("failure counts", ToleratedFailures::new);

    public static final Field<ToleratedFailures, Integer> NODES = SECTION_TYPE.optional(
        "nodeFailures",
        ValueTypes.integer(0, 100),
        "none",
        "The number of Kubernetes nodes that may fail at once, with all their pods.");
    public static final Field<ToleratedFailures, Integer> ZONES = SECTION_TYPE.optional(
        "zoneFailures",
        ValueTypes.integer(0, 100),
        "none",
        "The number of zones that may fail at once, with all their Kubernetes nodes.");

    private ToleratedFailures(ParsedEntries values) {
      super(values);
    }
  }
}
