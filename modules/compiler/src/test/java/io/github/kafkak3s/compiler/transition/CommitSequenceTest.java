package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.compiler.transition.GeneratedCommit.first;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the findings about retention, users and backups for reverts and for followed advice. */
class CommitSequenceTest {
  private static final String FOREVER = "config: {log.retention.ms: -1}";

  private static String ledger(String config) {
    return "topics: {ledger: {config: {" + config + "}}}";
  }

  /** Asserts the rules of a change, apart from the simultaneous restart of the two pools. */
  private static String assertRules(GeneratedCommit before, GeneratedCommit after, String... ids) {
    List<Finding> findings = after.checkAgainst(before).stream()
        .filter(finding -> !finding.rule().id().equals("KK9514"))
        .toList();
    assertEquals(
        List.of(ids),
        findings.stream().map(finding -> finding.rule().id()).sorted().toList(),
        findings::toString);
    return findings + " " + findings.stream().map(Finding::help).toList();
  }

  @Test
  void reportsPlainRevertAsHeld() {
    GeneratedCommit month = first(ledger("retention.ms: 365d")).next(ledger("retention.ms: 30d"));
    GeneratedCommit year = month.next(ledger("retention.ms: 365d"));
    assertRules(month, year);
    assertTrue(
        assertRules(year, month, "KK9517").contains("deleteRecords=ledger:time=31536000000"));
    assertTrue(assertRules(year, year.next(ledger("retention.ms: 30d")), "KK9517")
        .contains("Kafka deletes"));
    assertRules(year, first(ledger("")), "KK9522");
  }

  @Test
  void reportsConfirmedDeletionAlthoughKafkaYamlIsUnchanged() {
    GeneratedCommit held = first(ledger(""));
    GeneratedCommit confirmed = held.confirm("ledger:time=-1", ledger(""));
    assertTrue(assertRules(held, confirmed, "KK9517").contains("from unlimited to 7 days"));
  }

  @Test
  void allowsRemovingSettingOnceItsValueWasWritten() {
    GeneratedCommit compacted = first(ledger("cleanup.policy: compact"));
    GeneratedCommit written = compacted.next(ledger("cleanup.policy: delete"));
    assertRules(compacted, written, "KK9517");
    assertRules(written, written.next(ledger("")));
  }

  @Test
  void allowsMovingRetentionToClusterOnlyIfProvisionerWaits() {
    GeneratedCommit onTopic = first(ledger("retention.ms: -1"));
    GeneratedCommit onCluster = onTopic.next(FOREVER, ledger(""));
    assertRules(onTopic, onCluster);
    TreeMap<String, String> unguarded = new TreeMap<>(onCluster.bundle().files());
    unguarded.replaceAll((name, text) -> text.replaceAll("(?m)^ {4}(inherited|replaces) .*\n", ""));
    assertRules(onTopic, new GeneratedCommit(new Bundle("kafka", unguarded)), "KK9523");
    assertRules(onCluster, onTopic, "KK9522", "KK9523");
  }

  @Test
  void allowsRaisingDefaultWhileTopicKeepsItsRetention() {
    GeneratedCommit inheriting = first(ledger(""));
    assertRules(inheriting, inheriting.next(FOREVER, ledger("retention.ms: 7d")));
  }

  @Test
  void mergeRequestsOnlyValuesBelowBothParents() {
    GeneratedCommit reverted = first(ledger("retention.ms: 7d"));
    GeneratedCommit branch = reverted.next(ledger("retention.ms: 30d"));
    List<GeneratedCommit> parents = List.of(branch, reverted);
    assertEquals(reverted, branch.edit(parents, ledger("retention.ms: 7d")));
    assertFalse(hasRequest(branch.edit(parents, ledger("retention.ms: 10d"))));
    assertFalse(hasRequest(branch.edit(parents, ledger("retention.ms: 7d, retention.bytes: 2Gi"))));
    assertTrue(hasRequest(branch.edit(parents, ledger("retention.ms: 5d"))));
  }

  private static boolean hasRequest(GeneratedCommit commit) {
    return commit.stateLines().stream().anyMatch(line -> line.startsWith("replaces "));
  }

  @ParameterizedTest
  @CsvSource({"compact, delete", "delete, compact"})
  void keepsAllRecordsIfAdviceAboutCleanupPolicyIsFollowed(String was, String now) {
    GeneratedCommit before = first(ledger("cleanup.policy: " + was));
    GeneratedCommit after = before.next(ledger("cleanup.policy: " + now));
    String help = after.checkAgainst(before).get(0).help();
    assertTrue(help.contains("both cleanup policies delete records"), help);
    GeneratedCommit advised = after.next(ledger(Pattern.compile("\"(.*?)\"")
        .matcher(help.substring(help.indexOf("To keep all records")))
        .results()
        .map(setting -> setting.group(1))
        .collect(Collectors.joining(", "))));
    assertRules(before, advised);
    assertRules(after, advised);
  }

