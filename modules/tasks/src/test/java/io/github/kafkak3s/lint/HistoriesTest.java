package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.report.ProofText;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Builds random histories of up to four commits, and deploys their green commits to a
 * {@link PartitionModel}, skipping some as Argo CD and Flux do. No failure within the claims of the
 * last green build may stop a write or lose a record, unless the output has named that condition.
 *
 * <p>{@code -Dkafka-k3s.histories=1000} sets the number of histories.
 */
@Tag("slow")
class HistoriesTest {
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();
  private static final List<RegisteredRule> RULES =
      Bundles.rulesWithIds("KK3006", "KK3501", "KK3502", "KK3503", "KK3505");
  private static final Pattern NAMES_A_RISK =
      Pattern.compile("writes stop|than lint reports|no longer checks");

  @Test
  void greenBuildHoldsForTheClusterThatItsHistoryLeaves() throws IOException {
    int count = Integer.getInteger("kafka-k3s.histories", 100);
    int histories = 0;
    int green = 0;
    int checkedFailures = 0;
    int named = 0;
    List<String> violations = new ArrayList<>();
    // Seed 430 drains so many brokers that some of them must keep replicas.
    for (int seed : IntStream.concat(IntStream.range(0, count), IntStream.of(430))
        .distinct()
        .toArray()) {
      History history = new History(seed);
      histories++;
      green += history.run() ? 1 : 0;
      history.findViolation().ifPresent(violations::add);
      checkedFailures += history.checkedFailures;
      named += history.hasNamedCondition ? 1 : 0;
    }

    System.out.printf(
        "%s histories, %s green in every commit, %s failures checked, %s with a named condition, %s violations%n",
        histories, green, checkedFailures, named, violations.size());
    assertEquals("", String.join("\n\n", violations.stream().limit(3).toList()));
    assertTrue(green > 0 && checkedFailures > 0);
  }

  /** The commits of one project. A commit whose build fails is abandoned. */
  private static final class History {
    private final int seed;
    private final Random random;
    private final PartitionModel cluster;
    private final Path project = Jimfs.newFileSystem(Configuration.unix()).getPath("/project");
    private final List<String> output = new ArrayList<>();
    private final List<String> commits = new ArrayList<>();
    private Optional<ManifestModel> head = Optional.empty();
    private int checkedFailures;
    private boolean hasNamedCondition;

    History(int seed) {
      this.seed = seed;
      this.random = new Random(new SplittableRandom(seed).nextLong());
      this.cluster = new PartitionModel(random);
    }

    /** Returns whether every build was green. */
    boolean run() throws IOException {
      Files.createDirectories(project);
      HistoryFile file = new HistoryFile();
      boolean isGreen = true;
      boolean isDeployed = true;
      for (int commit = 2 + random.nextInt(3); commit > 0; commit--) {
        HistoryFile next = file.copy();
        for (int edits = 1 + random.nextInt(commits.isEmpty() ? 6 : 3); edits > 0; edits--) {
          next.edit(random);
        }
        if (build(next.text())) {
          file = next;
          isDeployed = commits.size() == 1 || random.nextInt(4) > 0;
          if (isDeployed) {
            cluster.deploy(head.orElseThrow());
          }
        } else {
          isGreen = false;
        }
      }
      if (!isDeployed) {
        cluster.deploy(head.orElseThrow());
      }
      return isGreen;
    }

    private boolean build(String kafkaYaml) throws IOException {
      Path file = Files.writeString(project.resolve("kafka.yaml"), kafkaYaml);
      CommittedBundles committed = CommittedBundles.of(project.resolve("deploy"), "deploy");
      Findings findings = new Findings();
      Optional<Compilation> compiled = KafkaCompiler.compile(
          new SourceFiles(project, file), committed, CompileOptions.GENERATE, findings);
      if (compiled.isEmpty() || findings.hasErrors()) {
        return false;
      }
      Bundle bundle = compiled.get().bundles().get(0);
      BundleChanges changes =
          Transitions.compareBundles(committed, List.of(bundle), Set.of(), findings);
      ManifestModel model = ManifestModel.of(
          ManifestSet.of(bundle, "deploy/kafka", findings),
          LintContexts.of(compiled.get().clusters().get(bundle.directory())),
          CATALOGUES);
      if (findings.hasErrors()
          || Bundles.runRules(RULES, new LintInput(model, List.of())).stream()
              .anyMatch(each -> each.finding().severity() == Severity.ERROR)) {
        return false;
      }
      findings.sorted().forEach(finding -> output.add(finding.message()));
      changes
          .steps()
          .values()
          .forEach(steps -> steps.forEach(step -> output.add(step.instruction())));
      CaseFiles.replaceContents(project.resolve("deploy/kafka"), bundle.files());
      commits.add(kafkaYaml.replaceAll("(?m)^(?!    pool|  drain|  config|  topics).*\n", ""));
      head = Optional.of(model);
      return true;
    }

    Optional<String> findViolation() {
      if (head.isEmpty()) {
        return Optional.empty();
      }
      Proof proof = Proof.of(head.get()).get(0);
      String headline = ProofText.lines(proof).get(0);
      for (Capability capability : List.of(Capability.WRITES, Capability.DURABILITY)) {
        for (FailureType type : List.of(FailureType.POD, FailureType.NODE, FailureType.ZONE)) {
          int claimed = proof
              .smallestFailure(capability, type)
              .map(MinimalFailure::toleratedFailures)
              .orElse(0);
          for (Set<Integer> failed : cluster.failures(claimed, type == FailureType.ZONE)) {
            checkedFailures += failed.isEmpty() ? 0 : 1;
            for (PartitionModel.Topic topic : cluster.topics()) {
              boolean breaks = capability == Capability.WRITES
                  ? cluster.stopsWrites(topic, failed)
                  : cluster.losesRecords(topic, failed);
              if (breaks && !isNamed(topic.name(), headline)) {
                return Optional.of(
                    "seed %s: %s should survive %s %s failures, but brokers %s break %s%n%s"
                        .formatted(
                            seed,
                            capability,
                            claimed,
                            type,
                            failed,
                            topic,
                            String.join("---\n", commits)));
              }
              hasNamedCondition |= breaks;
            }
          }
        }
      }
      return Optional.empty();
    }

    /** Returns whether the output has named the topic, or its kind, together with the risk. */
    private boolean isNamed(String topic, String headline) {
      String quoted = "topic \"" + topic + "\"";
      if (headline.replaceFirst("^.*?(exempt|$)", "").contains(quoted)) {
        return true;
      }
      List<String> names =
          topic.startsWith("__") ? List.of(topic) : List.of(quoted, "topics with default settings");
      return output.stream()
          .anyMatch(text -> names.stream().anyMatch(text::contains)
              && NAMES_A_RISK.matcher(text).find());
    }
  }
}
