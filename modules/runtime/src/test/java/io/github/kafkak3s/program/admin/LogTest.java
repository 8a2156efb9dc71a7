package io.github.kafkak3s.program.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogTest {
  private final RecordedLog output = new RecordedLog();
  private final Log log = output.log();

  @Test
  void includesInnermostCauseButNoRepeatedOrMissingMessage() {
    Throwable innermost = new IOException("PKIX path building failed");
    Throwable repeating = new IOException("PKIX path building failed", innermost);
    Throwable withoutMessage = new IllegalStateException(null, repeating);
    assertEquals(
        "SSL handshake failed: PKIX path building failed",
        Log.messageWithCauses(new IOException("SSL handshake failed", withoutMessage)));
  }

  @Test
  void suppressesRepeatedLineUntilRepeatsAreAllowed() {
    log.printOnce("waiting for broker 1");
    log.printOnce("waiting for broker 2");
    log.printOnce("waiting for broker 1");
    log.allowRepeats();
    log.printOnce("waiting for broker 2");
    assertEquals(
        List.of("waiting for broker 1", "waiting for broker 2", "waiting for broker 2"),
        output.lines());
  }
}
