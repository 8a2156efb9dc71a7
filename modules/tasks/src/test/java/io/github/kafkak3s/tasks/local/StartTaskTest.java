package io.github.kafkak3s.tasks.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.kafkak3s.brokers.local.LocalSettings.FixedPorts;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StartTaskTest {
  @Test
  void parsesLocalPortWithOptionalHost() throws Exception {
    assertEquals(Optional.of(new FixedPorts("127.0.0.1", 9092)), StartTask.parseFixedPorts("9092"));
    assertEquals(
        Optional.of(new FixedPorts("k3s.lan", 9092)), StartTask.parseFixedPorts("k3s.lan:9092"));
    for (String wrong : List.of("9092-9094", "65536", ":9092", "")) {
      assertEquals(
          "kafka-k3s.local.port: \"" + wrong
              + "\" is not a port or an address, such as 9092 or 172.17.0.1:9092",
          assertThrows(TaskFailureException.class, () -> StartTask.parseFixedPorts(wrong))
              .getMessage());
    }
  }
}
