package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The topics, users and permissions that only tests need. They are added to local brokers, and
 * never to a committed bundle.
 *
 * @param name the name of the file in source locations
 * @param spec the file's {@code spec}, which is empty if the file does not exist
 * @param cluster the cluster that the file adds to
 */
public record TestFile(String name, YamlMap spec, KafkaFile cluster) {
  /** The default file, in the directory of kafka.yaml. */
  public static final String DEFAULT_NAME = "kafka-test.yaml";

  private static final String TOPICS = KafkaSpec.TOPICS.name();
  private static final String USERS = KafkaSpec.USERS.name();
  private static final List<String> PERMISSION_LISTS = List.of(
      UserSpec.READS.name(),
      UserSpec.WRITES.name(),
      UserSpec.GROUPS.name(),
      UserSpec.TRANSACTIONS.name(),
      UserSpec.ACLS.name());

  /**
   * Parses the text of a file, which may be empty. Reports errors and returns empty if it is
   * invalid.
   */
  public static Optional<TestFile> parse(
      String name, String text, KafkaFile cluster, Findings findings) {
    int before = findings.errorCount();
    List<YamlNode> documents = YamlReader.readAll(name, text, YamlLimits.KAFKA_YAML, findings);
    YamlMap spec = cluster.tree().emptyMap();
    if (!documents.isEmpty()) {
      YamlNode root =
          YamlReader.requireSingleDocument(name, documents, findings).orElse(spec);
      checkFields(root, List.of("spec"), findings);
      root.entriesAt().stream()
          .filter(entry -> entry.name().equals("spec"))
          .forEach(entry -> checkFields(entry.value(), List.of(TOPICS, USERS), findings));
      if (root.at("spec") instanceof YamlMap written) {
        SplitValues.reportAll(written, text, findings);
        spec = (YamlMap) KafkaSpec.SECTION_TYPE.expandNameLists(written);
      }
    }
    TestFile file = new TestFile(name, spec, cluster);
    file.validate(findings);
    return findings.errorCount() > before ? Optional.empty() : Optional.of(file);
  }

  private static void checkFields(YamlNode node, List<String> allowed, Findings findings) {
    if (!(node instanceof YamlMap) && !isNull(node)) {
      ValueTypes.reportWrongType(node, "a map", findings);
    }
    for (YamlMap.Entry entry : node.entriesAt()) {
      if (!allowed.contains(entry.name())) {
        findings.add(
            InputRules.UNKNOWN_FIELD,
            entry.keyLocation(),
            "the file for tests cannot set " + SectionType.dottedPathOf(entry.key()),
            "use only %s here".formatted(Texts.joinWithAnd(allowed)));
      }
    }
  }

  private void validate(Findings findings) {
    for (Field<KafkaSpec, ?> field : List.of(KafkaSpec.TOPICS, KafkaSpec.USERS)) {
      spec.get(field.name())
          .filter(value -> !isNull(value))
          .ifPresent(value -> field.type().read(value, findings));
    }
    for (YamlMap.Entry topic : spec.entriesAt(TOPICS)) {
      Located<TopicSpec> declared = cluster.spec().value(KafkaSpec.TOPICS).get(topic.name());
      if (declared != null) {
        findings.add(
            TeamRules.DECLARED_TWICE,
            topic.keyLocation(),
            "the topic \"%s\" is also declared at %s".formatted(topic.name(), declared.location()),
            "remove the topic from this file, so that tests use its production settings");
      }
    }
    for (YamlMap.Entry user : spec.entriesAt(USERS)) {
      if (cluster.spec().value(KafkaSpec.USERS).containsKey(user.name())) {
        checkFields(user.value(), PERMISSION_LISTS, findings);
      }
    }
  }

  private static boolean isNull(YamlNode node) {
    return node instanceof YamlScalar scalar && scalar.isNull();
  }

