package io.github.kafkak3s.provision;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Provides a provisioner log whose lines a test can read. */
final class RecordedLog {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Log log = new Log(new PrintStream(output, true, StandardCharsets.UTF_8));

  Log log() {
    return log;
  }

  List<String> lines() {
    return output.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
