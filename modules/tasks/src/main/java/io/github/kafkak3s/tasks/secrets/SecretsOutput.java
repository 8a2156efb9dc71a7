package io.github.kafkak3s.tasks.secrets;

import io.github.kafkak3s.tasks.TaskLog;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the output of {@code secrets} for one cluster, so that the commands are printed first.
 */
final class SecretsOutput {
  private final List<String> commands = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** Adds a command that the user must run. */
  void command(String command) {
    commands.add(command);
  }

  void warn(String message) {
    warnings.add(message);
  }

  void info(String message) {
    notes.add(message);
  }

  boolean hasCommands() {
    return !commands.isEmpty();
  }

  /** Prints the commands, then the warnings, and then the notes. */
  void print(String directory, TaskLog log) {
    if (hasCommands()) {
      log.info("To create the Secrets of " + directory + ", run:");
      commands.forEach(command -> log.info("  " + command));
      log.info("");
    }
    warnings.forEach(log::warn);
    notes.forEach(log::info);
  }
}
