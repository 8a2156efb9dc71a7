package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.secure.TestCredentials;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the bundle's provisioner against the local brokers to create the declared topics, users and
 * ACLs.
 */
public final class Provisioner {
  private static final String MAIN_CLASS = "io.github.kafkak3s.provision.Provision";
  private static final String HEAP = "64m";

  /** The settings that are capped at the number of local brokers. */
  private static final List<String> REPLICATION_SETTINGS =
      List.of(StateLine.REPLICAS, "min.insync.replicas");

  /**
   * The lines that do not apply to a local cluster, which starts with its final set of nodes, runs
   * no backup Jobs, and has its own test user.
   */
  private static final Set<Kind> OMITTED_LINES = EnumSet.of(
      Kind.CONTROLLER,
      Kind.FACTOR,
      Kind.RACK,
      Kind.ADDED,
      Kind.DRAIN,
      Kind.REMOVED,
      Kind.HISTORY,
      Kind.RESTORE,
      Kind.RESTORING,
      Kind.UNDECLARED,
      Kind.CORRECTIONS);

  private final Process process;
  private final CompletableFuture<List<String>> lines;

  private Provisioner(Process process) {
    this.process = process;
    this.lines = CompletableFuture.supplyAsync(() -> readOutputLines(process));
  }

  /**
   * Starts the provisioner, or returns empty if the bundle has no provisioner state file. The
   * brokers do not have to be ready yet.
   */
  public static Optional<Provisioner> start(ManifestModel bundle, LocalCluster cluster)
      throws LocalException {
    StateFile state = StateFile.of(bundle.set().ofKind("ConfigMap"));
    return state.isEmpty() ? Optional.empty() : Optional.of(start(state, cluster));
  }

  private static Provisioner start(StateFile state, LocalCluster cluster) throws LocalException {
    LocalPod first = cluster.pods().get(0);
    int brokers =
        (int) cluster.pods().stream().filter(pod -> pod.plan().isBroker()).count();
    List<String> arguments = writeInputs(adaptStateToLocalCluster(state, brokers), cluster);
    return new Provisioner(cluster.startChild(
        MAIN_CLASS, HEAP, arguments, first.log().resolveSibling("provision.log")));
  }

  /**
   * Writes the state file and the credentials of its users, and returns the provisioner's
   * arguments.
   */
  static List<String> writeInputs(String stateText, LocalCluster cluster) throws LocalException {
    StateFile state = StateFile.parse(stateText);
    Path file = cluster.pods().get(0).log().resolveSibling(StateFile.KEY);
    try {
      Files.writeString(file, stateText + localLines(state));
    } catch (IOException e) {
      throw new LocalException(
          "The topics and users of kafka.yaml cannot be written to " + file + ": " + e, e);
    }
    Path client = cluster.writeClientProperties(cluster.preferredClientListener());
    List<String> arguments = new ArrayList<>(List.of(file.toString(), client.toString()));
    List<String> users = state.lines(Kind.USER).stream()
        .filter(user -> !user.isAbsent())
        .map(StateLine::name)
        .toList();
    if (!users.isEmpty()) {
      arguments.addAll(
          cluster.createUserCredentials(users, state.lines(Kind.LOGIN).get(0).name()));
    }
    return arguments;
  }

  /** A local provisioner connects as the test client, which default quotas must not throttle. */
  private static String localLines(StateFile state) {
    String prefix = state.has(Kind.LOGIN, "mutual-tls") ? "CN%3D" : "";
    return "cluster local\nunthrottled " + prefix + TestCredentials.SUPER_USER_CLIENT + "\n";
  }

  /** Returns the text of the provisioner's state file for a local cluster. */
  static String adaptStateToLocalCluster(StateFile state, int brokers) {
    StringBuilder text = new StringBuilder();
    for (StateLine line : state.lines()) {
      if (!OMITTED_LINES.contains(line.kind())) {
        StateLine capped = line;
        for (String setting : REPLICATION_SETTINGS) {
          if (line.number(setting).orElse(0) > brokers) {
            capped = capped.withSetting(setting, Integer.toString(brokers));
          }
        }
        text.append(capped.text()).append('\n');
      }
    }
    return text.toString();
  }

  /** Returns whether a workload runs the provisioner. */
  static boolean isRunBy(Workload workload) {
    return workload.allContainers().stream()
        .flatMap(container -> container.commandWords("command").stream())
        .anyMatch(word -> word.text().equals(MAIN_CLASS));
  }

  /** Returns whether the provisioner has exited. */
  public boolean isDone() {
    return lines.isDone() && !process.isAlive();
  }

  /**
   * Returns one line for each applied change. Kills the provisioner if it is still running.
   *
   * @throws LocalException if the declared state was not applied; the message includes the reason
   */
  public List<String> stopAndGetChanges() throws LocalException {
    boolean isDone = isDone();
    process.destroyForcibly();
    return changesOf(
        isDone ? OptionalInt.of(process.exitValue()) : OptionalInt.empty(), lines.join());
  }

  /**
   * Interprets the provisioner's output. The exit code is empty if the provisioner did not finish.
   */
  static List<String> changesOf(OptionalInt exitCode, List<String> output) throws LocalException {
    String message = "The topics and users of kafka.yaml were not applied";
    String reason = output.isEmpty() ? "" : ": " + String.join(" ", output);
    if (exitCode.isEmpty()) {
      throw new LocalException(message + " in time" + reason);
    }
    if (exitCode.getAsInt() != 0) {
      throw new RejectedStateException("Kafka does not match kafka.yaml" + reason);
    }
    return output.subList(0, output.size() - 1);
  }

  private static List<String> readOutputLines(Process process) {
    try (BufferedReader reader = process.inputReader()) {
      return reader.lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
