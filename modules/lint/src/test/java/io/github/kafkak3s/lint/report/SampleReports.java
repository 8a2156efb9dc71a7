package io.github.kafkak3s.lint.report;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.INFO;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.Bundles;
import io.github.kafkak3s.lint.LintInput;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.LintRun;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.lint.proof.AffectedComponent;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.K3sDependencies;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.Premise;
import io.github.kafkak3s.lint.proof.Premises;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.manifests.nodes.Readiness;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sample lint reports for the report format tests. */
final class SampleReports {
  /** A string that breaks any writer that fails to escape its output. */
  static final String NEEDS_ESCAPING =
      "\"quoted\" <b>&amp; \\ \u0001\u001b[31m \t 100% a,b: é 😀 \n:: ]]> \u2028\uFFFE";

  private static final Path SEED_MANIFESTS_DIRECTORY =
      CaseFiles.groupDirectory("lint/hand-written/manifests");

  private static final Rule NO_WRITE_SLACK_RULE =
      rule("KK3501", "no-write-slack", Impact.UNAVAILABLE, ERROR, "any restart stalls acks=all");
  private static final Rule SHORT_GRACE_RULE =
      rule("KK7004", "short-grace", Impact.UNAVAILABLE, WARNING, "less than 60 s");
  private static final Rule NO_PRIORITY_RULE =
      rule("KK7007", "no-priority", Impact.UNAVAILABLE, INFO, "no priority class");
  private static final Rule MUTABLE_IMAGE_RULE =
      rule("KK9001", "mutable-image", Impact.OTHER, ERROR, "latest");

  private SampleReports() {}

  private static Rule rule(
      String id, String slug, Impact impact, Severity severity, String summary) {
    return new Rule(id, slug, impact, severity, summary, List.of());
  }

  static LintReport empty() {
    return of(List.of());
  }

  /** Returns a report with every kind of finding, and with texts and names that need escaping. */
  static LintReport withEveryKindOfFinding() {
    SourceLocation location = new SourceLocation("deploy/a b&c/kafka.yaml", 14, 7, "/spec/x~1y");
    SourceLocation other = new SourceLocation("kafka.yaml", 3, 1, "");
    return of(List.of(
        new Finding(
            NO_WRITE_SLACK_RULE,
            ERROR,
            NO_WRITE_SLACK_RULE.impact(),
            location,
            "min.insync.replicas=3 is the replication factor",
            "any restart stalls acks=all",
            "set it to 2",
            List.of(
                new RelatedLocation(other, "replication factor 3"),
                new RelatedLocation(location, NEEDS_ESCAPING)),
            "KK9001",
            Optional.empty(),
            new Finding.Identity(
                "apps StatefulSet kafka/kafka",
                "/spec/x~1y",
                "0123456789abcdef0123456789abcdef",
                false),
            false),
        new Finding(SHORT_GRACE_RULE, WARNING, location, NEEDS_ESCAPING, "")
            .withIdentity(new Finding.Identity(
                "apps StatefulSet kafka/kafka",
                "/spec",
                "1123456789abcdef0123456789abcdef",
                false)),
        new Finding(
                NO_PRIORITY_RULE,
                INFO,
                SourceLocation.ofFile("kafka.yaml"),
                "the whole file",
                "write more")
            .withIdentity(new Finding.Identity(
                "kafka.yaml", "", "2123456789abcdef0123456789abcdef", false))));
  }

  /** Returns the report of all rules on the hand-written sample manifests. */
  static LintReport ofSeedManifests() {
    LintRun run =
        new LintRun(RegisteredRule.all(), LocalDate.of(2026, 11, 24), Baseline.empty(), false);
    Findings faults = new Findings();
    for (ManifestSource source :
        ManifestSource.findBundles(SEED_MANIFESTS_DIRECTORY, "manifests", faults)) {
      ManifestSet set = source.readManifests(faults);
      Bundles.lint(
          run,
          new LintInput(
              ManifestModel.of(set, LintContext.NONE, new OptionCatalogues()), faults.sorted()),
          LintSettings.DEFAULT);
    }
    return run.finish(LintSettings.DEFAULT);
  }

  private static LintReport of(List<Finding> findings) {
    Map<Severity, Integer> counts = new EnumMap<>(Severity.class);
    findings.forEach(finding -> counts.merge(finding.severity(), 1, Integer::sum));
    return new LintReport(
        findings,
        counts,
        0,
        1,
        2,
        List.of(NO_WRITE_SLACK_RULE, MUTABLE_IMAGE_RULE),
        5,
        !findings.isEmpty(),
        findings.isEmpty() ? List.of() : proofs());
  }

  private static List<Proof> proofs() {
    MinimalFailure pods = new MinimalFailure(
        2, List.of(), List.of(List.of("k-0"), List.of(NEEDS_ESCAPING)), AffectedComponent.QUORUM);
    MinimalFailure roll = new MinimalFailure(
        0, List.of("k-0"), List.of(), new AffectedComponent("__consumer_offsets", 1, 1, false));
    Map<Capability, Map<FailureType, MinimalFailure>> breaks = new EnumMap<>(Capability.class);
    breaks.put(Capability.WRITES, Map.of(FailureType.POD, pods, FailureType.ROLL, roll));
    breaks.put(Capability.CONTROL, Map.of());
    return List.of(
        new Proof(
            "deploy/a b&c/kafka.yaml",
            "kafka/k",
            2,
            1,
            0,
            false,
            Readiness.UNKNOWN,
            false,
            "",
            Map.of(),
            K3sDependencies.UNKNOWN,
            Optional.empty(),
            Optional.of(Duration.ofSeconds(13)),
            unknown(Premise.KNOWN_FORMAT, "the script is unknown"),
            Optional.empty(),
            breaks),
        new Proof(
            "f.yaml",
            NEEDS_ESCAPING,
            0,
            0,
            0,
            false,
            Readiness.UNKNOWN,
            false,
            "",
            Map.of(),
            K3sDependencies.UNKNOWN,
            Optional.empty(),
            Optional.empty(),
            unknown(Premise.KNOWN_NODES, "no broker is known"),
            Optional.of("no broker is known"),
            new EnumMap<>(Capability.class)));
  }

  static Premises unknown(Premise premise, String reason) {
    return new Premises(List.of(premise.unknown(reason, new SourceLocation("f.yaml", 7, 3, ""))));
  }
}
