package io.github.kafkak3s.operations.status;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reports topics that differ from their declaration in kafka.yaml, or that have lost their records.
 */
record TopicProblems(StatusContext context, Topics topics, Moves moves, Backups backups) {
  private static final Duration LOOKBACK = Duration.ofDays(1);

  /** Matches the log messages with which a broker creates a replica, and leads or follows it. */
  private static final Pattern REPLICA_EVENT =
      Pattern.compile("Created log for partition (\\S+) in "
          + "|] Leader (\\S+) .*starts at leader epoch ([0-9]+) from offset ([0-9]+)"
          + "|] Follower (\\S+) starts .*Current leader is [0-9]");

  /** Returns the differences from the declared topics, errors first. */
  List<Problem> differences() {
    if (!topics.isComplete()) {
      return List.of();
    }
    Map<String, List<Partition>> live =
        topics.partitions().stream().collect(Collectors.groupingBy(Partition::topic));
    List<String> missing = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (DeclaredState.Topic topic : moves.declared().topics().values()) {
      if (live.containsKey(topic.name())) {
        compare(topic, live.get(topic.name())).ifPresent(problems::add);
      } else if (!topic.isAbsent()) {
        missing.add(topic.name());
      }
    }
    if (!missing.isEmpty()) {
      String subject = Phrase.counted("topic", missing) + (missing.size() == 1 ? " does" : " do");
      Problem problem = Causes.of(context, "missing topic", subject, rerun());
      problems.add(0, backups.helpForMissingTopics(missing).map(problem::help).orElse(problem));
    }
    return problems;
  }

  /** Too few replicas are not a difference here, because {@link Moves} counts them as pending. */
  private Optional<Problem> compare(DeclaredState.Topic topic, List<Partition> partitions) {
    String name = topic.name();
    if (topic.isAbsent()) {
      return Optional.of(Causes.of(context, "topic not deleted", name, rerun()));
    }
    if (topic.partitions() > 0 && partitions.size() != topic.partitions()) {
      String cause =
          partitions.size() > topic.partitions() ? "more partitions" : "fewer partitions";
      return Optional.of(
          Causes.of(context, cause, name, partitions.size(), topic.partitions(), rerun()));
    }
    int factor =
        partitions.stream().mapToInt(each -> each.target().size()).max().orElse(0);
    if (topic.factor() > 0
        && factor > topic.factor()
        && !moves.declared().shrinking().contains(name)) {
      return Optional.of(Causes.of(context, "more replicas", name, factor, topic.factor()));
    }
    return changedConfig(topic);
  }

  private Optional<Problem> changedConfig(DeclaredState.Topic topic) {
    Map<String, String> live = topics.configs().get(topic.name());
    return topic.config().entrySet().stream()
        // The provisioner lowers the minimum while a partition has too few replicas for it.
        .filter(each -> !(each.getKey().equals("min.insync.replicas") && moves.isPending()))
        .filter(each -> !isSame(each.getValue(), live.getOrDefault(each.getKey(), "")))
        .findFirst()
        .map(each -> Causes.of(
            context,
            "topic config",
            topic.name(),
            each.getKey(),
            live.getOrDefault(each.getKey(), "not set"),
            each.getValue(),
            rerun()));
  }

  /** Kafka normalizes values, so {@code 0.50} equals {@code 0.5}. */
  private static boolean isSame(String declared, String live) {
    try {
      return new BigDecimal(declared).compareTo(new BigDecimal(live)) == 0;
    } catch (NumberFormatException e) {
      return declared.equalsIgnoreCase(live);
    }
  }

  private String rerun() {
    return new ProvisionProblems(context).rerun();
  }

  /**
   * Reports partitions that restarted from an empty disk. Kafka's metadata shows nothing of that,
   * so the report lasts as long as the broker's log has the messages, and at most a day.
   */
  List<Problem> lostRecords() {
    List<Problem> problems = new ArrayList<>();
    for (PodState pod : context.pods()) {
      List<String> emptied = emptied(context.log(pod));
      if (!emptied.isEmpty()) {
        problems.add(Causes.of(context, "lost records", pod.name(), Phrase.of(emptied)));
      }
    }
    return problems;
  }

  /**
   * Returns the partitions that a broker created and then led from offset 0, without following
   * another leader first. Only a new partition does so in leader epoch 0.
   */
  private List<String> emptied(FailureLog log) {
    Set<String> created = new HashSet<>();
    Set<String> emptied = new TreeSet<>();
    log.since(context.time().minus(LOOKBACK), REPLICA_EVENT)
        .map(FailureLog.Line::found)
        .forEachOrdered(event -> {
          if (event.group(1) != null) {
            created.add(event.group(1));
          } else if (event.group(5) != null) {
            created.remove(event.group(5));
          } else if (created.remove(event.group(2))
              && !event.group(3).equals("0")
              && event.group(4).equals("0")) {
            emptied.add(event.group(2));
          }
        });
    return List.copyOf(emptied);
  }
}
