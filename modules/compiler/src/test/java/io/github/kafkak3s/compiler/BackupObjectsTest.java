package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the objects that {@code backup} and {@code restore} generate. */
class BackupObjectsTest {
  private static final String S3 = "repository: 's3:https://s3.example.com/backups'";
  private static final String RESTORE = "restore: {before: 2026-12-24T09:00:00Z%s}";

  @TempDir
  private Path project;

  private String clusterName = "kafka";
  private String version = "4.3.1";

  @ParameterizedTest
  @CsvSource({"15m, 0-59/15 * * * *", "1h, 0 0-23/1 * * *", "24h, 0 0-23/24 * * *"})
  void backsUpAllBrokersTogether(String every, String schedule) {
    for (String broker : List.of("kafka-0", "kafka-1", "kafka-2")) {
      YamlNode cronJob = object(compile(S3 + ", every: " + every), broker + "-backup-cronjob");
      assertEquals(schedule, cronJob.textAt("spec", "schedule"));
      assertEquals("UTC", cronJob.textAt("spec", "timeZone"));
    }
  }

  @ParameterizedTest
  @CsvSource({"1Gi, -Xmx256m", "4Gi, -Xmx1024m", "512Mi, -Xmx128m"})
  void derivesHeapFromMemoryLimit(String limit, String heap) {
    Compilation bundle =
        compile(S3 + ", resources: {limits: {memory: " + limit + "}}", RESTORE.formatted(""));
    assertTrue(text(bundle, "kafka-restore-job").contains(heap + "\n"));
  }

  @Test
  void verifiesWhilePruningIsSuspended() {
    Compilation bundle = compile(S3 + ", verifyWithin: 2w", RESTORE.formatted(""));
    assertEquals("true", object(bundle, "kafka-prune-cronjob").textAt("spec", "suspend"));
    assertEquals("false", object(bundle, "kafka-verify-cronjob").textAt("spec", "suspend"));
    assertEquals("14", settings(bundle, "backup").get("verifyDays"));
  }

  @Test
  void checkJobIsNotRecreatedAndHoldsNoPvc() {
    String job = text(compile(S3), "kafka-check-job");
    assertFalse(job.contains("ttlSecondsAfterFinished"), job);
    assertFalse(job.contains("persistentVolumeClaim"), job);
  }

  @Test
  void checkJobRunsAgainOnlyIfItsResultMayDiffer() {
    String name = checkJobName(S3);
    assertEquals(name, checkJobName(S3 + ", keep: 3d"));
    assertNotEquals(name, checkJobName(S3 + ", startOver: 2026-12-24T09:00:00Z"));
    assertNotEquals(name, checkJobName("repository: 's3:https://s3.example.com/other'"));
  }

  @Test
  void restoresAutomaticallyOnlyWithStandingSetting() {
    assertNull(text(compile(S3), "kafka-recover-cronjob"));
    assertNull(text(compile(S3 + ", whenLost: restore, every: never"), "kafka-recover-cronjob"));
    Compilation bundle = compile(S3 + ", whenLost: restore", "rebalance: {throttle: 5Mi}");
    assertTrue(text(bundle, "kafka-recover-cronjob").contains("claimName: data-kafka-0"));
    assertEquals("false", object(bundle, "kafka-prune-cronjob").textAt("spec", "suspend"));
    assertEquals("present", settings(bundle, "backup").get("declared/orders/state"));
    assertEquals("5242880", settings(bundle, "backup").get("throttle"));
  }

