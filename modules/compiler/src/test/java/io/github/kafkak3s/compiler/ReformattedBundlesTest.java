package io.github.kafkak3s.compiler;

import static io.github.kafkak3s.compiler.ReleasedProjects.readCommittedBundles;
import static io.github.kafkak3s.compiler.ReleasedProjects.writeReleasedProject;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a YAML formatter changes nothing. {@code -Dkafka-k3s.seed} selects other formats. */
class ReformattedBundlesTest {
  private static final long SEED = Long.getLong("kafka-k3s.seed", 1);

  @TempDir
  private Path project;

  private record Outcome(
      Map<String, String> output,
      List<Change> effects,
      BundleChanges steps,
      Set<String> messages) {}

  @TestFactory
  Stream<DynamicTest> formattingDoesNotAffectSampleOfBundles() throws IOException {
    return ReleasedBundle.sample().map(this::toTest);
  }

  @Tag("slow")
  @TestFactory
  Stream<DynamicTest> formattingDoesNotAffectOtherBundles() throws IOException {
    return ReleasedBundle.allExceptSample().map(this::toTest);
  }

  private DynamicTest toTest(ReleasedBundle bundle) {
    return bundle.toDynamicTest(() -> assertSamePlanAndOutputAfterFormatting(bundle));
  }

  private void assertSamePlanAndOutputAfterFormatting(ReleasedBundle bundle) throws IOException {
    Random random = new Random(SEED * 31 + bundle.toString().hashCode());
    Map<String, String> files = writeReleasedProject(bundle, project);
    Path kafkaYaml = project.resolve("kafka.yaml");
    Files.writeString(kafkaYaml, editRandomly(Files.readString(kafkaYaml), random));
    Outcome expected = generate();

    RandomYamlFormatter formatter = new RandomYamlFormatter(random);
    files.replaceAll((name, text) -> name.endsWith(".yaml") ? formatter.format(text) : text);
    CaseFiles.replaceContents(project.resolve("deploy"), files);

    Outcome actual = generate();
    assertEquals(expected.effects(), actual.effects());
    assertEquals(expected.steps(), actual.steps());
    assertEquals(expected.messages(), actual.messages());
    assertEquals(expected.output(), actual.output());
  }

  private static String editRandomly(String text, Random random) {
    return switch (random.nextInt(3)) {
      case 0 -> text;
      case 1 ->
        text.replaceFirst("retention\\.ms: \\w+", "retention.ms: 172800000")
            .replaceFirst("partitions: [2-6]\\b", "partitions: 7");
      default -> text.replaceFirst("(?m)^spec:\n", "spec:\n  serviceMesh: exclude\n");
    };
  }

  private Outcome generate() {
    Findings findings = new Findings();
    CommittedBundles previous = readCommittedBundles(project);
    Compilation next = KafkaCompiler.compile(
            new SourceFiles(project, project.resolve("kafka.yaml")),
            previous,
            CompileOptions.GENERATE,
            findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    Planner planner = new Planner(next.files());
    BundleChanges steps =
        Transitions.compareBundles(previous, next.bundles(), Set.of(), findings, planner);
    // A plan without effects lists the files that generate rewrites.
    List<Change> effects = planner.changesByDirectory().values().stream()
        .flatMap(List::stream)
        .filter(change -> change.subject() != Change.Subject.FILE)
        .toList();
    return new Outcome(
        GoldenBundles.outputFiles(next),
        effects,
        steps,
        findings.sorted().stream().map(Finding::message).collect(Collectors.toSet()));
  }
}
