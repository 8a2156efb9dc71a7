package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.model.Access;
import io.github.kafkak3s.operations.status.model.BrokerRegistration;
import io.github.kafkak3s.operations.status.model.Brokers;
import io.github.kafkak3s.operations.status.model.DynamicBrokerSetting;
import io.github.kafkak3s.operations.status.model.LogDirs;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.Quorum;
import io.github.kafkak3s.operations.status.model.Topics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads the output of the inspect program, which is one line of JSON for each section. A section
 * that is missing, has failed or was cut off is unknown.
 */
final class InspectOutput {
  private static final String LINE_START = "{\"section\":";
  private static final Set<String> BROKER_SECTIONS =
      Set.of("brokers", "dynamicConfigs", "logDirs", "features");

  private final Map<String, YamlNode> sections = new HashMap<>();
  private final List<YamlNode> errors = new ArrayList<>();

  private InspectOutput(String text) {
    text.lines()
        .filter(line -> line.startsWith(LINE_START))
        .flatMap(line ->
            YamlReader.readSingleDocument("inspect", line, YamlLimits.MANIFESTS, new Findings())
                .stream())
        .forEach(line -> {
          if (line.at("error") == null) {
            sections.put(line.textAt("section"), line);
          } else {
            errors.add(line.at("error"));
          }
        });
  }

  static boolean isFormatOf(QueryResult result) {
    return result.text().lines().anyMatch(line -> line.startsWith(LINE_START));
  }

  static KafkaAnswers read(QueryResult result) {
    InspectOutput output = new InspectOutput(result.text());
    return new KafkaAnswers(
        output.quorum(),
        output.topics(),
        output.brokers(),
        output.users(),
        output.featureLevels(),
        output.failures(),
        output.sections.containsKey("dns"));
  }

  private List<YamlNode> items(String section) {
    if (!sections.containsKey(section)) {
      return List.of();
    }
    return sections.get(section).itemsAt("data").stream()
        .filter(InspectOutput::isAnswer)
        .toList();
  }

  private boolean isComplete(String section) {
    return sections.containsKey(section)
        && sections.get(section).itemsAt("data").stream().allMatch(InspectOutput::isAnswer);
  }

  private static boolean isAnswer(YamlNode item) {
    return item.at("unanswered") == null;
  }

  private KafkaAnswers.Failures failures() {
    return new KafkaAnswers.Failures(
        errors.stream().map(error -> error.textAt("stackTrace")).collect(Collectors.joining("\n")),
        errors.stream().anyMatch(error -> error.textAt("code").equals("timeout")));
  }

  private Quorum quorum() {
    YamlNode section = sections.get("quorum");
    return section == null
        ? Quorum.UNKNOWN
        : Quorum.of(
            number(section, "data", "leader"), section.itemsAt("data", "voters").size());
  }

  private Map<String, Integer> featureLevels() {
    YamlNode section = sections.get("features");
    return section == null
        ? Map.of()
        : mapAt(section, "data", level -> Digits.parseOrMinusOne(level, 5));
  }

  private Topics topics() {
    List<Partition> partitions = new ArrayList<>();
    Map<String, Map<String, String>> configs = new TreeMap<>();
    for (YamlNode topic : items("topics")) {
      String name = topic.textAt("name");
      configs.put(name, mapAt(topic, "config", value -> value));
      for (YamlNode partition : topic.itemsAt("partitions")) {
        partitions.add(new Partition(
            name,
            name + "-" + partition.textAt("id"),
            number(partition, "leader"),
            ids(partition, "replicas"),
            ids(partition, "isr"),
            ids(partition, "elr"),
            ids(partition, "adding"),
            ids(partition, "removing"),
            Math.max(1, number(topic, "minIsr"))));
      }
    }
    return new Topics(
        sections.containsKey("topics"), partitions, configs, Topics.ConfigScope.OVERRIDES);
  }

  private Brokers brokers() {
    List<BrokerRegistration> registered = items("brokers").stream()
        .map(broker -> new BrokerRegistration(
            number(broker, "id"), broker.textAt("rack"), broker.textAt("fenced").equals("true")))
        .toList();
    List<DynamicBrokerSetting> settings = items("dynamicConfigs").stream()
        .map(each -> new DynamicBrokerSetting(
            each.textAt("broker"), each.textAt("name"), each.textAt("value")))
        .toList();
    Map<Integer, List<LogDirs.Disk>> disks = new HashMap<>();
    for (YamlNode broker : items("logDirs")) {
      disks.put(
          number(broker, "broker"),
          broker.itemsAt("disks").stream().map(InspectOutput::toDisk).toList());
    }
    Brokers brokers = Brokers.of(registered, settings, new LogDirs(disks));
    return BROKER_SECTIONS.stream().allMatch(this::isComplete)
        ? brokers
        : brokers.withFailedQuery();
  }

  private static LogDirs.Disk toDisk(YamlNode disk) {
    return new LogDirs.Disk(
        LogDirs.parseBytes(disk.textAt("totalBytes")),
        LogDirs.parseBytes(disk.textAt("usableBytes")),
        mapAt(disk, "replicas", LogDirs::parseBytes));
  }

  private Optional<Map<String, Access>> users() {
    if (!sections.containsKey("users")) {
      return Optional.empty();
    }
    Map<String, Access> users = new TreeMap<>();
    for (YamlNode user : items("users")) {
      users.put(
          user.textAt("principal"),
          new Access(
              Set.copyOf(user.textsAt("mechanisms")),
              user.itemsAt("acls").stream().map(InspectOutput::toAcl).collect(Collectors.toSet()),
              mapAt(user, "quotas", Access::parseQuota)));
    }
    return Optional.of(users);
  }

  private static Acl toAcl(YamlNode acl) {
    return new Acl(
            acl.textAt("type").equals("deny"),
            acl.textAt("operation"),
            acl.textAt("resource"),
            acl.textAt("name"),
            acl.textAt("patternType").equals("prefixed"),
            acl.textAt("host"))
        .normalized();
  }

  private static <T> Map<String, T> mapAt(YamlNode node, String field, Function<String, T> parser) {
    Map<String, T> values = new TreeMap<>();
    if (node.at(field) instanceof YamlMap map) {
      map.entries()
          .forEach(entry -> values.put(entry.name(), parser.apply(entry.value().textAt())));
    }
    return values;
  }

  private static List<Integer> ids(YamlNode node, String field) {
    return node.itemsAt(field).stream().map(InspectOutput::number).toList();
  }

  private static int number(YamlNode node, String... path) {
    return Digits.parseOrMinusOne(node.textAt(path), 9);
  }
}
