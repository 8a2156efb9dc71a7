package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.RejectedClientLogs;
import io.github.kafkak3s.brokers.local.child.TopicObserver;
import io.github.kafkak3s.core.kafka.ClientActivity;
import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.core.kafka.FailedHandshake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DenialLogTest {

  private static String line(String topic) {
    return "INFO Principal = User:shop is Denied operation = READ from host = 127.0.0.1 on resource = Topic:LITERAL:"
        + topic + " for request = Fetch\n";
  }

  private static List<String> appendAndRead(DenialLog log, Path file, String text)
      throws IOException {
    Files.writeString(file, text, StandardOpenOption.APPEND);
    return log.readNew().stream().map(DeniedRequest::name).toList();
  }

  @Test
  void readsEachNewCompleteLineOnce(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.log"), line("earlier"));
    DenialLog log = new DenialLog(List.of(file));
    assertEquals(List.of("a"), appendAndRead(log, file, line("a") + line("b").substring(0, 40)));
    assertEquals(List.of("b"), appendAndRead(log, file, line("b").substring(40)));
    assertEquals(
        List.of("c", "d"),
        appendAndRead(log, file, line("c").repeat(5_000) + "x".repeat(600_000) + "\n" + line("d")));
    assertEquals(List.of(), appendAndRead(log, file, ""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SSL to SASL_SSL | NO_SASL
      PLAINTEXT to SASL_SSL | TLS
      untrusted CA | TLS
      no certificate | TLS
      wrong mechanism | MECHANISM
      token without scope | TOKEN
      SSL to PLAINTEXT | PROTOCOL
      SASL_SSL to SASL_PLAINTEXT | PROTOCOL
      wrong password |
      no ACL |
      """)
  void readsFailedHandshakesButNotWrongPasswords(
      String client, FailedHandshake expected, @TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("kafka.log"));
    for (String entry : RejectedClientLogs.of(client)) {
      DenialLog log = new DenialLog(List.of(file));
      appendAndRead(log, file, entry);
      assertEquals(expected == null ? Set.of() : Set.of(expected), log.failedHandshakes(), entry);
    }
  }

  @Test
  void readsRequestedAndCreatedTopics(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("kafka.log"));
    DenialLog log = new DenialLog(List.of(file));
    appendAndRead(
        log,
        file,
        TopicObserver.REQUESTED + "orders\r\n" + TopicObserver.CREATED
            + "stock 3 cleanup.policy%3Dcompact%2Cdelete\n");
    assertEquals(Set.of("orders"), log.requestedTopics());
    assertEquals(
        Map.of(
            "stock",
            new ClientActivity.TopicSettings(3, Map.of("cleanup.policy", "compact,delete"))),
        log.createdTopics());
  }
}
