package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.INFO;

import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.Options;
import java.util.List;

/**
 * KK3017: reports a {@code message.max.bytes} that exceeds the maximum size of a request or fetch.
 */
public final class SizeChain implements NodeRule {
  private static final String MESSAGE = "message.max.bytes";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    if (!node.isBroker()) {
      return;
    }
    Options options = node.declared();
    if (isBelowMaxMessageSize("socket.request.max.bytes", options)) {
      report(reporter, options, "socket.request.max.bytes")
          .markLatent()
          .consequence("the broker closes the connection of a producer that sends such a message"
              + " (InvalidReceiveException)")
          .help("lower message.max.bytes, or raise socket.request.max.bytes above it");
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
  private static boolean isBelowMaxMessageSize(String limit, Options options) {
    boolean isWritten = options.firstExplicit(List.of(limit, MESSAGE)).isPresent();
    long message = options.number(MESSAGE).orElse(0L);
    long max = options.number(limit).orElse(Long.MAX_VALUE);
    // Tolerate a difference of 64 bytes, because even with Kafka's defaults the replica fetch size
    // is 12 bytes below the message limit.
    return isWritten && message - 64 > max;
  }

  private static Reporter.FindingBuilder report(Reporter reporter, Options options, String limit) {
    return TimeoutChain.report(reporter, options, MESSAGE, options, limit);
  }

  private static void markAsSlowFetch(Reporter.FindingBuilder report) {
    report
        .severity(INFO)
        .consequence("large messages are fetched one at a time (KIP-74), which is slower")
        .help("raise the fetch size to message.max.bytes");
  }
}