  @Test
  void rejectsLowerDefaultWhileProtectionMayBePaused() {
    String paused = "provisioner: {paused: true}";
    String lower = "config: {log.retention.ms: 1d}";
    String topic = ledger("retention.ms: 7d");
    GeneratedCommit pending = first(paused, topic);
    assertRules(pending, pending.next(paused, lower, topic), "KK9517", "KK9523");
    assertRules(pending, pending.next(lower, topic), "KK9517", "KK9523");
    GeneratedCommit resumed = pending.next(topic);
    assertRules(resumed, resumed.next(lower, topic), "KK9517");
  }

  @Test
  void warnsIfGroupOffsetsExpireSooner() {
    GeneratedCommit week = first();
    GeneratedCommit day = week.next("config: {offsets.retention.minutes: 1d}");
    GeneratedCommit month = week.next("config: {offsets.retention.minutes: 30d}");
    assertTrue(assertRules(week, day, "KK9517").contains("from 7 days to 1 day"));
    assertTrue(assertRules(month, week, "KK9517").contains("minutes: 43200"));
    assertRules(day, month);
  }

  @Test
  void guardsDeletionOnlyAfterFirstCommit() {
    String absent = "topics: {ledger: {state: absent}}";
    assertTrue(first(absent).next(absent).stateLines().stream()
        .anyMatch(line -> line.startsWith("topic ledger absent id=")));
    assertTrue(first(ledger("")).next(absent).next(absent).stateLines().stream()
        .anyMatch(line -> line.startsWith("topic ledger absent guarded id=")));
  }

  @Test
  void requestsReductionInBundleOfReleasedProvisioner(@TempDir Path output) throws IOException {
    Path released = CaseFiles.groupDirectory("released").resolve("unattended").toAbsolutePath();
    CaseFiles.replaceContents(
        output.resolve("kafka"), CaseFiles.readFiles(released.resolve("deploy/kafka")));
    Path file = released.resolve("kafka.yaml");
    String lowered = Files.readString(file).replace("retention.ms: 604800000", "retention.ms: 1d");
    Bundle bundle = KafkaCompiler.compile(
            new SourceFiles(released, file, lowered),
            CommittedBundles.of(output, "deploy"),
            CompileOptions.NONE,
            new Findings())
        .orElseThrow()
        .bundles()
        .get(0);
    List<String> state = new GeneratedCommit(bundle).stateLines();
    assertTrue(
        state.stream().anyMatch(line -> line.startsWith("replaces orders time=604800000 ")),
        state::toString);
  }

  @Test
  void reportsOverrideOfEnvironment() {
    String common = ledger("retention.ms: 1d") + "\nenvironments: {prod: {spec: {%s}}}";
    GeneratedCommit overridden = first(common.formatted(ledger("retention.ms: 5d")));
    assertRules(overridden, overridden.next(common.formatted("")), "KK9517");
  }

  @Test
  void reportsOnlyTieringChangesThatDeleteRecords() {
    String tiering =
        "config: {remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: com.example.Segments}";
    GeneratedCommit tiered =
        first(tiering, ledger("remote.storage.enable: true, local.retention.ms: 2d"));
    assertRules(
        tiered,
        tiered.next(tiering, ledger("remote.storage.enable: true, local.retention.ms: 1d")));
    assertRules(tiered, tiered.next(tiering, ledger("")), "KK9522", "KK9527");
    assertRules(
        tiered,
        tiered.next(
            tiering, ledger("remote.storage.enable: false, remote.log.delete.on.disable: true")),
        "KK9517");
  }

  @Test
  void reportsRemovedUserOnlyIfItKeepsAccess() {
    String scram = "tls: {secret: tls}\n  authentication: scram-sha-512";
    GeneratedCommit declared = first(scram, "users: {intern: {reads: [a]}}");
    assertRules(declared, declared.next(scram, "provisioner: {undeclaredUsers: revoke}"));
    assertRules(
        declared,
        declared.next(scram, "provisioner: {undeclaredUsers: revoke, exemptUsers: [in*]}"),
        "KK9518");
  }

  @Test
  void reportsNewBackupNameAndRepeatedRestore() {
    String backup = "backup: {repository: \"s3:https://s3.example.com/kafka\", secret: storage}";
    String restore = "restore: {before: \"2026-01-01T00:00:00Z\"%s}";
    String prod = "\nenvironments: {prod: {}}";
    GeneratedCommit plain = first(backup);
    GeneratedCommit named = plain.next(backup + prod);
    assertTrue(assertRules(plain, named, "KK9526")
        .contains("\"kafka/kafka/prod\" instead of \"kafka/kafka\""));
    assertRules(named, named.next(backup + prod.replace("prod", "live")), "KK9526");
    GeneratedCommit restored = plain.next(backup, restore.formatted(""));
    assertRules(restored, restored.next(backup, restore.formatted("") + prod), "KK9526", "KK9526");
    assertRules(
        restored, restored.next(backup, restore.formatted(", from: kafka/kafka") + prod), "KK9526");
  }
}
