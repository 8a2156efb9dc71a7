package io.github.kafkak3s.operations.denials;

import io.github.kafkak3s.compiler.TeamLimits;
import io.github.kafkak3s.compiler.cluster.StreamsAndConnectAcls;
import io.github.kafkak3s.compiler.spec.IncludeSpec;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.TeamFile;
import io.github.kafkak3s.compiler.spec.TestFile;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.kafka.ClientActivity;
import io.github.kafkak3s.core.yaml.CommentedYamlWriter;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Collects additions as one YAML fragment per file. An addition can be offered for kafka.yaml or a
 * team file, and for the file for tests.
 */
final class SuggestedEdits {

  private static final int MAX_LINE_LENGTH = 160;
  private static final String UNKNOWN_SETTINGS =
      "{}  # if the topic must be compacted, add config: {cleanup.policy: compact}";

  /** A key of a fragment, with either a value or nested keys. */
  private static final class Key {
    private final Map<String, Key> children = new LinkedHashMap<>();
    private final Set<Object> items = new LinkedHashSet<>();
    private String value = "{}";
  }

  private final KafkaFile file;
  private final TestFile tests;
  private final Key testFragment = new Key();
  private final Map<String, Key> fragments = new TreeMap<>();

  SuggestedEdits(TestFile tests) {
    this.file = tests.cluster();
    this.tests = tests;
  }

  /** Declares a topic in the file for tests. */
  void declareTestTopic(String topic, Optional<ClientActivity.TopicSettings> settings) {
    key(testFragment, List.of("spec:", "topics:", keyLine(topic))).value =
        settings.map(SuggestedEdits::topicValue).orElse("{}");
  }

  /** Adds an item to a list of a user in the file for tests. */
  void grantToTests(String user, String field, Object item) {
    Set<Object> items =
        key(testFragment, List.of("spec:", "users:", keyLine(user), keyLine(field))).items;
    tests
        .spec()
        .itemsAt("users", user, field)
        .forEach(each -> items.add(YamlTrees.toOrderedTree(each)));
    items.add(item);
  }

