package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.JvmOptionVariables;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** KK7025: reports size limits with which a client can exhaust the memory of a broker's JVM. */
public final class RequestExceedsHeap implements TemplateRule {

  private static final String REQUEST_LIMIT = "socket.request.max.bytes";
  private static final String BATCH_LIMIT = "message.max.bytes";
  private static final String TOPIC_BATCH_LIMIT = "max.message.bytes";

  /** The JVM options with which the heap size no longer limits the threads' I/O buffers. */
  private static final Pattern DIRECT_MEMORY_OPTION =
      Pattern.compile("-XX:MaxDirectMemorySize=|-Djdk\\.nio\\.maxCachedBufferSize=");

  private static final long MIB = 1 << 20;

  /** The further threads of a broker that handle batches, such as replica fetchers. */
  private static final int OTHER_THREADS = 5;

  /**
   * A size limit, in bytes.
   *
   * @param subject the name of the setting in messages
   * @param copies how many times the size must fit into the heap
   * @param safeCopies how many times the size should fit, to leave a margin
   */
  private record Limit(
      String subject, long bytes, long copies, long safeCopies, SourceLocation location) {

    boolean exceeds(long heapMebibytes) {
      return bytes > heapMebibytes * MIB / copies;
    }

    long recommendedBytes(long heapMebibytes) {
      return heapMebibytes * MIB / safeCopies;
    }

    long recommendedHeapMebibytes() {
      return bytes * safeCopies / MIB;
    }
  }

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    OptionalLong heap = DefaultHeap.findHeapMebibytes(node);
    // KK7010 reports a heap with which the broker does not start.
    if (!node.isBroker()
        || heap.isEmpty()
        || heap.getAsLong() < RecommendedHeap.of(node, false).min()) {
      return;
    }
    Optional<Limit> request = requestLimit(node).filter(limit -> limit.exceeds(heap.getAsLong()));
    List<Limit> exceeded = Stream.concat(
            request.stream(),
            batchLimits(node, reporter.bundle()).filter(limit -> limit.exceeds(heap.getAsLong())))
        .toList();
    if (exceeded.isEmpty()) {
      return;
    }
    Limit first = exceeded.get(0);
    reporter
        .at(
            first.location(),
            "%s is %s MiB, which is too large for a heap of %s MiB"
                .formatted(first.subject(), first.bytes() / MIB, heap.getAsLong()))
        .consequence(
            request.isPresent()
                ? "a broker allocates a whole request on its heap, so one client can end it with an OutOfMemoryError"
                : "each thread keeps a buffer of the largest batch, so writes fail with an OutOfMemoryError after a few large records")
        .help(helpText(node, exceeded, heap.getAsLong(), reporter.bundle()));
  }

  private static Optional<Limit> requestLimit(KafkaNode node) {
    KafkaNodeConfig config = node.declaredConfig();
    return config
        .longValue(REQUEST_LIMIT)
        .map(bytes -> new Limit(REQUEST_LIMIT, bytes, 2, 4, config.locationOf(REQUEST_LIMIT)));
  }

  /**
   * Returns the batch limits of the broker and of the declared topics. Java copies a batch into a
   * direct buffer that the thread keeps, and limits all those buffers to the size of the heap.
   */
  private static Stream<Limit> batchLimits(KafkaNode node, ManifestModel bundle) {
    KafkaNodeConfig config = node.declaredConfig();
    if (setsDirectMemory(node)) {
      return Stream.empty();
    }
    long threads = Math.max(
        1,
        config.longValue("num.io.threads").orElse(0L)
            + config.longValue("num.network.threads").orElse(0L));
    List<Limit> limits = new ArrayList<>();
    config
        .longValue(BATCH_LIMIT)
        .ifPresent(bytes -> limits.add(new Limit(
            BATCH_LIMIT, bytes, threads, threads + OTHER_THREADS, config.locationOf(BATCH_LIMIT))));
    for (DeclaredTopic topic : bundle.provisionedTopics()) {
      String subject =
          TOPIC_BATCH_LIMIT + " of topic " + Texts.quote(topic.name().orElse(""));
      topic
          .longValue(TOPIC_BATCH_LIMIT)
          .ifPresent(bytes -> limits.add(
              new Limit(subject, bytes, threads, threads + OTHER_THREADS, topic.location())));
    }
    return limits.stream();
  }

  private static boolean setsDirectMemory(KafkaNode node) {
    return JvmOptionVariables.of(node).stream()
        .flatMap(variable -> variable.value().stream())
        .anyMatch(options -> DIRECT_MEMORY_OPTION.matcher(options).find());
  }

  private static String helpText(
      KafkaNode node, List<Limit> exceeded, long heap, ManifestModel bundle) {
    List<String> lowered = exceeded.stream()
        .map(limit ->
            "%s to %s".formatted(limit.subject(), limit.recommendedBytes(heap) / MIB * MIB))
        .toList();
    long needed =
        exceeded.stream().mapToLong(Limit::recommendedHeapMebibytes).max().orElseThrow();
    return "lower %s. To keep larger limits instead, %s"
        .formatted(
            Texts.joinWithAnd(lowered),
            RecommendedHeap.of(node, bundle.context().isGenerated()).helpForHeap(needed));
  }
}
