package io.github.kafkak3s.compiler.spec;

/**
 * The {@code guarantees} section, which declares how many simultaneous failures the cluster must
 * survive. It changes no manifest.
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
  public static final Field<GuaranteesSpec, Durability> DURABILITY = SECTION_TYPE.optional(
      "durability",
      Durability.SECTION_TYPE,
      "none",
      "How many failures the cluster must tolerate without losing acknowledged records, even if"
          + " the failed nodes' disks are lost. It needs a higher `min.insync.replicas` than this number.");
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

    public static final Field<ToleratedFailures, Integer> NODES = nodeFailures(SECTION_TYPE);
    public static final Field<ToleratedFailures, Integer> ZONES = zoneFailures(SECTION_TYPE);

    private ToleratedFailures(ParsedEntries values) {
      super(values);
    }
  }

  /** The failures that must lose no acknowledged record. */
  public static final class Durability extends SpecSection<Durability> {
    static final SectionType<Durability> SECTION_TYPE =
        new SectionType<>("failures that lose no records", Durability::new);

    public static final Field<Durability, Integer> NODES = nodeFailures(SECTION_TYPE);
    public static final Field<Durability, Integer> ZONES = zoneFailures(SECTION_TYPE);
    public static final Field<Durability, Boolean> POWER_CUT = SECTION_TYPE.optional(
        "powerCut",
        ValueTypes.bool(),
        false,
        "false",
        "Whether a power cut of all Kubernetes nodes must lose no acknowledged record.");

    private Durability(ParsedEntries values) {
      super(values);
    }
  }

  private static <S extends SpecSection<S>> Field<S, Integer> nodeFailures(SectionType<S> section) {
    return section.optional(
        "nodeFailures",
        ValueTypes.integer(0, 100),
        "none",
        "The number of Kubernetes nodes that may fail at once, with all their pods.");
  }

  private static <S extends SpecSection<S>> Field<S, Integer> zoneFailures(SectionType<S> section) {
    return section.optional(
        "zoneFailures",
        ValueTypes.integer(0, 100),
        "none",
        "The number of zones that may fail at once, with all their Kubernetes nodes.");
  }
}
