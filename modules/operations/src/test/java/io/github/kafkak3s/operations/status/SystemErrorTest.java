package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.operations.status.CLibrary.GLIBC;
import static io.github.kafkak3s.operations.status.CLibrary.MUSL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.status.advice.KafkaErrors;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.SystemError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the diagnosis does not depend on the C library of Kafka's image. */
class SystemErrorTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "java.io.IOException: %s",
        "java.nio.file.FileSystemException: /data/t-0/0.log: %s",
        "java.io.FileNotFoundException: /data/.lock (%s)",
        "java.net.BindException: %s (Bind failed)",
        "org.apache.kafka.common.KafkaException: Socket server failed to bind to a:9092: %s.",
        "org.apache.kafka.common.KafkaException: Failed to load\nCaused by: java.io.IOException: %s",
        "[2026-12-20 18:44:05,400] ERROR Failed due to %s (kafka.log.LogManager)",
        "start.sh: line 3: fork: %s",
        "os::commit_memory(0x0, 65536, 0) failed; error='%s' (errno=12)"
      })
  void bothWordingsMatchTheSameKnownErrors(String form) {
    for (CLibrary.Wording wording : CLibrary.WORDINGS) {
      FailureLog glibc = new FailureLog(form.formatted(wording.glibc()));
      FailureLog musl = new FailureLog(form.formatted(wording.musl()));

      assertEquals(knownErrors(glibc), knownErrors(musl), wording::toString);
      assertEquals(glibc.findDiskError().map(MUSL::reword), musl.findDiskError());
    }
  }

  private static Optional<List<Pattern>> knownErrors(FailureLog log) {
    return log.findFailureReason()
        .map(reason -> KafkaErrors.TABLE.entries().stream()
            .map(entry -> entry.pattern())
            .filter(pattern -> pattern.matcher(reason).find())
            .toList());
  }

  @Test
  void knowsDamagedFileSystemInNewerMusl() {
    assertTrue(FailureLog.isIoError("/data/meta.properties: Data consistency error"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "I/O error on GET request for the key set",
        "I/O error: Connection refused",
        "Quota exceeded for client shop",
        "The coordinator is loading. Try again."
      })
  void ignoresTheSameWordsInOtherMessages(String message) {
    for (SystemError error : SystemError.values()) {
      assertFalse(Pattern.compile(error.regex()).matcher(message).find(), error::name);
    }
  }

  private static boolean hasSystemError(String text) {
    return CLibrary.inBothWordings(text).count() > 1;
  }

  @Test
  void simulatedStatesHaveTheSameReport() throws Exception {
    String file = Files.readString(CaseFiles.groupDirectory("status").resolve("states.yaml"));
    List<String> states = Stream.of(file.split("(?m)^---$"))
        .filter(SystemErrorTest::hasSystemError)
        .toList();

    assertNotEquals(List.of(), states);
    for (String state : states) {
      assertEquals(simulatedReport(GLIBC.reword(state)), simulatedReport(MUSL.reword(state)));
    }
  }

  private static String simulatedReport(String yaml) throws Exception {
    YamlNode state = YamlNodes.parse(yaml);
    String bundle = state.textAt("bundle");
    var committed = SimulatedStates.loadCommittedManifests(bundle.isEmpty() ? "smallest" : bundle);
    // The report leaves out evidence that its cause already contains.
    return MUSL.reword(new SimulatedKubernetes(committed, state).statusMessages())
        .replace("  seen: I/O error\n", "");
  }

  @Test
  void savedStatesHaveTheSameReport() throws Exception {
    int compared = 0;
    for (String name : SavedStates.names()) {
      if (savedFiles(name).values().stream().anyMatch(SystemErrorTest::hasSystemError)) {
        assertEquals(savedReport(name, GLIBC), savedReport(name, MUSL));
        compared++;
      }
    }
    assertNotEquals(0, compared);
  }

  private static Map<String, String> savedFiles(String name) throws Exception {
    return CaseFiles.readFiles(SavedStates.SAVED.resolve(name));
  }

  private String savedReport(String name, CLibrary library) throws Exception {
    Map<String, String> files = savedFiles(name);
    files.replaceAll((file, text) -> library.reword(text));
    Path answers = directory.resolve("answers");
    CaseFiles.replaceContents(answers, files);
    return MUSL.reword(SimulatedKubernetes.statusMessages(
        name,
        SavedStates.loadCommittedManifests(name, directory),
        new SavedKubectlOutput(answers)));
  }
}
