package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.operations.kubectl.QueryResult;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the saved output of Kafka's command-line tools. */
final class KafkaToolOutput {
  private static final Pattern LEADER = Pattern.compile("(?m)^LeaderId:\\s+(-?[0-9]{1,9})\\s*$");

  private static final Pattern VOTERS = Pattern.compile("(?m)^CurrentVoters:\\s+(.*)$");

  private static final String DNS_RESOLVED_MESSAGE = "Host names resolve.";

  /**
   * The line that earlier inspect programs print if there are no topics, because empty output would
   * look like a failed query.
   */
  private static final String NO_TOPICS_MESSAGE = "The cluster has no topics.";

  private static final Pattern TOPIC_HEADER_LINE =
      Pattern.compile("Topic: (\\S+)\\s.*?Configs: ?(.*)");

  private static final Pattern PARTITION_LINE = Pattern.compile(
      "\\s*Topic: (\\S+)\\s+Partition: ([0-9]+)\\s+Leader: (\\S+)(\\s+Replicas: .*)");

  private static final Pattern BROKER_LIST_FIELD =
      Pattern.compile("\\s((?:Adding |Removing )?Replicas|Isr|Elr): ?([0-9,]*)");

  /**
   * Matches a comma that separates two config properties, but not a comma within a value such as
   * {@code compact,delete}.
   */
  private static final Pattern CONFIG_SEPARATOR = Pattern.compile(",(?=[a-z][\\w.]*=)");

  private static final Pattern ENDPOINT_ROW = Pattern.compile(
      "(?m)^([0-9]{1,9}) +\\S+ +[0-9]+ +(?:(\\S.*?) +)?(fenced|unfenced) +broker *$");

  private static final Pattern CURRENT_OBSERVERS_LINE =
      Pattern.compile("(?m)^CurrentObservers:\\s+(.*)$");

  private static final Pattern OBSERVER = Pattern.compile("(?:\"id\": *|[\\[,] *)([0-9]{1,9})\\b");

  private static final Pattern DESCRIBE_OUTPUT_LINE =
      Pattern.compile("Dynamic configs for broker (\\d+) are:"
          + "|Default configs for brokers in the cluster are:"
          + "|\\s+([a-z][\\w.-]*)=(.*) sensitive=false synonyms=\\{.*");

  private KafkaToolOutput() {}

  static KafkaAnswers read(QueryResult result) {
    String text = result.text();
    List<BrokerRegistration> registered = parseBrokers(text);
    Brokers brokers = registered.isEmpty()
        ? new Brokers(
            registered, parseObserverIds(text), parseSettings(text), parseLogDirs(text), false)
        : Brokers.of(registered, parseSettings(text), parseLogDirs(text));
    String errors = text + "\n" + result.error();
    return new KafkaAnswers(
        parseQuorum(text),
        parseTopics(text),
        brokers,
        Optional.empty(),
        Map.of(),
        new KafkaAnswers.Failures(errors, errors.contains("TimeoutException")),
        text.contains(DNS_RESOLVED_MESSAGE));
  }

  private static Quorum parseQuorum(String text) {
    Matcher leader = LEADER.matcher(text);
    if (!leader.find()) {
      return Quorum.UNKNOWN;
    }
    Matcher voters = VOTERS.matcher(text);
    return Quorum.of(
        Integer.parseInt(leader.group(1)), voters.find() ? countVoters(voters.group(1)) : 0);
  }

  /**
   * Counts the voters. Kafka prints them as {@code [0,1,2]} before 4.0, and as objects with an id
   * since 4.0.
   */
  private static int countVoters(String voters) {
    int objects = voters.split("\"id\"", -1).length - 1;
    if (objects > 0) {
      return objects;
    }
    return voters.replaceAll("[\\[\\]\\s]", "").isEmpty() ? 0 : voters.split(",").length;
  }

  /** Parses the output of {@code kafka-topics --describe}, ignoring all other lines. */
  private static Topics parseTopics(String text) {
    List<Partition> partitions = new ArrayList<>();
    Map<String, Map<String, String>> configs = new HashMap<>();
    for (String line : text.lines().toList()) {
      Matcher partition = PARTITION_LINE.matcher(line);
      Matcher header = TOPIC_HEADER_LINE.matcher(line);
      if (partition.matches()) {
        partitions.add(
            parsePartition(partition, configs.getOrDefault(partition.group(1), Map.of())));
      } else if (header.matches()) {
        configs.put(header.group(1), parseConfig(header.group(2).strip()));
      }
    }
    return new Topics(
        !partitions.isEmpty() || text.contains(NO_TOPICS_MESSAGE),
        List.copyOf(partitions),
        configs,
        Topics.ConfigScope.NON_DEFAULT);
  }

