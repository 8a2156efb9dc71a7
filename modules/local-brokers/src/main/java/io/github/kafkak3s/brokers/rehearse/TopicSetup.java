package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.countWithNoun;
import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.rehearse.RehearsalContext.Topic;
import io.github.kafkak3s.lint.proof.TopicGroup;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The rehearsal step that creates test topics: one with the cluster defaults, and one for each
 * other combination of replication settings. It compares the created topics with the broker config
 * and the availability model, starts the test traffic, and exercises Kafka's internal topics.
 */
final class TopicSetup implements StepRunner {
  private static final String TEST_TOPIC = "drill";
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String DEFAULT_REPLICATION_FACTOR = "default.replication.factor";

  /**
   * The timeout, in ms, for requests that are expected to fail because the cluster's configuration
   * makes them impossible.
   */
  private static final long EXPECTED_FAILURE_TIMEOUT_MILLIS = 15_000;

  /** The timeout for operations that should succeed, in ms. It allows for a busy machine. */
  private static final long REQUEST_TIMEOUT_MILLIS = 45_000;

  private final RehearsalContext context;
  private final List<String> details = new ArrayList<>();
  private int made;

  /**
   * The actual settings of a created topic.
   *
   * @param minIsr the effective {@code min.insync.replicas}, capped at the replication factor
   * @param source the config source that Kafka reports for that value
   */
  private record CreatedTopic(int partitions, int replicas, int minIsr, String source) {
    static CreatedTopic of(List<String> row) {
      int replicas = Integer.parseInt(row.get(1));
      return new CreatedTopic(
          Integer.parseInt(row.get(0)),
          replicas,
          Math.min(replicas, Integer.parseInt(row.get(2))),
          row.get(3));
    }

    String description() {
      return countWithNoun(replicas, "replica") + ", min.insync.replicas " + minIsr;
    }
  }

  TopicSetup(RehearsalContext context) {
    this.context = context;
  }

  @Override
  public Result run() throws RehearsalTimeoutException, LocalException, InterruptedException {
    Optional<List<TopicGroup>> settings = TopicGroup.of(context.cluster(), Optional.empty());
    createDefaultTopic(settings);
    for (TopicGroup each : settings.orElse(List.of())) {
      // Skip the default replication settings if creating a topic with them has already failed.
      boolean isTried =
          context.topics().isEmpty() && each.name().equals(TopicGroup.DEFAULT_TOPICS_NAME);
      if (!isTried && !hasTopicWithSettings(each)) {
        createTopicWithSettings(each);
      }
    }
    if (context.topics().isEmpty()) {
      return new Result(false, "no topic could be created", details);
    }
    List<InternalTopicCheck> uses = startInternalTopicChecks();
    startTraffic();
    awaitInternalTopicChecks(uses);
    ClientRejectionCheck refusals = new ClientRejectionCheck(context);
    details.addAll(
        refusals.findUnexpectedResults(context.topics().keySet().iterator().next()));
    String what = "created " + countWithNoun(made, "test topic") + " with "
        + countWithNoun(totalPartitionCount(), "partition");
    return new Result(
        details.isEmpty(),
        what
            + (details.isEmpty()
                ? ". Writes, reads, a consumer group and a transaction worked" + refusals.summary()
                : ", but some checks failed"),
        details);
  }

  private int totalPartitionCount() {
    return context.topics().values().stream().mapToInt(Topic::partitions).sum();
  }

  /**
   * Returns the partition count for a test topic, chosen so that each broker leads one partition.
   */
  private String partitionsPerTestTopic() {
    return Integer.toString(context.brokers().size());
  }

