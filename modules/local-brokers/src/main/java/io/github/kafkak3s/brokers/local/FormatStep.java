package io.github.kafkak3s.brokers.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The step that formats a pod's empty disks before Kafka starts.
 *
 * @param command the format command line; empty if the pod never formats its disks
 * @param environment the environment variables for the command
 * @param isOnlyForEmptyDisks whether the command runs only when a disk is unformatted
 * @param refusalMessage the message to log if the pod's format script forbids formatting an empty
 *     disk
 * @param emptyDiskCheck the command line of the empty-disk check, which waits until formatting an
 *     empty disk is safe; empty if the format script does not run that check
 * @param inputFiles the files that the command reads; if one of them changes, the command may treat
 *     an already formatted disk differently
 */
record FormatStep(
    List<String> command,
    Map<String, String> environment,
    boolean isOnlyForEmptyDisks,
    Optional<String> refusalMessage,
    List<String> emptyDiskCheck,
    List<Path> inputFiles) {
  private static final long TIMEOUT_SECONDS = 120;
  private static final String ALREADY_FORMATTED = "already formatted";
  private static final String METADATA_LOG_DIRECTORY = "__cluster_metadata-0";

  /** The step for a pod that never formats its disks. */
  static final FormatStep NONE =
      new FormatStep(List.of(), Map.of(), false, Optional.empty(), List.of(), List.of());

  /** Returns the step for a pod whose Kafka process formats the disks itself. */
  static FormatStep inKafkaProcess(Path properties) {
    return new FormatStep(
        List.of(), Map.of(), false, Optional.empty(), List.of(), List.of(properties));
  }

  /** Returns whether the command runs on every pod start, even if the disks are formatted. */
  boolean runsOnEveryStart() {
    return !command.isEmpty() && !isOnlyForEmptyDisks;
  }

  /**
   * Runs the format step, and returns its error output if formatting failed or was refused.
   *
   * @param isFirstFormat whether this is the pod's first format; the cluster does not exist yet in
   *     that case, so formatting an empty disk is always safe
   * @param log the pod's log file, which receives the output
   */
  Optional<String> run(
      ChildProcesses children, Path directory, List<Path> disks, Path log, boolean isFirstFormat)
      throws LocalException, InterruptedException {
    if (command.isEmpty()
        || isOnlyForEmptyDisks && disks.stream().allMatch(FormatStep::isFormatted)) {
      return Optional.empty();
    }
    try {
      if (refusalMessage.isPresent()
          && !isFirstFormat
          && disks.stream().noneMatch(FormatStep::isFormatted)) {
        Files.writeString(
            log, refusalMessage.get() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return refusalMessage;
      }
      if (!emptyDiskCheck.isEmpty()
          && !isFirstFormat
          && disks.stream()
              .noneMatch(disk -> Files.isDirectory(disk.resolve(METADATA_LOG_DIRECTORY)))) {
        Optional<String> refusal = runEmptyDiskCheck(children, directory, log);
        if (refusal.isPresent()) {
          return refusal;
        }
      }
      long before = Files.exists(log) ? Files.size(log) : 0;
      Process process = children.launch(command, directory, environment, log);
      try {
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
          throw new LocalException(
              "Formatting the disk (kafka-storage format) did not finish within " + TIMEOUT_SECONDS
                  + " s. Its output is in " + log + ".");
        }
      } finally {
        process.destroyForcibly();
      }
      String said = LogText.readFromOffset(log, before);
      boolean isFine =
          process.exitValue() == 0 || isOnlyForEmptyDisks && said.contains(ALREADY_FORMATTED);
      return isFine ? Optional.empty() : Optional.of(LogText.withoutFrames(said));
    } catch (IOException e) {
      throw new LocalException("The log " + log + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Runs the empty-disk check and returns its output if it fails or times out. */
  private Optional<String> runEmptyDiskCheck(ChildProcesses children, Path directory, Path log)
      throws LocalException, InterruptedException, IOException {
    long before = Files.exists(log) ? Files.size(log) : 0;
    Process process = children.launch(emptyDiskCheck, directory, environment, log);
    try {
      boolean isDone = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return isDone && process.exitValue() == 0
          ? Optional.empty()
          : Optional.of(LogText.withoutFrames(LogText.readFromOffset(log, before)));
    } finally {
      process.destroyForcibly();
    }
  }

  private static boolean isFormatted(Path disk) {
    return Files.isRegularFile(disk.resolve("meta.properties"));
  }
}
