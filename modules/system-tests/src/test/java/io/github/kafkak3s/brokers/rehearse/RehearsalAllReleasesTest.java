package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoodBundles;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Verdict;
import io.github.kafkak3s.brokers.rehearse.StepResult.Outcome;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs full rehearsals. Valid bundles must keep their guarantees as predicted, and deliberately
 * broken bundles must fail as their rule's page describes. Each test takes up to several minutes.
 */
@Tag("all-releases")
class RehearsalAllReleasesTest {
  /** The tested Kafka release closest to the images in the hand-written bundles. */
  private static final String HAND_WRITTEN_RELEASE = "4.0.2";

  // The model assumes a default replication factor of 1 only if topics are created with it.
  private static final String AUTO_CREATE_OFF = "auto.create.topics.enable=false";
  private static final String AUTO_CREATE_ON = "auto.create.topics.enable=true";

  @TempDir
  Path directory;

  /**
   * Returns the bundle of a test case with text replacements applied. The edits alternate between
   * old and new text, and each old text must occur in the bundle.
   */
  private static ManifestModel editedBundle(String name, String release, String... edits)
      throws Exception {
    SortedMap<String, String> texts =
        new TreeMap<>(CaseFiles.readFiles(SampleBundles.bundle(name, release)));
    for (int i = 0; i < edits.length; i += 2) {
      String from = edits[i];
      String to = edits[i + 1];
      assertTrue(texts.values().stream().anyMatch(text -> text.contains(from)), from);
      texts.replaceAll((file, text) -> text.replace(from, to));
    }
    Path copy = Path.of("target", "test-bundles", "spoiled-" + name + "-" + release);
    CaseFiles.replaceContents(copy.toAbsolutePath(), texts);
    return LocalBundles.loadModel(copy.toAbsolutePath());
  }

  /**
   * Returns the bundle of a test case with {@code bootstrap=false}, the setting for a cluster that
   * has already formed.
   */
  private static ManifestModel bundleWithBootstrapDisabled(String name, String release)
      throws Exception {
    return editedBundle(name, release, "    bootstrap=true", "    bootstrap=false");
  }

