package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.compiler.spec.SpecSection.ParsedEntries;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.diagnostics.TopicRules;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An entry of {@code spec.topics}. */
public final class TopicSpec extends SpecSection<TopicSpec> {
  /**
   * A topic name, validated with Kafka's rules ({@code org.apache.kafka.common.internals.Topic}).
   */
  static final ValueType<String> NAME = new TopicNameType();

  static final SectionType<TopicSpec> SECTION_TYPE = new SectionType<>("a topic", TopicSpec::new);

  public static final Field<TopicSpec, Integer> PARTITIONS = SECTION_TYPE.optional(
      "partitions",
      ValueTypes.integer(1, 10_000),
      "`num.partitions` when the topic is created",
      "The number of partitions; a new value can be at most 9,900. Increasing it adds partitions to an existing topic."
          + " Decreasing it is an error, because Kafka cannot remove partitions.");
  public static final Field<TopicSpec, Integer> REPLICATION_FACTOR = SECTION_TYPE.optional(
      "replicationFactor",
      ValueTypes.integer(1, 1000),
      "`default.replication.factor`, which never removes replicas",
      "The replication factor. Changing it adds or removes replicas of an existing topic.");
  public static final Field<TopicSpec, Map<String, Option>> CONFIG = SECTION_TYPE.optional(
      "config",
      FieldTypes.CONFIG_PROPERTIES,
      Map.of(),
      "none",
      "Topic config properties, validated against the Kafka version. All other properties"
          + " use the cluster's defaults, so overrides set by hand are removed, unless that would"
          + " delete records.");
  public static final Field<TopicSpec, String> EXEMPT_FROM_GUARANTEES = SECTION_TYPE.optional(
      "exemptFromGuarantees",
      ValueTypes.text("non-empty text", "\\s*\\S[\\s\\S]*"),
      "the topic is covered",
      "The reason why this topic may be unavailable or lose records, for example because it is a"
          + " cache. `guarantees` and the failure proof then cover only the other topics.");

  public static final Field<TopicSpec, State> STATE = SECTION_TYPE.optional(
      "state",
      ValueTypes.choice(State.values()),
      "the topic exists",
      "Set to `absent` to delete the topic and its records. Removing a topic from"
          + " kafka.yaml does not delete it.");

  private TopicSpec(ParsedEntries values) {
    super(values);
  }

  /** The optional {@code state} of a topic. Without it, the topic is created. */
  public enum State {
    /** The topic and its records are deleted. */
    ABSENT
  }

  private record TopicNameType() implements ValueType.Scalar<String> {
    private static final String SYNTAX = "[a-zA-Z0-9._-]{1,249}";
    /** Kafka's internal topics, which are configured through broker properties. */
    private static final Set<String> INTERNAL_TOPICS = Set.of(
        "__consumer_offsets", "__transaction_state", "__share_group_state", "__cluster_metadata");

    private static final String TYPE_NAME = "a topic name";
    private static final String DEFINITION = "up to 249 ASCII letters, digits, '.', '_' and '-'";

    @Override
    public Optional<String> parse(YamlScalar scalar, Findings findings) {
      String name = scalar.text();
      if (INTERNAL_TOPICS.contains(name)) {
        findings.add(
            TopicRules.INVALID_NAME,
            scalar.location(),
            "%s is an internal topic, which Kafka creates itself".formatted(name),
            "remove this topic from kafka.yaml. To change its replication factor or partition "
                + "count, set Kafka's properties under spec.config");
        return Optional.empty();
      }
      if (!name.matches(SYNTAX) || name.equals(".") || name.equals("..")) {
        return ValueTypes.reportInvalid(
            scalar, description(), suggestValidName(name), TopicRules.INVALID_NAME, findings);
      }
      return Optional.of(name);
    }

    /**
     * Returns help for an invalid topic name. The help explains that wildcards are not allowed, or
     * suggests a name with hyphens in place of invalid separators. Otherwise, it lists the allowed
     * characters.
     */
    private static String suggestValidName(String name) {
      if (name.matches("[a-zA-Z0-9._-]{0,249}\\*")) {
        return "write the full name of each topic. Wildcards work only in a user's permissions, as in reads: [%s]"
            .formatted(name.length() == 1 ? "\"*\"" : name);
      }
      String proposal =
          name.strip().replaceAll("(?<=[a-zA-Z0-9])[\\s/\\\\:,;|]+(?=[a-zA-Z0-9])", "-");
      boolean isUsable = proposal.matches(SYNTAX) && proposal.matches(".*[a-zA-Z0-9].*");
      return isUsable
          ? "use a valid name, such as " + Texts.quote(proposal)
          : "use " + DEFINITION + ", with at least one letter or digit";
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of("type", "string", "pattern", "^" + SYNTAX + "$");
    }

    @Override
    public String description() {
      return TYPE_NAME;
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return ValueType.registerNamedType(TYPE_NAME, DEFINITION, types);
    }
  }
}
