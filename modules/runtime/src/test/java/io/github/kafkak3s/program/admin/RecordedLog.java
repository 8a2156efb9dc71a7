package io.github.kafkak3s.program.admin;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Provides a provisioner log whose lines a test can read. */
public final class RecordedLog {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Log log = new Log(new PrintStream(output, true, StandardCharsets.UTF_8));

  public Log log() {
    return log;
  }

  public List<String> lines() {
    return output.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
