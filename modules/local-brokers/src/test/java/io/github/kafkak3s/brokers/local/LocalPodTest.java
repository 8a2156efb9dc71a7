package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the pod lifecycle with shell scripts in place of Kafka. */
@Requires(Requirement.POSIX)
@Tag("slow")
class LocalPodTest {
  @TempDir
  Path directory;

  private PodPlan podPlanRunning(FormatStep format, String script) throws Exception {
    KafkaNode node = LocalBundles.loadHandWritten("environment").nodes().get(2);
    Path location = Files.createDirectories(directory.resolve("pod"));
    return new PodPlan(
        node,
        true,
        "127.0.0.1",
        location,
        List.of(location.resolve("disk")),
        format,
        List.of("/bin/sh", "-c", script),
        Map.of("GREETING", "hello"),
        Map.of(),
        1,
        Optional.empty(),
        256);
  }

  private static FormatStep formatStepRunning(String script) {
    return new FormatStep(
        List.of("/bin/sh", "-c", script), Map.of(), false, Optional.empty(), List.of(), List.of());
  }

  /** Returns a format step that logs each call and fails if the config contains "refuse". */
  private FormatStep loggingFormatStep(Path config) {
    Path disk = directory.resolve("pod/disk");
    return new FormatStep(
        List.of(
            "/bin/sh",
            "-c",
            "echo formats; mkdir -p $0; echo $(cat $1) > $0/meta.properties; ! grep refuse $1",
            disk.toString(),
            config.toString()),
        Map.of("PATH", "/usr/local/bin:/usr/bin:/bin"),
        false,
        Optional.empty(),
        List.of(),
        List.of(config));
  }

  private interface PodAction {
    void accept(LocalPod pod) throws Exception;
  }

  private void withPod(FormatStep format, String script, PodAction action) throws Exception {
    PodPlan plan = podPlanRunning(format, script);
    try (ChildProcesses children = new ChildProcesses()) {
      action.accept(new LocalPod(plan, children, disabledClassArchive()));
    }
  }

  private static void awaitDown(LocalPod pod) throws Exception {
    Polling.until(pod::state, State.DOWN::equals);
  }

  private ClassArchive disabledClassArchive() throws Exception {
    return new ClassArchive(LocalBundles.jars("4.3.1"), directory, false, "test");
  }

  @Test
  void keepsExitCodeAndOutputAcrossRestarts() throws Exception {
    withPod(FormatStep.NONE, "echo $GREETING; exit 7", pod -> {
      assertEquals("events-2", pod.name());
      assertEquals(2, pod.id());
      assertEquals(State.DOWN, pod.state());
      assertEquals(Optional.empty(), pod.exitCode());
      for (int i = 0; i < 2; i++) {
        assertEquals(Optional.empty(), pod.start());
        awaitDown(pod);
        assertEquals(Optional.of(7), pod.exitCode());
        assertEquals(OptionalLong.empty(), pod.pid());
      }
      assertEquals(List.of("hello", "hello"), Files.readAllLines(pod.log()));
    });
  }

  @Test
  void doesNotStartWhenFormatStepFails() throws Exception {
    withPod(formatStepRunning("echo not this disk; exit 1"), "echo started", pod -> {
      assertEquals(Optional.of("not this disk"), pod.start());
      assertEquals(State.DOWN, pod.state());
      assertEquals(List.of("not this disk"), Files.readAllLines(pod.log()));
    });
  }

  private static long countFormatCalls(LocalPod pod) throws Exception {
    return Files.readAllLines(pod.log()).stream().filter("formats"::equals).count();
  }

  private static void startAndKill(LocalPod pod) throws Exception {
    assertEquals(Optional.empty(), pod.start());
    pod.kill();
  }

