package io.github.kafkak3s.node.scrub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Requires(Requirement.LINUX)
@Tag("slow")
class ReplicaCommandsTest {
  @Test
  void scriptWithdrawsCommandThatTheAgentDoesNotStart(@TempDir Path directory) throws Exception {
    Path script = Files.writeString(
        directory.resolve("replicas"), "sleep() { :; }\n" + ReplicaCommands.SCRIPT);

    Process process = new ProcessBuilder("sh", script.toString(), "repair", "orders-0")
        .redirectErrorStream(true)
        .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(1, process.waitFor());
    assertTrue(output.startsWith("The command was not started"), output);
    assertEquals(Set.of("replicas"), CaseFiles.readFiles(directory).keySet());
  }
}
