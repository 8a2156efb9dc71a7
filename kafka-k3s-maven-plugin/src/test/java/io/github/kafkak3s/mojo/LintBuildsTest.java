package io.github.kafkak3s.mojo;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the parameters and the reports of {@code lint}. */
class LintBuildsTest extends EmbeddedBuildCases {
  private static final List<String> REPORTS = List.of(
      "lint.sarif",
      "lint.json",
      "lint-junit.xml",
      "lint-checkstyle.xml",
      "gl-code-quality-report.json");
  private static final List<String> PLATFORM_MODULES = List.of("payments", "billing");
  private static final String LINT_MANIFESTS = "kafka-k3s:lint -Dkafka-k3s.manifests=manifests";

  @BeforeEach
  void createCheckout() throws IOException {
    copyProject("lint");
    // Mark the directory as the root of a Git checkout, in the form that a worktree uses.
    Files.writeString(directory.resolve(".git"), "gitdir: elsewhere");
  }

  @Test
  void failsUntilManifestsAreGenerated() throws Exception {
    mvn("kafka-k3s:lint")
        .failed()
        .prints("kafka.yaml: error KK9018 stale-output: deploy is out of date with kafka.yaml: 13"
            + " files differ")
        .prints("help: run mvn kafka-k3s:generate");
    mvn("kafka-k3s:generate kafka-k3s:lint").passed().prints("kafka.yaml: no findings in 12 files");

    for (String report : REPORTS) {
      assertFalse(read("target/kafka-k3s/" + report).isEmpty(), report);
    }
  }

  @Test
  void reportsFindingsInThirdPartyManifests() throws Exception {
    mvn(LINT_MANIFESTS + " -Dkafka-k3s.reportDirectory=target/third-party")
        .failed()
        .prints("manifests/kafka.yaml:14:16: warning KK9001 mutable-image: ");

    assertAllReportsContain("target/third-party", "KK9001");
  }

  @Test
  void baselineAcceptsKnownFindings() throws Exception {
    String lint = LINT_MANIFESTS + " -Dkafka-k3s.baseline=baseline.txt";

    mvn(lint + " -Dkafka-k3s.updateBaseline").passed();

    assertContains("KK9001 apps StatefulSet kafka ", read("baseline.txt"));
    mvn(lint + " -Dkafka-k3s.formats=none")
        .passed()
        .printsMatch("manifests: no findings .* in the baseline");
  }

  @Test
  void fixEditsKafkaYamlAndFailsForStaleManifests() throws Exception {
    mvn("kafka-k3s:lint -Dkafka-k3s.file=fix.yaml -Dkafka-k3s.outputDirectory=fixed -Dkafka-k3s.fix")
        .failed()
        .prints("Fixed KK7004 short-grace: StatefulSet \"kafka\" gives Kafka only 9 s to shut down")
        .prints("+++ fix.yaml (fixed)");

    assertContains("terminationGracePeriodSeconds: 120} # soon", read("fix.yaml"));
  }

  @Test
  void reportsErrorsOfFileThatDoesNotCompile() throws Exception {
    mvn("kafka-k3s:lint -Dkafka-k3s.file=broken.yaml -Dkafka-k3s.reportDirectory=target/broken")
        .failed()
        .prints("  7 |     kafka: {replics: 3, storage: {size: 10Gi}}");

    assertAllReportsContain("target/broken", "KK0002");
  }

  @Test
  void failsForDirectoryWithOnlyReports() throws Exception {
    mvn("kafka-k3s:lint").failed();
    assertTrue(exists("target/kafka-k3s/lint.json"));

    mvn("kafka-k3s:lint -Dkafka-k3s.manifests=target")
        .failed()
        .prints("kafka-k3s.manifests: there are no manifests in target");
  }

  /**
   * Checks the requirements of GitHub's upload action for several files (github/codeql-action,
   * upload-lib and fingerprints).
   */
  @Test
  void sarifReportsOfModulesCanBeUploadedTogether() throws Exception {
    lintPlatform();

    for (String module : PLATFORM_MODULES) {
      JsonNode sarif = readReport(module, "lint.sarif");
      assertEquals("2.1.0", sarif.get("version").asString());
      assertEquals(1, sarif.get("runs").size());
      JsonNode run = sarif.at("/runs/0");
      // GitHub keeps one run per tool and id, and the ids must differ by more than punctuation.
      assertEquals(
          "kafka-k3s/platform/" + module + "/", run.at("/automationDetails/id").asString());
      assertTrue(run.get("results").isArray());
      assertFalse(run.get("results").isEmpty());
      for (JsonNode result : run.get("results")) {
        // The action computes GitHub's own fingerprint, and warns if the report has another value.
        assertEquals(
            List.of("kafka-k3s/v1"),
            List.copyOf(result.get("partialFingerprints").propertyNames()));
        JsonNode location = result.at("/locations/0/physicalLocation");
        assertTrue(location.at("/region/startLine").asInt() >= 1);
        assertIsFile(URLDecoder.decode(location.at("/artifactLocation/uri").asString(), UTF_8));
      }
    }
  }

  /** GitLab merges the findings of all modules. */
  @Test
  void gitLabFingerprintsAreUniqueAcrossModules() throws Exception {
    lintPlatform();

    Set<String> fingerprints = new HashSet<>();
    for (String module : PLATFORM_MODULES) {
      for (JsonNode issue : readReport(module, "gl-code-quality-report.json")) {
        assertTrue(fingerprints.add(issue.get("fingerprint").asString()), issue::toString);
        assertIsFile(issue.at("/location/path").asString());
      }
    }
    assertFalse(fingerprints.isEmpty());
  }

  @Test
  void checkstylePathsStartAtCheckoutAndJsonPathsAtBuild() throws Exception {
    lintPlatform();

    assertContains(
        "<file name=\"platform/payments/kafka.yaml\">",
        read("platform/reports/payments/lint-checkstyle.xml"));
    JsonNode findings = readReport("payments", "lint.json").get("findings");
    assertTrue(findings.findValuesAsString("file").contains("payments/kafka.yaml"));
  }

  /** Lints two modules of a build that is not at the root of the checkout. */
  private void lintPlatform() throws Exception {
    mvnIn(directory.resolve("platform"), "kafka-k3s:lint -Dkafka-k3s.reportDirectory=reports")
        .failed();
  }

  private JsonNode readReport(String module, String name) throws IOException {
    return JsonMapper.shared().readTree(read("platform/reports/" + module + "/" + name));
  }

  private void assertIsFile(String path) {
    assertTrue(Files.isRegularFile(directory.resolve(path)), path);
  }

  private void assertAllReportsContain(String reportDirectory, String rule) throws IOException {
    for (String report : REPORTS) {
      assertContains(rule, read(reportDirectory + "/" + report));
    }
  }
}
