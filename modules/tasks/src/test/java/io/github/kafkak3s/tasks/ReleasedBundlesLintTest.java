package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.compiler.ReleasedProjects.writeReleasedProject;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.ReleasedBundle;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.Bundles;
import io.github.kafkak3s.lint.LintInput;
import io.github.kafkak3s.lint.LintRun;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lints the committed files of released bundles, whose scripts differ from today's. */
class ReleasedBundlesLintTest {
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();

  @TempDir
  private Path root;

  @TestFactory
  Stream<DynamicTest> understandsOneBundleOfEachDefaultsVersion() throws IOException {
    return ReleasedBundle.sample().map(each -> each.toDynamicTest(() -> assertUnderstood(each)));
  }

  @Tag("slow")
  @Tag("long")
  @TestFactory
  Stream<DynamicTest> understandsAllOtherBundles() throws IOException {
    return ReleasedBundle.allExceptSample()
        .map(each -> each.toDynamicTest(() -> assertUnderstood(each)));
  }

  private void assertUnderstood(ReleasedBundle released) throws IOException {
    Path project = Files.createTempDirectory(root, released.name());
    writeReleasedProject(released, project);
    List<ManifestModel> bundles = read(project.resolve("deploy"));
    List<KafkaNode> brokers = brokersOf(bundles);

    assertFalse(brokers.isEmpty());
    // Some fixtures expose an open listener on purpose.
    assertEquals(
        List.of(),
        lint(bundles).stream()
            .filter(each -> !each.rule().id().equals("KK8001"))
            .filter(
                each -> each.severity() == Severity.ERROR || each.rule().id().equals("KK7019"))
            .toList());
    for (KafkaNode broker : brokers) {
      assertEquals(List.of(), broker.resolvedPod().mainLaunch().unresolved());
      boolean hasExecProbe = broker.container().node().has("readinessProbe", "exec");
      assertEquals(hasExecProbe, InSyncProbe.isUsedBy(broker), broker.podName());
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '~', textBlock = """
      unmodified-kafka  ~ The readiness probe of a broker ~ Our probe
      unmodified-kafka  ~ does not respond to             ~ is silent on
      readiness-scripts ~ The readiness probe.            ~ Our probe.
      readiness-scripts ~ has stored no metadata          ~ has written nothing
      readiness-scripts ~ behind                          ~ lagging
      readiness-scripts ~ seq 15                          ~ seq 20
      free-space-check  ~ Kafka erases a log              ~ Kafka deletes a log
      free-space-check  ~ cannot start: No space          ~ stops: No space
      """)
  void rewordingAScriptChangesNoResult(String name, String text, String replacement)
      throws IOException {
    List<ManifestModel> before = readEdited(name, UnaryOperator.identity());

    List<ManifestModel> after = readEdited(name, file -> file.replace(text, replacement));

    assertNotEquals(textsOf(before), textsOf(after));
    assertEquals(readinessOf(before), readinessOf(after));
    assertEquals(fingerprintsOf(before), fingerprintsOf(after));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
      unmodified-kafka  ~ if [ "$behind" != 0 ]        ~ if false                            ~ UNKNOWN
      unmodified-kafka  ~ behind=$(echo                ~ unused=$(echo                       ~ UNKNOWN
      readiness-scripts ~ [ "$behind" = 0 ] ||         ~ # [ "$behind" = 0 ] ||              ~ UNKNOWN
      readiness-scripts ~ [ "$behind" = 0 ] || fail    ~ [ "$behind" = 0 ] || echo           ~ UNKNOWN
      readiness-scripts ~ [ "$behind" = 0 ] ||         ~ behind=0; [ "$behind" = 0 ] ||      ~ UNKNOWN
      readiness-scripts ~ [ "$behind" = 0 ] ||         ~ [ "$behind" = 0 ] || true ||        ~ UNKNOWN
      readiness-scripts ~ started=$(                   ~ exit 0; started=$(                  ~ UNKNOWN
      readiness-scripts ~ echo "$POD_NAME $*"          ~ return 0                            ~ UNKNOWN
      readiness-scripts ~ touch "$in_sync"             ~ true                                ~ UNKNOWN
      readiness-scripts ~ fail "has stored no metadata ~ echo "has stored no metadata        ~ IN_SYNC_ONCE
      readiness-scripts ~ rm -f "$in_sync"             ~ return 0                            ~ IN_SYNC_ONCE
      """)
  void removedCheckGetsNoCredit(String name, String text, String replacement, Readiness expected)
      throws IOException {
    List<ManifestModel> edited = readEdited(name, file -> file.replace(text, replacement));

    assertEquals(List.of(expected), readinessOf(edited));
    assertTrue(lint(edited).stream().noneMatch(finding -> finding.help().contains("tcpSocket")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '~', textBlock = """
      export KAFKA_HEAP_OPTS=-Xmx9g ~ KK7010
      rm -r /var/lib/kafka/data/*   ~ KK2118
      """)
  void checksTheEffectsOfAnEditedFreeSpaceCheck(String command, String rule) throws IOException {
    List<ManifestModel> edited = readEdited(
        "free-space-check",
        file -> file.replaceAll("(require_space /var/lib/kafka/data)\n", "$1; " + command + "\n"));

    List<String> rules =
        lint(edited).stream().map(finding -> finding.rule().id()).toList();

    assertTrue(rules.contains(rule), rules::toString);
  }

  private List<ManifestModel> readEdited(String name, UnaryOperator<String> edit)
      throws IOException {
    Map<String, String> files =
        CaseFiles.readFiles(CaseFiles.groupDirectory("released").resolve(name + "/deploy"));
    files.replaceAll((file, text) -> edit.apply(text));
    CaseFiles.replaceContents(root, files);
    return read(root);
  }

  private static List<ManifestModel> read(Path directory) {
    return ManifestReader.readBundles(directory, "", new Findings()).stream()
        .map(set -> ManifestModel.of(set, LintContext.NONE, CATALOGUES))
        .toList();
  }

  private static List<Finding> lint(List<ManifestModel> bundles) {
    LintRun run = new LintRun(RegisteredRule.all(), LocalDate.EPOCH, Baseline.empty(), true);
    bundles.forEach(
        bundle -> Bundles.lint(run, new LintInput(bundle, List.of()), LintSettings.DEFAULT));
    return run.finish(LintSettings.DEFAULT).findings();
  }

  private static List<KafkaNode> brokersOf(List<ManifestModel> bundles) {
    return bundles.stream()
        .flatMap(bundle -> bundle.firstNodePerWorkload().stream())
        .filter(KafkaNode::isBroker)
        .toList();
  }

  private static List<Readiness> readinessOf(List<ManifestModel> bundles) {
    return brokersOf(bundles).stream().map(InSyncProbe::readinessOf).distinct().toList();
  }

  private static List<String> fingerprintsOf(List<ManifestModel> bundles) {
    return lint(bundles).stream()
        .map(finding -> finding.identity().fingerprint())
        .toList();
  }

  private static List<String> textsOf(List<ManifestModel> bundles) {
    return bundles.stream()
        .flatMap(bundle -> bundle.set().texts().values().stream())
        .toList();
  }
}