  private Rehearsal rehearse(ManifestModel bundle, String release, Set<Step> steps)
      throws Exception {
    try (LocalCluster local = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars(release),
        new LocalSettings(directory, Addressing.OWN_ADDRESSES, Optional.empty(), false))) {
      return RehearsalRun.run(
          bundle,
          bundle.clusters().get(0),
          local,
          new RehearsalSettings(steps, Duration.ofMinutes(10)),
          (line, isMilestone) -> {});
    }
  }

  @Test
  void singleBrokerWithoutAgentPasses() throws Exception {
    ManifestModel bundle = LocalBundles.loadModel(SampleBundles.bundle("one-without-agent"));

    assertRehearsalPasses(rehearse(bundle, SampleBundles.RELEASE, RehearsalSettings.DEFAULT_STEPS));
  }

  private static void assertRehearsalPasses(Rehearsal rehearsal) {
    assertEquals(Verdict.HOLDS, rehearsal.verdict(), () -> describe(rehearsal));
    assertEquals(
        List.of(),
        rehearsal.steps().stream()
            .filter(step -> step.outcome() != Outcome.PASSED)
            .toList(),
        () -> describe(rehearsal));
    assertTrue(rehearsal.predictions().stream().noneMatch(Prediction::isDisagreement));
    assertTrue(rehearsal.traffic().acknowledged() > 0);
    assertEquals(0, rehearsal.traffic().lost());
  }

  private static String describe(Rehearsal rehearsal) {
    StringBuilder text = new StringBuilder();
    rehearsal.steps().forEach(step -> text.append('\n').append(step));
    rehearsal.predictions().forEach(claim -> text.append('\n').append(claim));
    return text.toString();
  }

  private static StepResult resultOfStep(Rehearsal rehearsal, Step step) {
    return rehearsal.steps().stream()
        .filter(each -> each.step() == step)
        .findFirst()
        .orElseThrow();
  }

  private static void assertStepFails(Rehearsal rehearsal, Step step, String expectedMessage) {
    StepResult result = resultOfStep(rehearsal, step);
    assertEquals(Outcome.FAILED, result.outcome(), () -> describe(rehearsal));
    assertTrue(
        result.details().stream().anyMatch(line -> line.contains(expectedMessage)),
        () -> expectedMessage + describe(rehearsal));
    assertEquals(Verdict.BROKEN, rehearsal.verdict());
  }

  /** Asserts that a promise was broken during an event, and that the model predicted this. */
  private static void assertPromiseBrokenAsPredicted(
      Rehearsal rehearsal, Capability promise, String event) {
    List<Prediction> claims = rehearsal.predictions().stream()
        .filter(claim -> claim.promise() == promise && claim.event().contains(event))
        .toList();
    assertFalse(claims.isEmpty(), event);
    assertTrue(
        claims.stream()
            .allMatch(claim -> claim.observed().equals(Optional.of(false))
                && claim.model().equals(Optional.of(false))),
        () -> describe(rehearsal));
  }

  @Reproduces({})
  void passesWithThreeCombinedNodes(String release) throws Exception {
    Rehearsal rehearsal =
        rehearse(editedBundle("three-combined", release), release, RehearsalSettings.DEFAULT_STEPS);
    assertRehearsalPasses(rehearsal);
    assertEquals(
        List.of(Optional.of(true)),
        diskLossPredictions(rehearsal, 1).map(Prediction::observed).toList());
    assertEquals(
        List.of(Optional.empty()),
        diskLossPredictions(rehearsal, 2).map(Prediction::observed).toList());
  }

  /** Returns the predictions for losing the given number of disks together. */
  private static Stream<Prediction> diskLossPredictions(Rehearsal rehearsal, int count) {
    return rehearsal.predictions().stream()
        .filter(claim -> claim.promise() == Capability.DURABILITY
            && claim.downPods().size() == count
            && claim.event().contains(count == 1 ? "loses its disk" : "lose their disks"));
  }

  @Reproduces(
      value = {},
      from = "4.3")
  void voterWithEmptyDiskRecoversAutomatically(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        bundleWithBootstrapDisabled("three-combined", release),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.KILL, Step.VERIFY));
    assertRehearsalPasses(rehearsal);
    Prediction claim = diskLossPredictions(rehearsal, 1).findFirst().orElseThrow();
    assertEquals(Optional.of(true), claim.observed(), () -> describe(rehearsal));
    assertFalse(claim.measurement().contains("reformat"), claim::measurement);
  }

  @Reproduces(
      value = {},
      from = "4.3")
  void recordsSurviveUntilLastReplicaIsLost(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        bundleWithBootstrapDisabled("dedicated-3-3", release),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.LIMITS, Step.VERIFY, Step.DISKS));
    assertEquals(Verdict.HOLDS, rehearsal.verdict(), () -> describe(rehearsal));
    assertEquals(
        List.of(Optional.of(true)),
        diskLossPredictions(rehearsal, 1).map(Prediction::observed).distinct().toList());
    assertEquals(
        List.of(Optional.of(false)),
        diskLossPredictions(rehearsal, 3).map(Prediction::observed).toList());
  }

  /**
   * Tests that a rehearsal passes for a scaled-up cluster, even though all disks are new and the
   * added nodes therefore have no existing quorum to join.
   */
  @Reproduces(
      value = {},
      from = "4.3")
  void passesWithScaledUpCluster(String release) throws Exception {
    Path copy = Path.of("target", "test-bundles", "grown-" + release).toAbsolutePath();
    CaseFiles.replaceContents(copy, CaseFiles.readFiles(GoldenBundles.compileScaledUpCluster()));
    assertRehearsalPasses(rehearse(
        LocalBundles.loadModel(copy),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.KILL, Step.VERIFY)));
  }

  @Reproduces(value = "KK3503", from = "4.3")
  void singleReplicaIsLostWithItsDisk(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        editedBundle(
            "three-combined",
            release,
            "default.replication.factor=3",
            "default.replication.factor=1",
            AUTO_CREATE_OFF,
            AUTO_CREATE_ON,
            "min.insync.replicas=2",
            "min.insync.replicas=1",
            "    bootstrap=true",
            "    bootstrap=false"),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.DISKS));
    assertPromiseBrokenAsPredicted(rehearsal, Capability.DURABILITY, "loses its disk");
    assertTrue(rehearsal.traffic().lost() > 0);
    assertTrue(rehearsal.traffic().lost() < rehearsal.traffic().acknowledged() / 2);
  }

  @Reproduces(
      value = {},
      from = "4.3")
  void passesWithDedicatedControllersAndBrokers(String release) throws Exception {
    Rehearsal rehearsal =
        rehearse(editedBundle("dedicated-3-3", release), release, RehearsalSettings.DEFAULT_STEPS);
    assertRehearsalPasses(rehearsal);
    // Accept any controller names, because which two controllers are killed depends on the current
    // leader.
    assertTrue(
        rehearsal.predictions().stream()
            .anyMatch(claim -> claim.promise() == Capability.CONTROL
                && claim.event().contains("orders-controllers-")
                && claim.model().equals(Optional.of(false))
                && claim.observed().equals(Optional.of(false))),
        () -> describe(rehearsal));
    // The update stops writes, because each zone's brokers are a separate workload and all
    // workloads are updated in parallel.
    assertPromiseBrokenAsPredicted(
        rehearsal, Capability.WRITES, "a rolling update of all workloads at once");
  }

  @Reproduces(
      value = {},
      from = "4.3")
  void singleNodePausesWritesButLosesNoRecords(String release) throws Exception {
    Rehearsal rehearsal =
        rehearse(editedBundle("one-combined", release), release, RehearsalSettings.DEFAULT_STEPS);
    assertRehearsalPasses(rehearsal);
    assertPromiseBrokenAsPredicted(rehearsal, Capability.WRITES, "a rolling update");
  }

  @Reproduces(value = "KK3501", from = "4.3")
  void minIsrOfThreeStopsWritesDuringRollingUpdate(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        editedBundle("three-combined", release, "min.insync.replicas=2", "min.insync.replicas=3"),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.ROLL, Step.KILL, Step.VERIFY));
    assertStepFails(rehearsal, Step.ROLL, "writes stopped while kafka-2 was replaced");
    assertPromiseBrokenAsPredicted(rehearsal, Capability.WRITES, "a rolling update");
    assertPromiseBrokenAsPredicted(rehearsal, Capability.WRITES, "is killed");
    assertEquals(0, rehearsal.traffic().lost());
  }

  @Reproduces(value = "KK3501", from = "4.3")
  void twoReplicasWithMinIsrOfTwoStopWritesDuringRollingUpdate(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        editedBundle(
            "three-combined",
            release,
            "default.replication.factor=3",
            "default.replication.factor=2"),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.ROLL, Step.VERIFY));
    assertStepFails(rehearsal, Step.ROLL, "writes stopped while");
    assertPromiseBrokenAsPredicted(rehearsal, Capability.WRITES, "a rolling update");
  }

  @Reproduces(value = "KK3503", from = "4.3")
  void singleReplicaIsUnavailableDuringRollingUpdate(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        editedBundle(
            "three-combined",
            release,
            "default.replication.factor=3",
            "default.replication.factor=1",
            AUTO_CREATE_OFF,
            AUTO_CREATE_ON,
            "min.insync.replicas=2",
            "min.insync.replicas=1"),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.ROLL, Step.VERIFY));
    assertStepFails(rehearsal, Step.ROLL, "writes stopped while");
    assertPromiseBrokenAsPredicted(rehearsal, Capability.WRITES, "a rolling update");
    assertPromiseBrokenAsPredicted(rehearsal, Capability.READS, "a rolling update");
  }

  @Reproduces(value = "KK3506", from = "4.1")
  void minIsrSetOnlyOnBrokersIsIgnored(String release) throws Exception {
    SortedMap<String, String> texts =
        new TreeMap<>(CaseFiles.readFiles(SampleBundles.bundle("dedicated-3-3", release)));
    texts.computeIfPresent(
        "orders-controllers-configmap.yaml",
        (file, text) -> text.replace("    min.insync.replicas=2\n", ""));
    Path copy = Path.of("target", "test-bundles", "brokers-alone-" + release).toAbsolutePath();
    CaseFiles.replaceContents(copy, texts);
    Rehearsal rehearsal =
        rehearse(LocalBundles.loadModel(copy), release, EnumSet.of(Step.FORM, Step.TOPICS));
    assertStepFails(
        rehearsal,
        Step.TOPICS,
        "the brokers' configuration specifies 3 replicas and min.insync.replicas 2, but a new topic has 3"
            + " replicas, min.insync.replicas 1");
    assertTrue(rehearsal.predictions().stream().noneMatch(Prediction::isDisagreement));
  }

  @Reproduces(value = "KK2101", from = "4.3")
  void reportsDuplicateNodeId(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        editedBundle("three-combined", release, "node.id=2\n", "node.id=1\n"),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS));
    assertStepFails(rehearsal, Step.FORM, "kafka-1 and kafka-2 both have the node id 1");
    // The election is a race. If kafka-2 wins it as node 1, the other voters know another address
    // for their leader. The report must name the missing voter with or without a working leader.
    List<String> details = resultOfStep(rehearsal, Step.FORM).details();
    assertTrue(
        details.stream()
            .anyMatch(line -> line.endsWith("these voters have never fetched from it: 2")
                || line.equals("no controller has the node id of these voters: 2")),
        details::toString);
    assertEquals(Outcome.SKIPPED, resultOfStep(rehearsal, Step.TOPICS).outcome());
  }

  @Reproduces(value = "KK2110", from = "4.3")
  void reportsInconsistentVoterLists(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        editedBundle(
            "three-combined",
            release,
            "node.id=2\n    controller.quorum.voters=",
            "node.id=2\n    controller.quorum.voters=2@kafka-2.kafka.kafka.svc.cluster.local:9093\n"
                + "    # "),
        release,
        EnumSet.of(Step.FORM));
    assertStepFails(rehearsal, Step.FORM, "the nodes do not agree on the voters");
  }

  @Reproduces(value = "KK5002", from = "4.3")
  void reportsUnresolvableAdvertisedAddress(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        editedBundle(
            "three-combined",
            release,
            "CLIENT://kafka-2.kafka.kafka.svc",
            "CLIENT://kafka-2.nowhere.kafka.svc"),
        release,
        EnumSet.of(Step.FORM));
    assertStepFails(
        rehearsal,
        Step.FORM,
        "broker 2 cannot be reached at its advertised address"
            + " kafka-2.nowhere.kafka.svc.cluster.local:9092: its host name cannot be resolved");
  }

  @Reproduces(value = "KK3006", from = "4.3")
  void groupsHangWhenOffsetsReplicationExceedsBrokers(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        editedBundle(
            "one-combined",
            release,
            "offsets.topic.replication.factor=1",
            "offsets.topic.replication.factor=3"),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.VERIFY));
    assertStepFails(
        rehearsal,
        Step.TOPICS,
        "offsets.topic.replication.factor is 3, but the cluster has only 1 broker");
    assertStepFails(rehearsal, Step.TOPICS, "groups do not work");
  }

  @Reproduces(value = "KK2116", from = "4.3")
  void formattingEmptyVotersErasesCluster(String release) throws Exception {
    // Unlike a generated bundle, this bundle lets the image format every empty disk.
    Rehearsal rehearsal = rehearse(
        LocalBundles.loadHandWritten("environment"),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.DISKS));
    assertEquals(Verdict.BROKEN, rehearsal.verdict(), () -> describe(rehearsal));
    assertPromiseBrokenAsPredicted(
        rehearsal, Capability.DURABILITY, "come back first, with empty disks");
    assertTrue(rehearsal.traffic().lost() > 0);
  }

  @Reproduces(value = "KK2116", from = "4.3")
  void formatGuardPreventsDataLoss(String release) throws Exception {
    Rehearsal rehearsal = rehearse(
        bundleWithBootstrapDisabled("three-combined", release),
        release,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.DISKS));
    StepResult disks = resultOfStep(rehearsal, Step.DISKS);
    assertEquals(Outcome.PASSED, disks.outcome(), () -> describe(rehearsal));
    assertTrue(
        disks.details().stream()
            .anyMatch(line -> line.contains("kafka-0 does not start")
                && line.contains("kafka-0 has an empty disk, and waits")),
        () -> describe(rehearsal));
    assertEquals(0, rehearsal.traffic().lost());
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"environment", "file", "script"})
  void passesWithHandWrittenBundles(String name) throws Exception {
    Rehearsal rehearsal = rehearse(
        LocalBundles.loadHandWritten(name), HAND_WRITTEN_RELEASE, RehearsalSettings.DEFAULT_STEPS);
    assertRehearsalPasses(rehearsal);
    assertEquals(
        List.of(Optional.of(true)),
        diskLossPredictions(rehearsal, 1).map(Prediction::observed).toList());
  }

  @Test
  void minIsrFromEnvironmentStopsWritesDuringRollingUpdate() throws Exception {
    Rehearsal rehearsal = rehearse(
        editedHandWrittenBundle(
            "environment",
            "KAFKA_MIN_INSYNC_REPLICAS\n          value: \"2\"",
            "KAFKA_MIN_INSYNC_REPLICAS\n          value: \"3\""),
        HAND_WRITTEN_RELEASE,
        EnumSet.of(Step.FORM, Step.TOPICS, Step.ROLL, Step.VERIFY));
    assertStepFails(rehearsal, Step.ROLL, "writes stopped while events-2 was replaced");
    assertPromiseBrokenAsPredicted(rehearsal, Capability.WRITES, "a rolling update");
    assertEquals(0, rehearsal.traffic().lost());
  }

  @Test
  void failsToFormWithWrongVoterIdsInMountedFile() throws Exception {
    Rehearsal rehearsal = rehearse(
        editedHandWrittenBundle(
            "file",
            "voters=0@events-0.events-peers.streaming.svc.cluster.local:9093,"
                + "1@events-1.events-peers.streaming.svc.cluster.local:9093,"
                + "2@events-2.events-peers.streaming.svc.cluster.local:9093",
            "voters=1@events-0.events-peers.streaming.svc.cluster.local:9093,"
                + "2@events-1.events-peers.streaming.svc.cluster.local:9093,"
                + "3@events-2.events-peers.streaming.svc.cluster.local:9093"),
        HAND_WRITTEN_RELEASE,
        EnumSet.of(Step.FORM, Step.TOPICS));
    assertStepFails(
        rehearsal, Step.FORM, "events-0 did not start, because its disk could not be formatted");
    assertStepFails(rehearsal, Step.FORM, "node id 0 must be included in the set of voters");
    assertTrue(resultOfStep(rehearsal, Step.FORM).details().stream()
        .noneMatch(line -> line.contains("\n")));
    assertEquals(Outcome.SKIPPED, resultOfStep(rehearsal, Step.TOPICS).outcome());
  }

  @Test
  void singleReplicaFromStartScriptIsUnavailableDuringRollingUpdate() throws Exception {
    ManifestModel bundle = LocalBundles.loadWithChange(
        GoodBundles.readFiles("script"),
        Path.of("target", "test-bundles", "foreign-script").toAbsolutePath(),
        text -> text.replace("default.replication.factor=3", "default.replication.factor=1")
            .replace("min.insync.replicas=2", "min.insync.replicas=1")
            .replace(AUTO_CREATE_OFF, AUTO_CREATE_ON));
    Rehearsal rehearsal = rehearse(
        bundle, HAND_WRITTEN_RELEASE, EnumSet.of(Step.FORM, Step.TOPICS, Step.ROLL, Step.VERIFY));
    assertStepFails(rehearsal, Step.ROLL, "writes stopped while");
    assertPromiseBrokenAsPredicted(rehearsal, Capability.READS, "a rolling update");
  }

  private static ManifestModel editedHandWrittenBundle(String name, String from, String to)
      throws Exception {
    Path copy = Path.of("target", "test-bundles", "foreign-" + name).toAbsolutePath();
    CaseFiles.replaceContents(copy, new TreeMap<>());
    return LocalBundles.loadHandWritten(name, copy, from, to);
  }
}
