package io.github.kafkak3s.lint;

import static io.github.kafkak3s.core.diagnostics.InputRules.STALE_OUTPUT;
import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.INFO;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a lint run filters and counts findings: suppressions, rule overrides and the baseline.
 */
class LintRunTest {
  private static final LocalDate TODAY = LocalDate.of(2027, 1, 31);
  private static final String BROKER_MANIFEST = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 2
        template:
          spec:
            containers:
            - name: kafka
              image: apache/kafka:latest
              volumeMounts: [{name: data, mountPath: /tmp}]
      """;

  /** The context of a generated bundle, in which an unpinned image is an error. */
  private static final LintContext GENERATED_CONTEXT = new LintContext(
      Optional.empty(),
      Optional.empty(),
      Optional.empty(),
      Optional.empty(),
      Set.of(),
      true,
      List.of(),
      Optional.empty());

  private static final SourceLocation OVERRIDE_LOCATION =
      new SourceLocation("kafka.yaml", 9, 5, "/spec/lint/rules/KK7004");

  private static LintRun newLintRun(Baseline baseline, boolean keepsAll) {
    return new LintRun(Bundles.rulesWithIds("KK7004", "KK9001"), TODAY, baseline, keepsAll);
  }

  private static LintReport lint(String text, LintSettings settings, Baseline baseline) {
    LintRun run = newLintRun(baseline, false);
    Bundles.lint(run, Bundles.parse("a", Map.of("kafka.yaml", text), GENERATED_CONTEXT), settings);
    return run.finish(settings);
  }

  private static List<String> lint(String text) {
    return formatFindings(lint(text, LintSettings.DEFAULT, Baseline.empty()));
  }

  private static List<String> formatFindings(LintReport report) {
    return report.findings().stream().map(RuleCase::formatFinding).toList();
  }

  private static String brokerWithComment(String line, String comment) {
    return BROKER_MANIFEST.replace(line, line + " " + comment);
  }

  @Test
  void countsFindingsBySeverity() {
    LintReport report = lint(BROKER_MANIFEST, LintSettings.DEFAULT, Baseline.empty());
    assertEquals(
        List.of("a/kafka.yaml:8 KK7004 warning", "a/kafka.yaml:11 KK9001 error"),
        formatFindings(report));
    assertEquals(Map.of(ERROR, 1, WARNING, 1, INFO, 0), report.counts());
    assertEquals(1, report.rootCauseCount());
    assertTrue(report.isFailure());
    assertEquals("1 error, 1 warning, 0 infos in 1 file", report.summary());
    assertEquals("apps StatefulSet kafka", report.findings().get(0).identity().object());
    assertEquals("/spec/template/spec", report.findings().get(0).identity().pointer());
  }

  private static List<ManifestSet> writeAndReadManifests(Path directory, Map<String, String> texts)
      throws IOException {
    for (Map.Entry<String, String> text : texts.entrySet()) {
      Path file = directory.resolve(text.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, text.getValue());
    }
    return ManifestReader.readBundles(directory, "", new Findings());
  }

  @Test
  void reportsSharedBaseOnceForSeveralOverlays(@TempDir Path directory) throws IOException {
    Map<String, String> texts = Map.of(
        "base/kafka.yaml", BROKER_MANIFEST,
        "base/kustomization.yaml", "resources: [kafka.yaml]\n",
        "overlays/dev/kustomization.yaml", "resources: [../../base]\n",
        "overlays/prod/kustomization.yaml", "resources: [../../base]\n");
    List<ManifestSet> sets = writeAndReadManifests(directory, texts);
    assertEquals(2, sets.size());
    LintRun run = newLintRun(Baseline.empty(), false);
    for (ManifestSet set : sets) {
      ManifestModel overlay = ManifestModel.of(set, LintContext.NONE, new OptionCatalogues());
      Bundles.lint(run, new LintInput(overlay, List.of()), LintSettings.DEFAULT);
    }
    assertEquals(
        List.of("base/kafka.yaml:8 KK7004 warning", "base/kafka.yaml:11 KK9001 warning"),
        formatFindings(run.finish(LintSettings.DEFAULT)));
  }

  @Test
  void baselineIsUnaffectedByOverlayRenames(@TempDir Path directory) throws IOException {
    Map<String, String> texts = Map.of(
        "base/kafka.yaml",
            BROKER_MANIFEST.replace("  replicas", "  serviceName: kafka\n  replicas"),
        "base/service.yaml", "{apiVersion: v1, kind: Service, metadata: {name: kafka}}\n",
        "base/kustomization.yaml", "resources: [kafka.yaml, service.yaml]\n");
    String overlay = "resources: [../base]\nimages: [{name: busybox, newTag: 1.0}]\n";
    String naming = "namespace: dev\nnamePrefix: dev-\nnameSuffix: -eu\n";
    String before = baselineTextFor(directory, texts, overlay);
    assertEquals(5, before.lines().count(), before);
    assertEquals(before, baselineTextFor(directory, texts, overlay + naming));
  }

  private static String baselineTextFor(Path directory, Map<String, String> texts, String overlay)
      throws IOException {
    Map<String, String> all = new HashMap<>(texts);
    all.put("overlay/kustomization.yaml", overlay);
    LintRun run = new LintRun(
        Bundles.rulesWithIds("KK7004", "KK9001", "KK9008", "KK1004"),
        TODAY,
        Baseline.empty(),
        true);
    ManifestModel bundle = ManifestModel.of(
        writeAndReadManifests(directory, all).get(0), LintContext.NONE, new OptionCatalogues());
    Bundles.lint(run, new LintInput(bundle, List.of()), LintSettings.DEFAULT);
    return run.baselineText("", "./");
  }

  @Test
  void ignoreCommentAppliesToSameOrNextLine() {
    String image = "apache/kafka:latest";
    List<String> rest = List.of("a/kafka.yaml:8 KK7004 warning");
    assertEquals(rest, lint(brokerWithComment(image, "# kafka-k3s:ignore KK9001 a test bed")));
    assertEquals(
        rest, lint(brokerWithComment(image, "#kafka-k3s:ignore mutable-image -- a test bed")));
    assertEquals(
        rest,
        lint(brokerWithComment(image, "# kafka-k3s:ignore KK9001 until=2027-01-31 the last day")));
    String both = BROKER_MANIFEST
        .replace("        image", "        # kafka-k3s:ignore KK9001 a test bed\n        image")
        .replace("    spec:", "    # kafka-k3s:ignore KK7004 it holds no data\n    spec:");
    assertEquals(List.of(), lint(both));
    LintReport report = lint(both, LintSettings.DEFAULT, Baseline.empty());
    assertEquals(2, report.suppressed());
    assertFalse(report.isFailure());
  }

  @Test
  void stackedIgnoreCommentsApplyToLineBelow() {
    String text = BROKER_MANIFEST.replace(
        "        image",
        "        # kafka-k3s:ignore KK9001 a test bed\n"
            + "        # kafka-k3s:ignore KK9002 in vain\n"
            + "        # an image of our own\n        image");
    assertEquals(
        List.of("a/kafka.yaml:8 KK7004 warning", "a/kafka.yaml:12 KK0009 warning"), lint(text));
    String apart = text.replace("        # an image of our own\n", "\n");
    assertEquals(4, lint(apart).size());
  }

  @Test
  void partialRunDoesNotReportUnusedSuppressions() {
    Map<String, String> comment =
        Map.of("kafka.yaml", "# kafka-k3s:ignore KK9002 for prod\nx: 1\n");
    LintRun part = newLintRun(Baseline.empty(), false);
    part.addSuppressionComments(comment);
    assertEquals(List.of(), formatFindings(part.finishPartialRun()));
    LintRun whole = newLintRun(Baseline.empty(), false);
    whole.addSuppressionComments(comment);
    assertEquals(
        List.of("kafka.yaml:1 KK0009 warning"), formatFindings(whole.finish(LintSettings.DEFAULT)));
    assertEquals(
        Set.of(new SourceLocation("kafka.yaml", 1, 1, "")), whole.unusedSuppressionLocations());
  }

  @Test
  void appliesIgnoreCommentsOfCopiedManifest() {
    Origin original = value -> Optional.of(new Origin.Source(
        new SourceLocation(
            "k8s/own.yaml", value.location().line() - 1, value.location().column(), ""),
        false));
    String text = "# header\n"
        + brokerWithComment(
            "image: apache/kafka:latest", "# kafka-k3s:ignore KK9001,KK9002 a test bed");
    LintRun run = newLintRun(Baseline.empty(), false);
    Bundles.lint(
        run,
        Bundles.parse("a", Map.of("kafka.yaml", text), LintContext.NONE),
        LintSettings.DEFAULT,
        original);
    assertEquals(
        List.of("k8s/own.yaml:8 KK7004 warning", "k8s/own.yaml:11 KK0009 warning"),
        formatFindings(run.finish(LintSettings.DEFAULT)));
  }

  @Test
  void ignoreAnnotationSuppressesFindingsInItsObject() {
    String annotated = BROKER_MANIFEST.replace(
        "  name: kafka\nspec",
        "  name: kafka\n  annotations:\n"
            + "    kafka-k3s/ignore: 'KK9001 a test bed; KK7004 until=2028-01-01 no data'\nspec");
    assertEquals(List.of(), lint(annotated));
    assertEquals(
        List.of("a/kafka.yaml:10 KK7004 warning", "a/kafka.yaml:13 KK9001 error"),
        lint(annotated.replace("KK9001", "KK9002").replace("KK7004", "KK7001")).stream()
            .filter(line -> !line.contains("KK0009"))
            .toList());
  }

  @Test
  void doesNotReportSuppressionsInUnappliedFilesAsUnused() {
    String example = """
        # kafka-k3s:ignore KK8004 an example
        apiVersion: v1
        kind: Secret
        metadata:
          name: login
          annotations: {kafka-k3s/ignore: KK9005 to copy}
        """;
    String kustomization = "resources: [kafka.yaml]\n";
    Map<String, String> texts = Map.of(
        "kafka.yaml",
        BROKER_MANIFEST,
        "kustomization.yaml",
        kustomization,
        "example.yaml",
        example,
        "other.yaml",
        example.replace("KK9005", "KK1005"));
    LintRun run = new LintRun(Bundles.rulesWithIds("KK9005"), TODAY, Baseline.empty(), false);
    Bundles.lint(run, Bundles.parse("a", texts, LintContext.NONE), LintSettings.DEFAULT);
    assertEquals(
        List.of("a/other.yaml:2 KK9005 warning"), formatFindings(run.finish(LintSettings.DEFAULT)));
  }

  @Test
  void reportsInvalidOrUnusedSuppressions() {
    String image = "apache/kafka:latest";
    String unmoved = "a/kafka.yaml:11 KK9001 error";
    for (String comment : List.of(
        "# kafka-k3s:ignore KK9001",
        "# kafka-k3s:ignore KK9001 until=2027-01-30 expired",
        "# kafka-k3s:ignore KK9001 until=tomorrow no date",
        "# kafka-k3s:ignore KK7004 of another line",
        "# kafka-k3s:ignore KK9999 of no rule",
        "# kafka-k3s:ignore")) {
      List<String> found = lint(brokerWithComment(image, comment));
      assertTrue(found.contains(unmoved), comment);
      assertTrue(found.contains("a/kafka.yaml:11 KK0009 warning"), comment + found);
      assertEquals(3, found.size(), comment);
    }
    assertEquals(
        2,
        lint(brokerWithComment(image, "# see kafka-k3s:ignore KK9001 in the manual"))
            .size());
  }

  @Test
  void ruleOverridesChangeSeverityOrDisableRule() {
    LintSettings settings = settingsWithOverride("KK7004", Optional.of(ERROR), "outages cost us");
    assertEquals(
        List.of("a/kafka.yaml:8 KK7004 error", "a/kafka.yaml:11 KK9001 error"),
        formatFindings(lint(BROKER_MANIFEST, settings, Baseline.empty())));
    assertEquals(
        List.of("a/kafka.yaml:11 KK9001 error"),
        formatFindings(lint(
            BROKER_MANIFEST,
            settingsWithOverride("short-grace", Optional.empty(), "no data"),
            Baseline.empty())));
    String calm = BROKER_MANIFEST.replace(
        "      containers", "      terminationGracePeriodSeconds: 90\n      containers");
    assertEquals(
        List.of("a/kafka.yaml:12 KK9001 error", "kafka.yaml:9 KK0009 warning"),
        formatFindings(lint(
            calm, settingsWithOverride("KK7004", Optional.empty(), "no data"), Baseline.empty())));
    assertEquals(
        3,
        lint(
                BROKER_MANIFEST,
                settingsWithOverride("KK7004", Optional.empty(), " "),
                Baseline.empty())
            .totalFindings());
    assertEquals(
        3,
        lint(
                BROKER_MANIFEST,
                settingsWithOverride("short-grance", Optional.empty(), "x"),
                Baseline.empty())
            .totalFindings());
  }

  private static LintSettings settingsWithOverride(
      String rule, Optional<Severity> severity, String reason) {
    return new LintSettings(
        Map.of(rule, new LintSettings.SeverityOverride(severity, reason, OVERRIDE_LOCATION)),
        Optional.of(ERROR));
  }

  @Test
  void omitsIgnoredInfos() {
    String tagged = BROKER_MANIFEST.replace(":latest", ":4.3.1");
    String grace = "a/kafka.yaml:8 KK7004 warning";
    LintSettings ignoredInfos =
        new LintSettings(Map.of(), Optional.of(INFO), Set.of("KK9001", "KK7004"), false);
    LintReport report = lint(tagged, ignoredInfos, Baseline.empty());
    assertEquals(List.of(grace), formatFindings(report));
    assertEquals(0, report.counts().get(INFO));
    assertEquals(
        2,
        lint(BROKER_MANIFEST, ignoredInfos, Baseline.empty()).totalFindings(),
        "errors are never ignored as infos");
    // A suppression that matches an ignored info finding must not be reported as unused.
    String suppressed = tagged.replace(":4.3.1", ":4.3.1 # kafka-k3s:ignore KK9001 a test bed");
    assertEquals(List.of(grace), formatFindings(lint(suppressed, ignoredInfos, Baseline.empty())));
    LintRun before = newLintRun(Baseline.empty(), true);
    Bundles.lint(
        before,
        Bundles.parse("a", Map.of("kafka.yaml", tagged), LintContext.NONE),
        LintSettings.DEFAULT);
    Baseline baseline = Baseline.parse("baseline.txt", before.baselineText("", "./"), "./");
    assertEquals(List.of(), formatFindings(lint(tagged, ignoredInfos, baseline)));
    for (Optional<Severity> weight : List.of(Optional.of(ERROR), Optional.<Severity>empty())) {
      LintSettings decided = new LintSettings(
          settingsWithOverride("KK9001", weight, "why").rules(),
          ignoredInfos.failOn(),
          ignoredInfos.ignoredInfos(),
          false);
      assertEquals(
          weight.isEmpty() ? List.of(grace) : List.of(grace, "a/kafka.yaml:11 KK9001 error"),
          formatFindings(lint(tagged, decided, Baseline.empty())));
    }
  }

  @Test
  void failsAtOrAboveFailOnSeverity() {
    String calm = BROKER_MANIFEST.replace(":latest", ":4.3.1@sha256:" + "0".repeat(64));
    assertFalse(lint(calm, LintSettings.DEFAULT, Baseline.empty()).isFailure());
    LintSettings strict = LintSettings.DEFAULT.withFailOn(Optional.of(WARNING));
    assertTrue(lint(calm, strict, Baseline.empty()).isFailure());
    LintSettings never = LintSettings.DEFAULT.withFailOn(Optional.empty());
    assertFalse(lint(BROKER_MANIFEST, never, Baseline.empty()).isFailure());
  }

  @Test
  void baselineStaysValidWhenMoreSpecificRuleIsAdded() {
    String claim = BROKER_MANIFEST.replace("apache/kafka:latest", "apache/kafka:4.1.1") + """
                env:
                - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                - {name: KAFKA_LOG_DIRS, value: /data/logs}
                volumeMounts:
                - {name: data, mountPath: /data}
          volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce]}
        """;
    LintInput subject = Bundles.parse("a", Map.of("kafka.yaml", claim), LintContext.NONE);
    LintRun before = new LintRun(Bundles.rulesWithIds("KK6001"), TODAY, Baseline.empty(), true);
    Bundles.lint(before, subject, LintSettings.DEFAULT);
    LintRun after = new LintRun(
        Bundles.rulesWithIds("KK6001", "KK6011"),
        TODAY,
        Baseline.parse("baseline.txt", before.baselineText("", "./"), "./"),
        false);
    Bundles.lint(after, subject, LintSettings.DEFAULT);
    assertEquals(
        List.of("a/kafka.yaml:18 KK6011 warning"),
        formatFindings(after.finish(LintSettings.DEFAULT)));
  }

  @Test
  void baselineMatchesMovedLinesButNotChangedValues() {
    LintRun first = newLintRun(Baseline.empty(), true);
    Bundles.lint(
        first,
        Bundles.parse("a", Map.of("kafka.yaml", BROKER_MANIFEST), LintContext.NONE),
        LintSettings.DEFAULT);
    String text = first.baselineText("", "./");
    assertEquals(3, text.lines().count(), text);
    String moved =
        "# a comment\n\n" + BROKER_MANIFEST.replace("  replicas: 2", "  # two\n  replicas: 2");
    assertEquals(BROKER_MANIFEST.lines().count() + 3, moved.lines().count());
    LintReport same = lint(moved, LintSettings.DEFAULT, Baseline.parse("baseline.txt", text, "./"));
    assertEquals(List.of(), formatFindings(same));
    assertEquals(2, same.baselined());
    assertFalse(same.isFailure());
    String other = BROKER_MANIFEST.replace("apache/kafka:latest", "apache/kafka");
    assertEquals(
        List.of("a/kafka.yaml:11 KK9001 error", "baseline.txt:3 KK0009 warning"),
        formatFindings(
            lint(other, LintSettings.DEFAULT, Baseline.parse("baseline.txt", text, "./"))));
  }

  @Test
  void baselineMatchesAfterSeverityChange() {
    LintRun before = newLintRun(Baseline.empty(), true);
    Bundles.lint(
        before,
        Bundles.parse("a", Map.of("kafka.yaml", BROKER_MANIFEST), GENERATED_CONTEXT),
        LintSettings.DEFAULT);
    Baseline baseline = Baseline.parse("baseline.txt", before.baselineText("", "./"), "./");
    LintRun now = newLintRun(baseline, false);
    Bundles.lint(
        now,
        Bundles.parse("a", Map.of("kafka.yaml", BROKER_MANIFEST), LintContext.NONE),
        LintSettings.DEFAULT);
    assertEquals(List.of(), formatFindings(now.finish(LintSettings.DEFAULT)));
  }

  @Test
  void severalDirectoriesShareOneBaselineFile() {
    LintRun run = newLintRun(Baseline.empty(), true);
    Bundles.lint(
        run,
        Bundles.parse("a", Map.of("kafka.yaml", BROKER_MANIFEST), LintContext.NONE),
        LintSettings.DEFAULT);
    String orders = run.baselineText("", "orders/");
    String both = run.baselineText(orders, "billing/");
    assertEquals(5, both.lines().count(), both);
    assertTrue(both.lines().toList().containsAll(orders.lines().toList()), both);
    assertEquals(both, run.baselineText(both, "orders/"));
    LintRun mended = newLintRun(Baseline.empty(), true);
    assertEquals(orders, mended.baselineText(both, "billing/"));
    String calm = BROKER_MANIFEST.replace("apache/kafka:latest", "apache/kafka:4.1.1");
    assertEquals(
        List.of("a/kafka.yaml:11 KK9001 info", "baseline.txt:5 KK0009 warning"),
        formatFindings(
            lint(calm, LintSettings.DEFAULT, Baseline.parse("baseline.txt", both, "orders/"))));
  }

  @Test
  void readsBaselineInOlderFormat() {
    LintRun run = newLintRun(Baseline.empty(), true);
    Bundles.lint(
        run,
        Bundles.parse("a", Map.of("kafka.yaml", BROKER_MANIFEST), LintContext.NONE),
        LintSettings.DEFAULT);
    String now = run.baselineText("", "./");
    String before = now.replace(" ./ ", " ");
    assertEquals(
        List.of(),
        formatFindings(lint(
            BROKER_MANIFEST, LintSettings.DEFAULT, Baseline.parse("baseline.txt", before, "./"))));
    assertEquals(now, run.baselineText(before, "./"));
  }

  @Test
  void staleOutputIsNeverBaselined() {
    Finding stale =
        new Finding(STALE_OUTPUT, ERROR, SourceLocation.ofFile("kafka.yaml"), "it is stale", "");
    LintRun first = newLintRun(Baseline.empty(), true);
    first.add(stale, LintSettings.DEFAULT);
    assertEquals(1, first.baselineText("", "./").lines().count());
  }

  @Test
  void keepsMostSevereFindingsAndCountsAllWhenOverLimit() {
    LintRun run = newLintRun(Baseline.empty(), false);
    for (int i = 0; i < LintRun.MAX_FINDINGS + 10; i++) {
      Bundles.lint(
          run,
          Bundles.parse("b" + i, Map.of("kafka.yaml", BROKER_MANIFEST), GENERATED_CONTEXT),
          LintSettings.DEFAULT);
    }
    LintReport report = run.finish(LintSettings.DEFAULT);
    assertEquals(2 * (LintRun.MAX_FINDINGS + 10), report.totalFindings());
    assertEquals(LintRun.MAX_FINDINGS, report.findings().size());
    assertTrue(report.findings().stream().allMatch(each -> each.severity() == ERROR));
    assertEquals(
        report.findings().size(),
        report.findings().stream()
            .map(finding -> finding.identity().fingerprint())
            .distinct()
            .count());
  }

  @Test
  void reportsFindingOutsideAnyBundle() {
    LintRun run = newLintRun(Baseline.empty(), false);
    Finding finding = new Finding(
        RuleTable.rule("KK7004"),
        WARNING,
        SourceLocation.ofFile("deploy/x.yaml"),
        "it is stale",
        "");
    run.add(finding, LintSettings.DEFAULT);
    LintReport report = run.finish(LintSettings.DEFAULT);
    assertEquals(List.of("deploy/x.yaml:0 KK7004 warning"), formatFindings(report));
    assertEquals("deploy/x.yaml", report.findings().get(0).identity().object());
  }

  @Test
  void acceptsRetiredRuleIdsInSuppressions() {
    String number = BROKER_MANIFEST.replace(
        "        image",
        "        # kafka-k3s:ignore KK3511,uneven-racks a small one\n"
            + "        args: [3] # kafka-k3s:ignore KK9013 it is replaced by KK1004\n        image");
    LintSettings settings = new LintSettings(
        Map.of(
            "KK6013",
            new LintSettings.SeverityOverride(Optional.empty(), "a test bed", OVERRIDE_LOCATION)),
        Optional.empty());
    Baseline baseline = Baseline.parse("b.txt", "0".repeat(32) + " ./ KK3512 a.yaml\n", "./");
    LintRun run = new LintRun(Bundles.rulesWithIds("KK1004"), TODAY, baseline, false);
    Bundles.lint(run, Bundles.parse("a", Map.of("kafka.yaml", number), LintContext.NONE), settings);
    assertEquals(Set.of(), run.unusedSuppressionLocations());
    LintReport report = run.finish(settings);
    assertEquals(List.of(), formatFindings(report));
    assertEquals(1, report.suppressed());
  }

  @Test
  void baselineEntryOfRetiredRuleMatchesItsSuccessor() {
    String number = BROKER_MANIFEST.replace("        image", "        args: [3]\n        image");
    LintInput subject = Bundles.parse("a", Map.of("kafka.yaml", number), LintContext.NONE);
    String key = Bundles.runRules(Bundles.rulesWithIds("KK1004"), subject)
        .get(0)
        .withFingerprintKey()
        .key();
    String before = Fingerprint.hash(key.replace("KK1004", "KK9013")) + " ./ KK9013 kafka\n";
    Baseline baseline = Baseline.parse("b.txt", before, "./");
    LintRun run = new LintRun(Bundles.rulesWithIds("KK1004"), TODAY, baseline, false);
    Bundles.lint(run, subject, LintSettings.DEFAULT);
    assertEquals(List.of(), formatFindings(run.finish(LintSettings.DEFAULT)));
  }
}