  private void createDefaultTopic(Optional<List<TopicGroup>> settings)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    Optional<TopicGroup> model = settings.flatMap(all -> all.stream()
        .filter(each -> each.name().equals(TopicGroup.DEFAULT_TOPICS_NAME))
        .findFirst());
    context.reportProgress(Step.TOPICS, "creating a topic with the cluster's defaults");
    try {
      CreatedTopic topic = CreatedTopic.of(context
          .sendAndAwaitResponse(
              REQUEST_TIMEOUT_MILLIS, "create", TEST_TOPIC, partitionsPerTestTopic(), "-1")
          .get(0));
      registerTopic(TEST_TOPIC, topic, model.map(TopicGroup::minIsr).orElse(topic.minIsr()));
      compareWithConfigAndModel(topic, model);
    } catch (RehearsalClients.RequestFailedException e) {
      details.add("a topic with the cluster's defaults cannot be created: " + e.getMessage());
      recordPrediction(
          "a topic is created with the defaults",
          model.map(each -> each.replicas() <= context.brokers().size()),
          false,
          e.getMessage());
    }
  }

  private void compareWithConfigAndModel(CreatedTopic topic, Optional<TopicGroup> model) {
    int factor = explicitConfigValue(DEFAULT_REPLICATION_FACTOR)
        .map(Long::intValue)
        .orElse(topic.replicas());
    int least =
        Math.min(factor, explicitConfigValue(MIN_ISR).map(Long::intValue).orElse(topic.minIsr()));
    String figure = topic.description() + " (" + topic.source() + ")";
    boolean isAsWritten = topic.replicas() == factor && topic.minIsr() == least;
    if (!isAsWritten) {
      details.add(
          "the brokers' configuration specifies %s replicas and min.insync.replicas %s, but a new topic has %s, because %s"
              .formatted(factor, least, figure, explainMismatch(topic, factor)));
    }
    recordPrediction(
        "a topic is created with the defaults",
        model.map(each -> each.replicas() == factor && each.minIsr() == least),
        isAsWritten,
        figure);
    model
        .filter(each -> each.replicas() != topic.replicas() || each.minIsr() != topic.minIsr())
        .ifPresent(each -> {
          String assumed = each.replicas() + " replicas, min.insync.replicas " + each.minIsr();
          recordPrediction(
              "a new topic has the predicted settings",
              Optional.of(true),
              false,
              figure + "; lint predicted " + assumed);
          details.add("lint predicted that a new topic has " + assumed + ", but it has " + figure);
        });
  }

  private String explainMismatch(CreatedTopic topic, int factor) {
    return topic.replicas() != factor
        ? "Kafka uses the controllers' " + DEFAULT_REPLICATION_FACTOR
        : "Kafka 4.1 and later keep the " + MIN_ISR + " that the controllers first started with";
  }

  /**
   * Returns the value that the brokers' config sets explicitly for a property. If no broker sets
   * it, returns the value from the controllers' config.
   */
  private Optional<Long> explicitConfigValue(String option) {
    return Stream.concat(
            context.cluster().brokers().stream(), context.cluster().controllers().stream())
        .filter(node -> node.declaredConfig().findExplicit(option).isPresent())
        .findFirst()
        .flatMap(node -> node.declaredConfig().longValue(option));
  }

  private boolean hasTopicWithSettings(TopicGroup setting) {
    return context.topics().values().stream()
        .anyMatch(
            each -> each.replicas() == setting.replicas() && each.minIsr() == setting.minIsr());
  }

  /**
   * Creates a test topic with the given replication settings. It is a substitute for the real
   * topics with those settings, such as Kafka's internal topics, which the test clients cannot
   * write to.
   */
  private void createTopicWithSettings(TopicGroup setting)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    String name =
        TEST_TOPIC + "-" + setting.name().replaceAll("[^a-z]+", "-").replaceAll("^-|-$", "");
    String event = "a topic is created with the settings of " + setting.name();
    boolean isPossible = setting.replicas() <= context.brokers().size();
    try {
      String factor = Integer.toString(setting.replicas());
      CreatedTopic topic = CreatedTopic.of(context
          .sendAndAwaitResponse(
              REQUEST_TIMEOUT_MILLIS,
              "create",
              name,
              partitionsPerTestTopic(),
              factor,
              MIN_ISR + "=" + setting.minIsr())
          .get(0));
      registerTopic(name, topic, setting.minIsr());
      recordPrediction(event, Optional.of(isPossible), true, topic.description());
    } catch (RehearsalClients.RequestFailedException e) {
      details.add("%s cannot be created with %s replicas on %s: %s"
          .formatted(setting.name(), setting.replicas(), describeBrokerCount(), e.getMessage()));
      recordPrediction(event, Optional.of(isPossible), false, e.getMessage());
    }
  }

  private void registerTopic(String name, CreatedTopic topic, int minIsr) {
    made++;
    context.topics().put(name, new Topic(topic.partitions(), topic.replicas(), minIsr));
  }

  private void recordPrediction(
      String event, Optional<Boolean> model, boolean observed, String measurement) {
    context
        .predictions()
        .add(new Prediction(
            Capability.WRITES,
            event,
            List.of(),
            Optional.of(Guarantees.TOPIC_SETTINGS_APPLIED),
            model,
            Optional.of(observed),
            measurement));
  }

  /** A request that exercises an internal topic, which Kafka creates on first use. */
  private final class InternalTopicCheck {
    private final String description;
    private final String option;
    private final long timeout;
    private final CompletableFuture<List<List<String>>> answer;

    private InternalTopicCheck(String verb, String checkDescription, String option, String topic) {
      this.description = checkDescription;
      this.option = option;
      this.timeout = hasEnoughBrokers() ? REQUEST_TIMEOUT_MILLIS : EXPECTED_FAILURE_TIMEOUT_MILLIS;
      this.answer = context.send(timeout, verb, topic);
    }

    private long replicationFactor() {
      return context
          .cluster()
          .brokers()
          .get(0)
          .declaredConfig()
          .toBrokerConfigWithDefaults()
          .longValue(option);
    }

    private boolean hasEnoughBrokers() {
      return replicationFactor() <= context.brokers().size();
    }

    private void reportIfFailed() throws InterruptedException {
      try {
        RehearsalContext.responseOf(answer);
      } catch (RehearsalClients.RequestFailedException e) {
        details.add("%s in %s: %s%s"
            .formatted(
                description,
                formatSeconds(timeout),
                e.getMessage(),
                hasEnoughBrokers()
                    ? ""
                    : ". %s is %s, but the cluster has only %s"
                        .formatted(option, replicationFactor(), describeBrokerCount())));
      }
    }
  }

  private List<InternalTopicCheck> startInternalTopicChecks() {
    String topic = context.topics().keySet().iterator().next();
    return List.of(
        new InternalTopicCheck(
            "group",
            "consumer groups do not work. No offset could be committed",
            "offsets.topic.replication.factor",
            topic),
        new InternalTopicCheck(
            "transaction",
            "transactions do not work. No transaction could be committed",
            "transaction.state.log.replication.factor",
            topic));
  }

  private String describeBrokerCount() {
    return countWithNoun(context.brokers().size(), "broker");
  }

  private void startTraffic()
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    context.reportProgress(Step.TOPICS, "starting the producer and the consumer");
    long begin = context.now();
    try {
      context.sendAndAwaitResponse(
          REQUEST_TIMEOUT_MILLIS,
          "traffic",
          context.topics().entrySet().stream()
              .map(each -> each.getKey() + "=" + each.getValue().partitions())
              .toArray(String[]::new));
    } catch (RehearsalClients.RequestFailedException e) {
      details.add("the producer could not start: " + e.getMessage());
      return;
    }
    boolean goesOn = context.await(
        REQUEST_TIMEOUT_MILLIS,
        () -> context.ledger().partitionCount() == totalPartitionCount()
            && context.recorder().replicasByPartition().size() == totalPartitionCount()
            && context.ledger().partitionsNotWrittenSince(begin).isEmpty()
            && context.ledger().partitionsNotReadSince(begin).isEmpty());
    if (!goesOn) {
      List<String> unwritten = context.ledger().partitionsNotWrittenSince(begin);
      List<String> unread = context.ledger().partitionsNotReadSince(begin);
      details.add(
          "all pods are running, but some partitions did not work within %s. Partitions without writes: %s."
                  .formatted(formatSeconds(context.now() - begin), joinOrNone(unwritten))
              + " Partitions without reads: " + joinOrNone(unread)
              + (context.ledger().lastSendError().isEmpty()
                  ? ""
                  : ". The producer reported: " + context.ledger().lastSendError()));
    }
  }

  private static String joinOrNone(List<String> partitions) {
    return partitions.isEmpty() ? "none" : RehearsalContext.joinNames(partitions);
  }

  private void awaitInternalTopicChecks(List<InternalTopicCheck> checks)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    context.await(
        REQUEST_TIMEOUT_MILLIS + 5_000, () -> checks.stream().allMatch(use -> use.answer.isDone()));
    for (InternalTopicCheck use : checks) {
      use.reportIfFailed();
    }
  }
}
