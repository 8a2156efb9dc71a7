package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;
import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;

import io.github.kafkak3s.core.diagnostics.Findings;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The {@code restore} section, which requests a one-time restore from the backup repository. */
public final class RestoreSpec extends SpecSection<RestoreSpec> {
  static final SectionType<RestoreSpec> SECTION_TYPE =
      new SectionType<>("a restore", RestoreSpec::new);

  public static final Field<RestoreSpec, Instant> BEFORE = SECTION_TYPE.required(
      "before",
      TimeTypes.TIMESTAMP,
      "The newest backups taken before this time are restored. Choose a time before the data was"
          + " lost.");
  public static final Field<RestoreSpec, Map<String, Located<Target>>> TOPICS =
      SECTION_TYPE.optional(
          "topics",
          ValueTypes.mapOf(TopicSpec.NAME, Target.SECTION_TYPE),
          Map.of(),
          "all topics in the backup",
          "The topics to restore, keyed by their names in the backup, such as `[orders]` or"
              + " `{orders: {as: orders.copy}}`.");
  public static final Field<RestoreSpec, String> FROM = SECTION_TYPE.optional(
      "from",
      ValueTypes.text(
          "namespace/name or namespace/name/environment", "[-a-z0-9]+/[-a-z0-9]+(?:/[-a-z0-9]+)?"),
      "this cluster",
      "The cluster that wrote the backups.");
  public static final Field<RestoreSpec, Set<RestoreWaiver>> ALLOW_PARTIAL = SECTION_TYPE.optional(
      "allowPartial",
      RestoreWaiver.SET_TYPE,
      Set.of(),
      "false",
      "The losses to accept. `missingPartitions` restores a topic without the partitions or ranges"
          + " that have no intact backup. `outdatedBackups` uses backups that are much older than"
          + " `before`. `expiredRecords` lets retention delete old records at once. `true` accepts"
          + " all three.");

  private RestoreSpec(ParsedEntries values) {
    super(values);
  }

  /**
   * Returns a map from the name of each listed topic in the backup to its name after the restore.
   */
  public SortedMap<String, String> restoredNamesByTopic() {
    SortedMap<String, String> names = new TreeMap<>();
    value(TOPICS)
        .forEach((name, target) ->
            names.put(name, target.value().optionalValue(Target.AS).orElse(name)));
    return names;
  }

  @Override
  void checkFieldConflicts(Findings findings) {
    if (find(TOPICS).isPresent() && value(TOPICS).isEmpty()) {
      findings.add(
          MISSING_FIELD,
          get(TOPICS).location(),
          "restore.topics is empty",
          "list the topics to restore, or remove the field restore.topics to restore all topics");
    }
    Set<String> taken = new HashSet<>();
    restoredNamesByTopic().forEach((name, newName) -> {
      if (!taken.add(newName)) {
        findings.add(
            INVALID_NAME,
            value(TOPICS).get(name).location(),
            "two topics would be restored under the same name \"%s\"".formatted(newName),
            "set the \"as\" field in restore.topics so that each topic gets a different name");
      }
    });
  }

  /** An entry of {@code restore.topics}. */
  public static final class Target extends SpecSection<Target> {
    private static final SectionType<Target> SECTION_TYPE =
        new SectionType<>("a topic to restore", Target::new);

    public static final Field<Target, String> AS = SECTION_TYPE.optional(
        "as",
        TopicSpec.NAME,
        "the same name",
        "The name of the restored topic. Consumer group offsets are not restored if the topic is"
            + " renamed.");

    private Target(ParsedEntries values) {
      super(values);
    }
  }
}