  @Test
  void skipsFormatStepWhenDiskAndConfigAreUnchanged() throws Exception {
    Path config = Files.writeString(directory.resolve("server.properties"), "node.id=2");
    Path properties = directory.resolve("pod/disk/meta.properties");
    withPod(loggingFormatStep(config), "exec sleep 600", pod -> {
      startAndKill(pod);
      startAndKill(pod);
      assertEquals(1, countFormatCalls(pod), "the disk is unchanged");

      pod.wipeDisks();
      startAndKill(pod);
      assertEquals(2, countFormatCalls(pod), "the disk is empty");

      Files.writeString(properties, "node.id=7");
      startAndKill(pod);
      assertEquals(3, countFormatCalls(pod), "the disk belongs to another node");

      pod.detachDisks();
      startAndKill(pod);
      assertEquals(4, countFormatCalls(pod), "the disk is detached");
      pod.attachDisks();
      startAndKill(pod);
      assertEquals(4, countFormatCalls(pod), "the disk is reattached unchanged");

      pod.allowFormat();
      startAndKill(pod);
      assertEquals(5, countFormatCalls(pod), "reformatting was allowed");

      Files.writeString(config, "node.id=3");
      startAndKill(pod);
      assertEquals(6, countFormatCalls(pod), "its options have changed");

      Files.writeString(config, "refuse");
      assertTrue(pod.start().isPresent());
      assertTrue(pod.start().isPresent());
      assertEquals(8, countFormatCalls(pod), "a failed step runs again");
    });
  }

  @Test
  void repeatsFormatStepWhenDiskStaysUnformatted() throws Exception {
    withPod(formatStepRunning("echo formats"), "exec sleep 600", pod -> {
      startAndKill(pod);
      startAndKill(pod);
      assertEquals(2, countFormatCalls(pod));
    });
  }

  @Test
  void rejectsStartAndDiskLossWhileRunning() throws Exception {
    withPod(FormatStep.NONE, "exec sleep 600", pod -> {
      assertEquals(Optional.empty(), pod.start());
      assertTrue(pod.pid().isPresent());
      assertEquals(State.STARTING, pod.state());
      assertEquals(Optional.empty(), pod.exitCode());
      assertThrows(LocalException.class, pod::start);
      assertThrows(IllegalStateException.class, pod::wipeDisks);
      pod.kill();
      assertEquals(State.DOWN, pod.state());
      assertEquals(Optional.of(128 + 9), pod.exitCode());
    });
  }

  @Test
  void terminateSendsSigtermWithoutClosingStdin() throws Exception {
    String script = "trap 'echo asked; exit 3' TERM; echo ready; while :; do sleep 0.05; done";
    withPod(FormatStep.NONE, script, pod -> {
      pod.start();
      Polling.until(() -> Files.readString(pod.log()), log -> log.contains("ready"));
      pod.terminate();
      awaitDown(pod);
      assertEquals(Optional.of(3), pod.exitCode());
      assertEquals(List.of("ready", "asked"), Files.readAllLines(pod.log()));
    });
  }

  @Test
  void lastErrorsReturnsMostRecentErrorLines() throws Exception {
    withPod(FormatStep.NONE, "exit 0", pod -> {
      StringBuilder log = new StringBuilder("[2026-01-01 00:00:00,000] INFO an ERROR word (x)\n");
      for (int i = 0; i < 7; i++) {
        log.append("[2026-01-01 00:00:0").append(i).append(",000] ERROR fault ").append(i);
        log.append(" (kafka.server)\nat a.b.C\n");
      }
      Files.writeString(pod.log(), log.append("Exception in thread \"main\" java.lang.Error\n"));
      List<String> errors = pod.lastErrors();
      assertEquals(5, errors.size());
      assertTrue(errors.get(0).endsWith("fault 3 (kafka.server)"), errors::toString);
      assertEquals("Exception in thread \"main\" java.lang.Error", errors.get(4));
    });
  }

  @Test
  void lastErrorsReturnsOutputWhenJvmFailsToStart() throws Exception {
    String script =
        "echo; echo 'Error occurred during initialization of VM'; echo Too small; exit ";
    withPod(FormatStep.NONE, script + 1, pod -> {
      Files.writeString(pod.log(), "of an earlier start\n");
      pod.start();
      awaitDown(pod);
      assertEquals(
          List.of("Error occurred during initialization of VM", "Too small"), pod.lastErrors());
    });
    withPod(FormatStep.NONE, script + 0, pod -> {
      pod.start();
      awaitDown(pod);
      assertEquals(List.of(), pod.lastErrors(), "it has not failed");
    });
  }

  @Test
  void rejectsStartAfterClose() throws Exception {
    PodPlan plan = podPlanRunning(FormatStep.NONE, "echo started");
    ChildProcesses children = new ChildProcesses();
    children.close();
    assertThrows(LocalException.class, new LocalPod(plan, children, disabledClassArchive())::start);
  }
}
