package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.INFO;

import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.replication.CreatedTopic;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.List;

/**
 * KK3017: reports a broker's or a topic's record limit that exceeds the maximum size of a request
 * or fetch.
 */
public final class SizeChain implements NodeRule {
  private static final String MESSAGE_MAX_BYTES = "message.max.bytes";
  private static final String TOPIC_MAX_BYTES = "max.message.bytes";
  private static final String REQUEST_MAX_BYTES = "socket.request.max.bytes";
  private static final String CLOSES_CONNECTION =
      "if a producer sends a message that is larger than socket.request.max.bytes, the broker closes the connection (InvalidReceiveException)";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    NodeRule.super.check(bundle, reporter);
    CreatedTopic.findAll(bundle).forEach(created -> checkTopic(created, reporter));
  }

  private static void checkTopic(CreatedTopic created, Reporter reporter) {
    DeclaredTopic topic = created.topic();
    topic
        .longValue(TOPIC_MAX_BYTES)
        .ifPresent(
            size -> created.brokerConfigs().stream()
                .flatMap(config -> config.longValue(REQUEST_MAX_BYTES).stream())
                .filter(limit -> limit < size)
                .min(Long::compare)
                .ifPresent(
                    limit -> reporter
                        .at(
                            topic.object(),
                            topic.location(),
                            "%s of %s is %s, but %s is only %s"
                                .formatted(
                                    TOPIC_MAX_BYTES,
                                    created.replication().name(),
                                    size,
                                    REQUEST_MAX_BYTES,
                                    limit))
                        .about(TOPIC_MAX_BYTES)
                        .consequence(CLOSES_CONNECTION)
                        .help(
                            "lower the topic's max.message.bytes, or raise socket.request.max.bytes above it. Larger requests also need a larger heap (KK7025)")));
  }

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!node.isBroker()) {
      return;
    }
    KafkaNodeConfig options = node.declaredConfig();
    if (isBelowMaxMessageSize(REQUEST_MAX_BYTES, options)) {
      report(reporter, options, REQUEST_MAX_BYTES)
          .markLatent()
          .consequence(CLOSES_CONNECTION)
          .help(
              "lower message.max.bytes, or raise socket.request.max.bytes above it. Larger requests also need a larger heap (KK7025)");
    } else if (isBelowMaxMessageSize("replica.fetch.max.bytes", options)) {
      markAsSlowFetch(report(reporter, options, "replica.fetch.max.bytes"));
    } else if (isBelowMaxMessageSize("fetch.max.bytes", options)) {
      markAsSlowFetch(report(reporter, options, "fetch.max.bytes"));
    }
  }

  /**
   * Returns whether a limit is below {@code message.max.bytes} and at least one of the two is set
   * explicitly.
   */
  private static boolean isBelowMaxMessageSize(String limit, KafkaNodeConfig options) {
    boolean isWritten =
        options.findFirstExplicit(List.of(limit, MESSAGE_MAX_BYTES)).isPresent();
    long message = options.longValue(MESSAGE_MAX_BYTES).orElse(0L);
    long max = options.longValue(limit).orElse(Long.MAX_VALUE);
    // Tolerate a difference of 64 bytes, because even with Kafka's defaults the replica fetch size
    // is 12 bytes below the message limit.
    return isWritten && message - 64 > max;
  }

  private static Reporter.FindingBuilder report(
      Reporter reporter, KafkaNodeConfig options, String limit) {
    return TimeoutChain.reportConflictingProperties(
        reporter, options, MESSAGE_MAX_BYTES, options, limit);
  }

  private static void markAsSlowFetch(Reporter.FindingBuilder report) {
    report
        .severity(INFO)
        .consequence("large messages are fetched one at a time (KIP-74), which is slower")
        .help("raise the fetch size to at least the value of message.max.bytes");
  }
}
