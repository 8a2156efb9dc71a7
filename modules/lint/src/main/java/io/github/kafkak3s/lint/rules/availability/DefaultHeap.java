package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.HeapSize;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.JvmOptionVariables;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.Optional;
import java.util.OptionalLong;

/** KK7010: checks that the heap fits into the memory limit and leaves memory for the page cache. */
public final class DefaultHeap implements TemplateRule {
  static final String HEAP_VARIABLE = "KAFKA_HEAP_OPTS";

  /** The default heap size of Kafka's start scripts and of the Kafka images. */
  private static final long DEFAULT_MEBIBYTES = 1024;

  /** The minimum heap size in MiB. HotSpot rejects a smaller heap with "Too small maximum heap". */
  private static final int MIN_HEAP_MEBIBYTES = 2;

  private static final String REJECTED_CONSEQUENCE =
      "Java exits at startup, and the pod is in CrashLoopBackOff";
  private static final String OOM_KILLED_CONSEQUENCE =
      "the kernel kills Kafka once the heap is in use (OOMKilled)";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    RecommendedHeap advised =
        RecommendedHeap.of(node, reporter.bundle().context().isGenerated());
    checkRejectedOptions(node, reporter);
    memoryLimit(node)
        .filter(limit -> limit.amount().signum() > 0 && limit.mebibytes() == 0)
        .ifPresent(limit -> reportLimitBelowOneMebibyte(node, reporter));
    if (!node.image().hasJava()) {
      return;
    }
    Optional<EnvVariable> heap = node.environment().get(HEAP_VARIABLE);
    if (heap.isPresent()) {
      if (heap.get().value().isPresent()) {
        checkExplicitHeap(node, heap.get(), heap.get().value().get(), advised, reporter);
      }
    } else if (node.image().hasKnownEntrypoint()
        && node.environment().isDefinitelyUnset(HEAP_VARIABLE)) {
      // Only known images are checked, because a custom image may set the variable itself.
      checkDefaultHeap(node, advised, reporter);
    }
  }

  /**
   * Reports a memory limit below 1 MiB. For example, Kubernetes accepts {@code 512m}, but the
   * suffix {@code m} means thousandths, so the limit is rounded up to one byte.
   */
  private static void reportLimitBelowOneMebibyte(KafkaNode node, Reporter reporter) {
    YamlNode limit = node.container().node().at("resources", "limits", "memory");
    String text = ((YamlScalar) limit).text();
    reporter
        .at(
            limit.location(),
            "the memory limit of %s in container \"%s\" is less than 1 MiB"
                .formatted(text, node.container().name()))
        .severity(Severity.ERROR)
        .consequence("the container is OOMKilled before Kafka starts")
        .help("write " + text.replaceFirst("[A-Za-z]*$", "Mi")
            + (text.endsWith("m") ? ", because the suffix m means a thousandth of a byte" : ""));
  }

  private static void checkRejectedOptions(KafkaNode node, Reporter reporter) {
    int java = node.image().oldestJavaVersion(node.container().image().tag().orElse("latest"));
    for (EnvVariable variable : JvmOptionVariables.of(node)) {
      String name = variable.name();
      Optional<String> option =
          variable.value().flatMap(options -> RemovedJvmOptions.findRejectedOption(options, java));
      if (option.isPresent()) {
        reporter
            .at(
                variable.valueLocation(),
                "%s contains %3$s, which Java %2$s of this image does not support"
                    .formatted(name, java, option.get()))
            .severity(Severity.ERROR)
            .consequence(REJECTED_CONSEQUENCE)
            .help("remove " + option.get());
      } else if (!name.equals(HEAP_VARIABLE)
          && node.image().hasKnownEntrypoint()
          && node.image().hasJava()) {
        variable
            .value()
            .flatMap(InvalidHeapOptions::findMalformedOption)
            .ifPresent(
                fault -> reporter
                    .at(variable.valueLocation(), name + " is invalid, because " + fault)
                    .severity(Severity.ERROR)
                    .consequence(REJECTED_CONSEQUENCE)
                    .help(
                        "write each size as an integer with the unit k, m or g. Write each percentage without %"));
      }
    }
  }

  private static void checkDefaultHeap(
      KafkaNode node, RecommendedHeap recommendation, Reporter reporter) {
    long limit = memoryLimit(node).map(Quantity::mebibytes).orElse(0L);
    if (limit > 0 && !recommendation.leavesTooLittlePageCache(DEFAULT_MEBIBYTES, limit)) {
      return;
    }
    boolean isKilled = limit > 0 && recommendation.isOomKilled(DEFAULT_MEBIBYTES, limit);
    Reporter.FindingBuilder report = reporter
        .at(
            node.container().envLocation(),
            HEAP_VARIABLE + " is not set in container "
                + Texts.quote(node.container().name())
                + (isKilled
                    ? ", and the default of 1 GiB does not fit into the memory limit of %sMi"
                        .formatted(limit)
                    : ""))
        .help(recommendation.help(limit));
    if (isKilled) {
      addOomKillConsequence(report, limit, recommendation);
    } else {
      report
          .impact(Impact.IN_PRODUCTION)
          .consequence("Kafka uses a heap of 1 GiB, regardless of the container's memory limit");
    }
  }

  /**
   * Adds the OOMKilled consequence to a finding. If Kafka's startup allocations fit into the limit,
   * the kernel kills it only later, as the heap fills up.
   */
  private static void addOomKillConsequence(
      Reporter.FindingBuilder report, long limit, RecommendedHeap recommendation) {
    if (recommendation.isKilledAtStart(limit)) {
      report.severity(Severity.ERROR).consequence("the kernel kills Kafka at startup (OOMKilled)");
    } else {
      report.markLatent().impact(Impact.DEGRADED).consequence(OOM_KILLED_CONSEQUENCE);
    }
  }

  private static void checkExplicitHeap(
      KafkaNode node,
      EnvVariable heap,
      String options,
      RecommendedHeap recommendation,
      Reporter reporter) {
    Optional<String> fault = !node.image().hasKnownEntrypoint()
        ? Optional.empty()
        : InvalidHeapOptions.findError(options);
    if (fault.isPresent()) {
      reporter
          .at(
              heap.valueLocation(),
              "%s is invalid, because %s".formatted(HEAP_VARIABLE, fault.get()))
          .severity(Severity.ERROR)
          .consequence(REJECTED_CONSEQUENCE)
          .help(heapHelp(node, recommendation)
              + ". Use the units k, m or g, and do not put quotes inside the value");
      return;
    }
    OptionalLong size = HeapSize.explicitMaxMebibytes(options);
    if (size.isEmpty()
        || checkMinimumHeap(node, heap, size.getAsLong(), recommendation, reporter)) {
      checkHeapAgainstMemoryLimit(node, heap.valueLocation(), options, recommendation, reporter);
    }
  }

  /** Returns whether the heap is large enough for Kafka to start. Reports an error if it is not. */
  private static boolean checkMinimumHeap(
      KafkaNode node,
      EnvVariable heap,
      long size,
      RecommendedHeap recommendation,
      Reporter reporter) {
    if (size < MIN_HEAP_MEBIBYTES) {
      reporter
          .at(
              heap.valueLocation(),
              "the maximum heap in %s is less than 2 MiB".formatted(HEAP_VARIABLE))
          .severity(Severity.ERROR)
          .consequence(REJECTED_CONSEQUENCE)
          .help(heapHelp(node, recommendation) + ". A number without a unit means bytes");
      return false;
    }
    Optional<Long> buffer = RecommendedHeap.cleanerBufferMebibytes(node);
    if (buffer.isPresent() && RecommendedHeap.isTooSmallForCleanerBuffer(size, buffer.get())) {
      reporter
          .at(
              heap.valueLocation(),
              "the heap of %sm is too small for the log cleaner, which allocates %s MiB"
                      .formatted(size, buffer.get())
                  + " (log.cleaner.dedupe.buffer.size)")
          .severity(Severity.ERROR)
          .consequence("the broker exits at startup with an OutOfMemoryError")
          .help(heapHelp(node, recommendation));
      return false;
    }
    return true;
  }

  private static void checkHeapAgainstMemoryLimit(
      KafkaNode node,
      SourceLocation location,
      String options,
      RecommendedHeap recommendation,
      Reporter reporter) {
    Optional<Quantity> limit = memoryLimit(node);
    OptionalLong largest = limit.isEmpty()
        ? OptionalLong.empty()
        : HeapSize.maxHeapMebibytes(options, limit.get().mebibytes());
    if (largest.isEmpty()) {
      return;
    }
    long heap = largest.getAsLong();
    long memory = limit.get().mebibytes();
    String shown = limit.get().toCanonicalForm();
    String leaves = "the heap of %sm leaves only %s MiB of the memory limit of %s"
        .formatted(heap, memory - heap, shown);
    if (heap >= memory || recommendation.isOomKilled(heap, memory)) {
      String message = heap >= memory
          ? "the heap of %sm does not fit into the memory limit of %s".formatted(heap, shown)
          : leaves
              + ", but the JVM needs %s MiB outside the heap".formatted(recommendation.overhead());
      addOomKillConsequence(
          reporter.at(location, message).help(recommendation.help(memory)), memory, recommendation);
    } else if (recommendation.leavesTooLittlePageCache(heap, memory)) {
      reporter
          .at(location, leaves)
          .impact(Impact.IN_PRODUCTION)
          .consequence(
              "reads and writes are slow, because too little memory is left for the page cache")
          .help(recommendation.help(memory));
    }
  }

  /** Returns the maximum heap size in MiB, or empty if it is unknown. */
  static OptionalLong findHeapMebibytes(KafkaNode node) {
    if (node.environment().isDefinitelyUnset(HEAP_VARIABLE)) {
      return node.image().hasKnownEntrypoint() && node.image().hasJava()
          ? OptionalLong.of(DEFAULT_MEBIBYTES)
          : OptionalLong.empty();
    }
    String options =
        node.environment().get(HEAP_VARIABLE).flatMap(EnvVariable::value).orElse("");
    return memoryLimit(node)
        .map(limit -> HeapSize.maxHeapMebibytes(options, limit.mebibytes()))
        .orElseGet(() -> HeapSize.explicitMaxMebibytes(options));
  }

  private static String heapHelp(KafkaNode node, RecommendedHeap recommendation) {
    return recommendation.help(memoryLimit(node).map(Quantity::mebibytes).orElse(0L));
  }

  private static Optional<Quantity> memoryLimit(KafkaNode node) {
    return Quantity.parse(node.container().node().textAt("resources", "limits", "memory"));
  }
}