  @Test
  void everyJobThatHoldsABrokersPvcHasADeadline() {
    Compilation bundle = compile(S3 + ", whenLost: restore", RESTORE.formatted(""));
    List<String> jobs = GoldenBundles.outputFiles(bundle).values().stream()
        .filter(text -> text.contains("claimName: data-kafka-0"))
        .toList();
    assertEquals(3, jobs.size());
    jobs.forEach(job -> assertTrue(job.contains("activeDeadlineSeconds: 43200"), job));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        S3 + ", secret: storge",
        S3 + ", image: 'restic/restic:0.18.11'",
        "repository: 'nfs:nas:/typo'"
      })
  void commitThatFixesTheRecoveryPodReplacesItsCronJob(String mistake) {
    assertNotEquals(recoverCronJobName(S3), recoverCronJobName(mistake));
  }

  @Test
  void unrelatedCommitKeepsTheRecoveryCronJob() {
    assertEquals(recoverCronJobName(S3), recoverCronJobName(S3 + ", keep: 3d"));
  }

  @ParameterizedTest
  @CsvSource({"33, 52", "34, 42"})
  void recoveryCronJobHasAHashOnlyIfItFitsIntoTheName(int clusterNameLength, int length) {
    clusterName = "k".repeat(clusterNameLength);
    assertEquals(length, recoverCronJobName(S3).length());
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka-check-job", "kafka-restore-job"})
  void fluxMayReplaceJobThatAnOverlayChanges(String name) {
    YamlNode job = object(compile(S3, RESTORE.formatted("")), name);
    assertEquals(
        "enabled", job.textAt("metadata", "annotations", "kustomize.toolkit.fluxcd.io/force"));
  }

  /** If the repository is not found, they read in Kafka whether the cluster ever had one. */
  @Test
  void nightlyJobsCanAuthenticateToKafka() {
    Compilation bundle = compile(S3, "tls: {secret: kafka-tls}");
    for (String name : List.of("kafka-prune-cronjob", "kafka-verify-cronjob")) {
      assertTrue(text(bundle, name).contains("secretName: kafka-tls\n"), name);
    }
  }

  @Test
  void stoppedClusterRunsNoJobs() {
    Compilation bundle = compile(S3 + ", whenLost: restore", "stopped: true");
    assertNull(text(bundle, "kafka-check-job"));
    for (String name : List.of("0-backup", "prune", "verify", "recover")) {
      assertEquals("true", object(bundle, "kafka-" + name + "-cronjob").textAt("spec", "suspend"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "false | false | []",
        "true | true | []",
        "[expiredRecords, outdatedBackups, missingPartitions] | true | []",
        "missingPartitions | false | [missingPartitions]",
        "[expiredRecords, outdatedBackups] | false | [expiredRecords, outdatedBackups]",
      })
  void passesEachWaiverSeparately(String typed, String all, String named) {
    Map<String, String> settings =
        settings(compile(S3, RESTORE.formatted(", allowPartial: " + typed)), "restore");
    assertEquals(all, settings.get("restore/allowPartial"));
    assertEquals(
        named,
        settings.keySet().stream()
            .filter(key -> key.startsWith("restore/allow/"))
            .map(key -> key.substring("restore/allow/".length()))
            .sorted()
            .toList()
            .toString());
  }

  @ParameterizedTest
  @CsvSource({
    "nfs:nas.example.net:/volume1/bus",
    "nfs://nas.example.net/volume1/bus/",
    "nfs:nas.example.net/volume1/bus"
  })
  void mountsNfsShareInEveryPod(String repository) {
    Compilation bundle =
        compile("whenLost: restore, repository: '" + repository + "'", RESTORE.formatted(""));
    for (String name : List.of(
        "1-backup-cronjob",
        "prune-cronjob",
        "verify-cronjob",
        "recover-cronjob",
        "check-job",
        "restore-job")) {
      String text = text(bundle, "kafka-" + name);
      assertTrue(text.contains("server: nas.example.net\n"), text);
      assertTrue(text.contains("path: /volume1/bus\n"), text);
    }
    assertEquals("/var/lib/kafka-k3s-repository", settings(bundle, "backup").get("repository"));
    assertEquals(
        "baseline",
        object(bundle, "kafka-namespace")
            .textAt("metadata", "labels", "pod-security.kubernetes.io/enforce"));
  }

  @Test
  void mountsPvcAndKeepsRestrictedLevel() {
    Compilation bundle = compile("repository: 'pvc:nas/kafka/bus'");
    assertTrue(text(bundle, "kafka-prune-cronjob").contains("claimName: nas\n"));
    assertEquals(
        "/var/lib/kafka-k3s-repository/kafka/bus", settings(bundle, "backup").get("repository"));
    assertTrue(text(bundle, "kafka-namespace").contains("enforce: restricted"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sftp:backups@nas.example.net:/volume1/bus | write nfs:nas.example.net:/volume1/bus,",
        "sftp://backups@nas:2222//srv/bus | write nfs:nas:/srv/bus,",
        "rclone:remote:bus | s3:, b2:, azure:, gs:, swift:, rest:, nfs: and pvc:",
        "nas.example.net:/volume1/bus | write nfs:nas.example.net:/volume1/bus",
        "/mnt/backups | nfs:<server>:/<path> or pvc:<claim>/<path>",
        "pvc:nas/../etc | nfs:<server>:/<path> or pvc:<claim>/<path>",
        "nfs:nas | nfs:<server>:/<path> or pvc:<claim>/<path>",
        "s3://backups/kafka | s3:s3.amazonaws.com/backups/kafka,",
        "gs://backups/kafka | write gs:backups:/kafka",
        "https://s3.example.com/backups | add the prefix \"s3:\"",
        "s3://key:example@s3.example.com/backups | put them into the Secret",
        "sftp://backups:example@nas/bus | put them into the Secret",
      })
  void namesTheRightSpellingOfRepository(String repository, String help) {
    Finding error = onlyError("repository: '" + repository + "'");
    assertTrue(error.help().contains(help), error.toString());
    assertFalse(error.toString().contains(":example@"), error.toString());
  }

  @ParameterizedTest
  @CsvSource({"s3://s3.example.com/backups", "s3://minio:9000/backups", "b2:backups:kafka"})
  void passesResticRepositoryUnchanged(String repository) {
    Compilation bundle = compile("repository: '" + repository + "'");
    assertEquals(repository, settings(bundle, "backup").get("repository"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "60m | 2w | 2026-12-24 09:00:00Z | [orders]",
        "1H | 14 days | 2026-12-24T09:00:00.000Z | {orders: null}",
        "1 h | 14d | 2026-12-24T10:00:00+0100 | {orders: {}}",
        "PT1H | 14d | 2026-12-24 09:00 UTC | [orders]",
        "1h | 14d | 2026-12-24t09:00:00z | [orders]",
      })
  void typedValuesGiveTheSameBundle(String every, String keep, String before, String topics) {
    assertEquals(
        GoldenBundles.outputFiles(compile(S3, RESTORE.formatted(", topics: {orders: {}}"))),
        GoldenBundles.outputFiles(compile(
            S3 + ", every: " + every + ", keep: " + keep,
            "restore: {before: '" + before + "', topics: " + topics + "}")));
  }

  @Test
  void rejectsAutomaticRestoreOfClusterThatCannotForm() {
    Finding error = onlyError(
        S3 + ", whenLost: restore", "bootstrap: false", "clusterId: q3mBf0RzTkSVh7nXw2LdYA");
    assertTrue(error.message().contains("bootstrap: false"), error.toString());
  }

  @Test
  void rejectsRestoreButNotBackupOnKafka391() {
    version = "3.9.1";
    assertTrue(onlyError(S3, RESTORE.formatted("")).help().contains("3.9.2"));
    assertTrue(onlyError(S3 + ", whenLost: restore").help().contains("3.9.2"));
    assertTrue(text(compile(S3), "kafka-0-backup-cronjob").contains("apache/kafka:3.9.1"));
  }

  @Test
  void namesImagesThatDoNotFollowTheMirror() {
    String mirror = "image: {repository: registry.example.net/mirror/apache/kafka}";
    String notes = compile(S3, mirror, "metrics: {}").notes().toString();
    assertTrue(
        notes.contains("backup.image to \"registry.example.net/mirror/restic/restic:"), notes);
    assertTrue(notes.contains("metrics.exporter to \"registry.example.net/mirror/otel/"), notes);
    String own = ", image: 'registry.example.net/restic:0.18.1'";
    assertFalse(compile(S3 + own, mirror).notes().toString().contains("docker.io"));
    assertFalse(compile(S3, "metrics: {}").notes().toString().contains("docker.io"));
  }

  private String recoverCronJobName(String backup) {
    return object(compile(backup + ", whenLost: restore"), clusterName + "-recover-cronjob")
        .textAt("metadata", "name");
  }

  private String checkJobName(String backup) {
    return object(compile(backup), "kafka-check-job").textAt("metadata", "name");
  }

  private Compilation compile(String backup, String... fields) {
    Findings findings = new Findings();
    return compile(findings, backup, fields)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }

  private Optional<Compilation> compile(Findings findings, String backup, String... fields) {
    String text =
        """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: %s, namespace: kafka}
        spec:
          version: %s
          nodePools: {kafka: {replicas: 3, storage: {size: 9Gi}}}
          topics: {orders: {partitions: 3}}
          backup: {%s}
        %s""".formatted(clusterName, version, backup, String.join("\n", fields).indent(2));
    return KafkaCompiler.compile(
        new SourceFiles(project, project.resolve("kafka.yaml"), text),
        CommittedBundles.NONE,
        CompileOptions.NONE,
        findings);
  }

  private Finding onlyError(String backup, String... fields) {
    Findings findings = new Findings();
    assertTrue(compile(findings, backup, fields).isEmpty());
    assertEquals(1, findings.errorCount(), findings.sorted().toString());
    return findings.sorted().get(0);
  }

  private static Map<String, String> settings(Compilation bundle, String name) {
    YamlNode map = object(bundle, "kafka-" + name + "-configmap");
    return PropertiesText.parse(map.textAt("data", "backup.properties")).toMap();
  }

  private static YamlNode object(Compilation bundle, String name) {
    return YamlReader.readAll(name, text(bundle, name), YamlLimits.MANIFESTS, new Findings())
        .get(0);
  }

  private static String text(Compilation bundle, String name) {
    return GoldenBundles.outputFiles(bundle)
        .get(bundle.bundles().get(0).directory() + "/" + name + ".yaml");
  }
}
