package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import io.github.kafkak3s.core.kafka.JsonLog;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A pod that runs locally as a child process with its own directory. This class is thread-safe.
 * {@link PodSupervisor} restarts pods that exit.
 */
public final class LocalPod implements PodHandle {
  /** The exit codes after SIGINT or the end of standard input, and after SIGTERM. */
  private static final Set<Integer> ORDERLY_EXIT_CODES = Set.of(130, 143);

  private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(1);

  /** Exit codes of this value or higher indicate a signal rather than an application error. */
  private static final int MIN_SIGNAL_EXIT_CODE = 128;

  private static final int PROBE_TIMEOUT_MILLIS = 1_000;
  private static final int MAX_PROBE_MESSAGE_BYTES = 4_096;
  private static final long KILL_SECONDS = 30;
  private static final int LOG_TAIL_BYTES = 256 * 1024;
  private static final int MAX_ERRORS = 5;

  private final PodPlan plan;
  private final ChildProcesses children;
  private final ClassArchive archive;
  private volatile Process process;
  private boolean wasFormatted;
  private volatile boolean isRecording;

  /** The result of {@link #readFormatInputs} after the last successful format step. */
  private List<String> lastFormatInputs = List.of();

  /** The byte position in the log file at which the output of the most recent process begins. */
  private volatile long outputOffset;

  LocalPod(PodPlan plan, ChildProcesses children, ClassArchive archive) {
    this.plan = plan;
    this.children = children;
    this.archive = archive;
  }

  PodPlan plan() {
    return plan;
  }

  @Override
  public KafkaNode node() {
    return plan.node();
  }

  /**
   * Returns the local {@code host:port} of each client listener, keyed by listener name in the
   * order of {@code listeners}. Empty for a controller.
   */
  public Map<String, String> endpoints() {
    return plan.endpoints();
  }

  @Override
  public synchronized Optional<String> start() throws LocalException, InterruptedException {
    if (isRunning()) {
      throw new LocalException("Pod " + name() + " is already running.");
    }
    saveClassArchive();
    Optional<String> refusal = formatDisksIfNeeded();
    if (refusal.isEmpty()) {
      outputOffset = log().toFile().length();
      process = children.launch(command(), plan.directory(), plan.environment(), log());
    }
    return refusal;
  }

  /**
   * Returns Kafka's command line. For the first broker to start, it includes the JVM option that
   * writes the class data sharing archive.
   */
  private List<String> command() {
    List<String> recording = plan.isBroker() ? archive.jvmOptionsForRecording() : List.of();
    isRecording = !recording.isEmpty();
    List<String> command = new ArrayList<>(plan.command());
    command.addAll(1, recording);
    return command;
  }

  /**
   * Saves the class data sharing archive if the process exited in an orderly way. A process that
   * was killed may have left an incomplete archive.
   */
  private void saveClassArchive() {
    if (isRecording && exitCode().filter(ORDERLY_EXIT_CODES::contains).isPresent()) {
      archive.saveRecordedArchive();
    }
    isRecording = false;
  }

  private Optional<String> formatDisksIfNeeded() throws LocalException, InterruptedException {
    if (wasFormatted
        && !lastFormatInputs.isEmpty()
        && lastFormatInputs.equals(readFormatInputs())) {
      return Optional.empty();
    }
    Optional<String> refusal =
        plan.format().run(children, plan.directory(), plan.disks(), log(), !wasFormatted);
    if (refusal.isEmpty()) {
      wasFormatted = true;
      lastFormatInputs = readFormatInputs();
    }
    return refusal;
  }

  /**
   * Returns the contents of the format step's input files and of each disk's
   * {@code meta.properties}, or an empty list if a file is missing. The format step is skipped
   * while these are unchanged.
   */
  private List<String> readFormatInputs() {
    List<String> texts = new ArrayList<>();
    try {
      for (Path file : plan.format().inputFiles()) {
        texts.add(Files.readString(file));
      }
      for (Path disk : plan.disks()) {
        texts.add(Files.readString(disk.resolve("meta.properties")));
      }
      return texts;
    } catch (IOException e) {
      return List.of();
    }
  }

  private boolean isRunning() {
    return pid().isPresent();
  }