  /** Returns a user of kafka.yaml or a team file, without the additions for tests. */
  public Optional<UserSpec> findProductionUser(String user) {
    return Optional.ofNullable(cluster.spec().value(KafkaSpec.USERS).get(user)).map(Located::value);
  }

  /**
   * Returns a copy that declares only the tests' own users, so that applications get exactly the
   * topics and permissions of production.
   */
  public TestFile withOnlyTestUsers() {
    YamlMap remaining = spec.without(TOPICS);
    if (spec.at(USERS) instanceof YamlMap users) {
      Map<String, YamlMap.Entry> own = new LinkedHashMap<>(users.byName());
      own.keySet().removeIf(user -> findProductionUser(user).isPresent());
      remaining = remaining.withEntry(spec.byName().get(USERS).key(), users.withEntries(own));
    }
    return new TestFile(name, remaining, cluster);
  }

  public boolean isEmpty() {
    return spec.entriesAt(TOPICS).isEmpty() && spec.entriesAt(USERS).isEmpty();
  }

  /**
   * Returns the cluster with the additions. It has no team files, whose limits protect only
   * production.
   */
  Optional<KafkaFile> extendCluster(Findings findings) {
    YamlMap.Entry declared = cluster.tree().byName().get("spec");
    YamlNode merged = merge(KafkaSpec.SECTION_TYPE.expandNameLists(declared.value()), additions());
    YamlMap tree = cluster.tree().withEntry(declared.key(), merged);
    return KafkaSpec.SECTION_TYPE
        .read(merged, findings)
        .map(extended -> new KafkaFile(
            cluster.environment(),
            cluster.metadata(),
            extended,
            tree,
            List.of(),
            cluster.environmentNames()));
  }

  private YamlMap additions() {
    // In an environment without authentication, tests already have full access.
    if (cluster.spec().value(KafkaSpec.AUTHENTICATION) == Authentication.NONE
        || !(spec.at(USERS) instanceof YamlMap users)) {
      return spec.without(USERS);
    }
    YamlMap extended = users;
    for (YamlMap.Entry user : users.entries()) {
      extended = extended.withEntry(user.key(), keepDefaultGroup(user));
    }
    return spec.withEntry(spec.byName().get(USERS).key(), extended);
  }

  /** A list of groups would replace the default, which is the group with the user's name. */
  private YamlNode keepDefaultGroup(YamlMap.Entry user) {
    Located<UserSpec> declared = cluster.spec().value(KafkaSpec.USERS).get(user.name());
    if (declared == null
        || !declared.value().hasDefaultGroup()
        || !(user.value() instanceof YamlMap fields)) {
      return user.value();
    }
    YamlList ownGroup = fields.emptyList().withItems(List.of(user.key()));
    String groups = UserSpec.GROUPS.name();
    return fields.at(groups) instanceof YamlList listed
        ? fields.withEntry(fields.byName().get(groups).key(), merge(ownGroup, listed))
        : fields;
  }

  /** Merges maps and concatenates lists, so that nothing is removed from the base. */
  private static YamlNode merge(YamlNode base, YamlNode added) {
    if (base instanceof YamlList list) {
      return list.withItems(
          Stream.concat(list.items().stream(), added.itemsAt().stream()).toList());
    }
    if (!(base instanceof YamlMap map)) {
      return added;
    }
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(map.byName());
    for (YamlMap.Entry entry : added.entriesAt()) {
      entries.merge(
          entry.name(),
          entry,
          (first, second) -> new YamlMap.Entry(first.key(), merge(first.value(), second.value())));
    }
    return map.withEntries(entries);
  }

  /**
   * Returns whether tests may connect as a user of kafka.yaml, because this file extends that user
   * or declares no other user.
   */
  public boolean mayShareUser(String user) {
    return spec.at(USERS, user) != null
        || spec.entriesAt(USERS).stream()
            .allMatch(entry -> findProductionUser(entry.name()).isPresent());
  }
}