  private static Map<String, String> parseConfig(String text) {
    return CONFIG_SEPARATOR
        .splitAsStream(text)
        .map(setting -> setting.split("=", 2))
        .filter(parts -> parts.length == 2)
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, last) -> last));
  }

  private static Partition parsePartition(Matcher line, Map<String, String> config) {
    Map<String, List<Integer>> brokers = new HashMap<>();
    BROKER_LIST_FIELD
        .matcher(line.group(4))
        .results()
        .forEach(field -> brokers.put(field.group(1), parseBrokerIds(field.group(2))));
    return new Partition(
        line.group(1),
        line.group(1) + "-" + line.group(2),
        Digits.parseOrMinusOne(line.group(3), 9),
        brokers.getOrDefault("Replicas", List.of()),
        brokers.getOrDefault("Isr", List.of()),
        brokers.getOrDefault("Elr", List.of()),
        brokers.getOrDefault("Adding Replicas", List.of()),
        brokers.getOrDefault("Removing Replicas", List.of()),
        Math.max(1, Digits.parseOrMinusOne(config.getOrDefault("min.insync.replicas", ""), 4)));
  }

  private static List<Integer> parseBrokerIds(String text) {
    return Stream.of(text.split(","))
        .map(id -> Digits.parseOrMinusOne(id, 9))
        .filter(id -> id >= 0)
        .toList();
  }

  /** Parses the output of {@code kafka-cluster list-endpoints --include-fenced-brokers}. */
  private static List<BrokerRegistration> parseBrokers(String text) {
    return ENDPOINT_ROW
        .matcher(text)
        .results()
        .map(row -> new BrokerRegistration(
            Integer.parseInt(row.group(1)),
            row.group(2) == null || row.group(2).equals("null") ? "" : row.group(2),
            row.group(3).equals("fenced")))
        .toList();
  }

  /**
   * Returns the ids of the quorum's observers. If saved output has no broker list, these ids are
   * used to infer which brokers are registered. A broker remains an observer for five minutes after
   * it has stopped.
   */
  private static List<Integer> parseObserverIds(String text) {
    return CURRENT_OBSERVERS_LINE
        .matcher(text)
        .results()
        .flatMap(line -> OBSERVER.matcher(line.group(1)).results())
        .map(id -> Integer.valueOf(id.group(1)))
        .toList();
  }

  /** Parses the output of {@code kafka-configs --describe --entity-type brokers}. */
  private static List<DynamicBrokerSetting> parseSettings(String text) {
    List<DynamicBrokerSetting> all = new ArrayList<>();
    String broker = "";
    for (String line : text.lines().toList()) {
      Matcher matcher = DESCRIBE_OUTPUT_LINE.matcher(line);
      if (matcher.matches() && matcher.group(2) != null) {
        all.add(new DynamicBrokerSetting(broker, matcher.group(2), matcher.group(3)));
      } else if (matcher.matches()) {
        broker = matcher.group(1) == null ? "" : matcher.group(1);
      }
    }
    return List.copyOf(all);
  }

  /**
   * Parses the JSON line of {@code kafka-log-dirs --describe}, to which earlier inspect programs
   * add {@code totalBytes} and {@code usableBytes}.
   */
  private static LogDirs parseLogDirs(String text) {
    Map<Integer, List<LogDirs.Disk>> disks = new HashMap<>();
    text.lines()
        .filter(line -> line.startsWith("{") && line.contains("\"logDirs\""))
        .flatMap(line ->
            YamlReader.readSingleDocument("log dirs", line, YamlLimits.MANIFESTS, new Findings())
                .stream())
        .flatMap(json -> json.itemsAt("brokers").stream())
        .forEach(broker -> disks.put(
            Digits.parseOrMinusOne(broker.textAt("broker"), 9),
            broker.itemsAt("logDirs").stream().map(KafkaToolOutput::parseDisk).toList()));
    return new LogDirs(disks);
  }

  private static LogDirs.Disk parseDisk(YamlNode directory) {
    Map<String, Long> replicas = new HashMap<>();
    for (YamlNode replica : directory.itemsAt("partitions")) {
      replicas.put(replica.textAt("partition"), LogDirs.parseBytes(replica.textAt("size")));
    }
    return new LogDirs.Disk(
        LogDirs.parseBytes(directory.textAt("totalBytes")),
        LogDirs.parseBytes(directory.textAt("usableBytes")),
        replicas);
  }
}