  private static String topicValue(ClientActivity.TopicSettings settings) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("partitions", settings.partitions());
    if (!settings.config().isEmpty()) {
      fields.put("config", settings.config());
    }
    return CommentedYamlWriter.toFlowStyle(fields);
  }

  /** Declares a topic next to its user, or in the file of the team whose prefix it has. */
  void declareTopic(
      Optional<String> user, String topic, Optional<ClientActivity.TopicSettings> settings) {
    declareTopic(user, topic, settings.map(SuggestedEdits::topicValue).orElse(UNKNOWN_SETTINGS));
  }

  private void declareTopic(Optional<String> user, String topic, String value) {
    String userFile = user.map(
            name -> file.tree().keyLocationOf("spec", "users", name).file())
        .orElse(file.tree().file());
    Optional<TeamFile> blocked =
        teamOf(userFile).filter(team -> !TeamLimits.mayDeclareTopic(file, team.include(), topic));
    Optional<TeamFile> owner = file.teamFiles().stream()
        .filter(team -> team.include().find(IncludeSpec.PREFIXES).isPresent())
        .filter(team -> TeamLimits.mayDeclareTopic(file, team.include(), topic))
        .findFirst();
    List<String> path = List.of("spec:", "topics:", keyLine(topic));
    if (fragments.values().stream().noneMatch(fragment -> contains(fragment, path))) {
      key(owner.map(TeamFile::name).orElse(userFile), path).value = value;
      if (owner.isEmpty()) {
        blocked.ifPresent(team -> allow(team, IncludeSpec.Allow.TOPICS.name(), topic));
      }
    }
  }

  /** Declares a topic of the file for tests in production, with its current settings. */
  void moveTestTopic(String user, String topic) {
    YamlNode settings = tests.spec().at("topics", topic);
    declareTopic(
        Optional.of(user),
        topic,
        settings.entriesAt().isEmpty()
            ? UNKNOWN_SETTINGS
            : CommentedYamlWriter.toFlowStyle(YamlTrees.toOrderedTree(settings)));
  }

  /**
   * Adds an item to a list of a user, and to the {@code allow} of the user's team if necessary.
   *
   * @param acl the ACL that the item grants
   */
  void grant(String user, String field, Object item, Acl acl) {
    allowForTeam(user, field, acl);
    Set<Object> items = userField(user, field).items;
    file.tree()
        .itemsAt("spec", "users", user, field)
        .forEach(each -> items.add(YamlTrees.toOrderedTree(each)));
    items.add(item);
  }

  /**
   * Sets the {@code streams} field of a user, and extends the {@code allow} of its team if
   * necessary.
   */
  void grantStreams(String user, String applicationId) {
    String field = UserSpec.STREAMS.name();
    StreamsAndConnectAcls.ofStreams(applicationId).forEach(acl -> allowForTeam(user, field, acl));
    userField(user, field).value = CommentedYamlWriter.toFlowStyle(applicationId);
  }

  private void allowForTeam(String user, String field, Acl acl) {
    String item = acl.resource().equals("cluster") ? acl.operation() : acl.pattern();
    teamOf(file.tree().keyLocationOf("spec", "users", user, field).file())
        .ifPresent(team -> TeamLimits.missingAllowField(file, team.include(), acl)
            .ifPresent(name -> allow(team, name, item)));
  }

  private Key userField(String user, String field) {
    SourceLocation location = file.tree().keyLocationOf("spec", "users", user, field);

    List<String> path = new ArrayList<>();
    if (location.pointer().startsWith("/environments/")) {
      path.addAll(List.of("environments:", keyLine(file.environment())));
    }
    path.addAll(List.of("spec:", "users:", keyLine(user), keyLine(field)));
    return key(location.file(), path);
  }

  /** Repeats the whole {@code allow} section, which is often written on one line. */
  private void allow(TeamFile team, String field, String item) {
    IncludeSpec include = team.include();
    String path = CommentedYamlWriter.toFlowStyle(include.value(IncludeSpec.PATH));
    Key allow = key(include.location().file(), List.of("include:", "- path: " + path, "allow:"));
    for (var list : List.of(
        IncludeSpec.Allow.READS,
        IncludeSpec.Allow.WRITES,
        IncludeSpec.Allow.TOPICS,
        IncludeSpec.Allow.USERS,
        IncludeSpec.Allow.GROUPS,
        IncludeSpec.Allow.TRANSACTIONS,
        IncludeSpec.Allow.CLUSTER)) {
      include
          .value(IncludeSpec.ALLOW)
          .value(list)
          .forEach(each -> child(allow, keyLine(list.name())).items.add(each.value()));
    }
    child(allow, keyLine(field)).items.add(item);
  }

  private Optional<TeamFile> teamOf(String fileName) {
    return file.teamFiles().stream()
        .filter(team -> team.name().equals(fileName))
        .findFirst();
  }

  private static String keyLine(String name) {
    return CommentedYamlWriter.toFlowStyle(name) + ":";
  }

  private Key key(String fileName, List<String> path) {
    return key(fragments.computeIfAbsent(fileName, name -> new Key()), path);
  }

  private static Key key(Key root, List<String> path) {
    Key key = root;
    for (String line : path) {
      key = child(key, line);
    }
    return key;
  }

  private static Key child(Key parent, String line) {
    return parent.children.computeIfAbsent(line, each -> new Key());
  }

  private static boolean contains(Key key, List<String> path) {
    return key != null
        && (path.isEmpty()
            || contains(key.children.get(path.get(0)), path.subList(1, path.size())));
  }

  /**
   * Returns the fragments for production by file name. A list in a fragment includes its current
   * items.
   */
  Map<String, String> toYaml() {
    Map<String, String> texts = new TreeMap<>();
    fragments.forEach((name, root) -> texts.put(name, render(root)));
    return texts;
  }

  /** Returns the fragment of the file for tests, which is empty without additions. */
  String toTestYaml() {
    return render(testFragment);
  }

  private static String render(Key parent) {
    StringBuilder text = new StringBuilder();
    parent.children.forEach((line, key) -> text.append(line).append(renderValue(key)));
    return text.toString();
  }

  private static String renderValue(Key key) {
    if (!key.children.isEmpty()) {
      return "\n" + render(key).indent(2);
    }
    if (key.items.isEmpty()) {
      return " " + key.value + "\n";
    }
    String list = CommentedYamlWriter.toFlowStyle(List.copyOf(key.items));
    if (list.length() <= MAX_LINE_LENGTH) {
      return " " + list + "\n";
    }
    return key.items.stream()
        .map(item -> "\n  - " + CommentedYamlWriter.toFlowStyle(item))
        .collect(Collectors.joining("", "", "\n"));
  }
}