  @Override
  public State state() {
    if (!isRunning()) {
      return State.DOWN;
    }
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(plan.address(), plan.probedPort()), PROBE_TIMEOUT_MILLIS);
    } catch (IOException e) {
      return State.STARTING;
    }
    // Check readiness only after the port is open, just as the kubelet waits for the startup probe
    // before it runs the other probes.
    return readinessFailure().isEmpty() ? State.READY : State.STARTING;
  }

  /** Returns the readiness probe's failure message, or empty if the probe passes. */
  private Optional<String> readinessFailure() {
    return plan.readinessFile()
        .map(file -> LogText.readTail(file, MAX_PROBE_MESSAGE_BYTES).strip())
        .filter(text -> !text.equals(InSyncProbe.IN_SYNC_STATUS));
  }

  /** Returns the process ID, so that a test can kill the pod. Empty if the pod is down. */
  public OptionalLong pid() {
    Process current = process;
    return current != null && current.isAlive()
        ? OptionalLong.of(current.pid())
        : OptionalLong.empty();
  }

  @Override
  public Optional<Integer> exitCode() {
    Process current = process;
    return current == null || current.isAlive()
        ? Optional.empty()
        : Optional.of(current.exitValue());
  }

  @Override
  public void terminate() {
    Process current = process;
    if (current == null) {
      return;
    }
    if (current.supportsNormalTermination()) {
      // Avoid Process.destroy: it closes stdin, which the child interprets as the parent's exit.
      current.toHandle().destroy();
      return;
    }
    try {
      current.getOutputStream().write(ParentWatch.TERMINATE);
      current.getOutputStream().flush();
    } catch (IOException e) {
      // The process has already exited.
    }
  }

  @Override
  public void kill() {
    Process current = process;
    if (current != null) {
      current.destroyForcibly();
      awaitExit(Duration.ofSeconds(KILL_SECONDS));
    }
  }

  void awaitExit(Duration timeout) {
    Process current = process;
    if (current != null) {
      current
          .onExit()
          .completeOnTimeout(current, timeout.toNanos(), TimeUnit.NANOSECONDS)
          .join();
    }
  }

  /**
   * Sends a request in the format of
   * {@link io.github.kafkak3s.brokers.local.child.DevelopmentKafka}.
   */
  void send(List<String> request) throws IOException {
    String line = request.stream()
        .map(text -> URLEncoder.encode(text, StandardCharsets.UTF_8))
        .collect(Collectors.joining(" ", "", "\n"));
    OutputStream out = process.getOutputStream();
    out.write(line.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  boolean isRecordingClasses() {
    return isRecording && process != null;
  }

  /**
   * Closes standard input, upon which the JVM writes the archive and exits without a shutdown of
   * Kafka.
   */
  void haltAndSaveClassArchive() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      // The process has already exited.
    }
    awaitExit(ARCHIVE_TIMEOUT);
    saveClassArchive();
  }

  @Override
  public synchronized void wipeDisks() throws LocalException {
    changeDisks("emptied", disk -> {
      RunDirectory.deleteRecursively(disk);
      RunDirectory.deleteRecursively(detachedPath(disk));
    });
  }

  @Override
  public synchronized void allowFormat() {
    wasFormatted = false;
  }

  @Override
  public synchronized void detachDisks() throws LocalException {
    changeDisks("detached", disk -> replaceDisk(detachedPath(disk), disk));
  }

  @Override
  public synchronized void attachDisks() throws LocalException {
    changeDisks("attached", disk -> replaceDisk(disk, detachedPath(disk)));
  }

  /** An operation on a disk's directory. */
  private interface DiskChange {
    void apply(Path disk) throws IOException;
  }

  /**
   * Applies an operation to each disk of the stopped pod.
   *
   * @param verb the verb for the error message "A disk cannot be …", such as "detached"
   */
  private void changeDisks(String verb, DiskChange change) throws LocalException {
    if (isRunning()) {
      throw new IllegalStateException("pod " + name() + " runs");
    }
    for (Path disk : plan.disks()) {
      try {
        change.apply(disk);
      } catch (IOException e) {
        throw new LocalException("A disk cannot be " + verb + ": " + e.getMessage(), e);
      }
    }
  }

  private static void replaceDisk(Path disk, Path replacement) throws IOException {
    if (Files.exists(replacement)) {
      RunDirectory.deleteRecursively(disk);
      Files.move(replacement, disk);
    }
  }

  private static Path detachedPath(Path disk) {
    return disk.resolveSibling(disk.getFileName() + ".aside");
  }

  @Override
  public Path log() {
    return plan.log();
  }

  @Override
  public List<String> lastErrors() {
    List<String> errors = lastNonBlankLines(Stream.concat(
        readinessFailure().stream(),
        LogText.extractErrors(JsonLog.toText(LogText.readTail(log(), LOG_TAIL_BYTES))).stream()));
    boolean hasFailed =
        exitCode().filter(code -> code > 0 && code < MIN_SIGNAL_EXIT_CODE).isPresent();
    if (!errors.isEmpty() || !hasFailed) {
      return errors;
    }
    long length = Math.min(LOG_TAIL_BYTES, log().toFile().length() - outputOffset);
    return lastNonBlankLines(
        LogText.withoutFrames(LogText.readTail(log(), (int) Math.max(0, length)))
            .lines());
  }

  private static List<String> lastNonBlankLines(Stream<String> lines) {
    List<String> all = lines.map(String::strip).filter(line -> !line.isEmpty()).toList();
    return all.subList(Math.max(0, all.size() - MAX_ERRORS), all.size());
  }
}
