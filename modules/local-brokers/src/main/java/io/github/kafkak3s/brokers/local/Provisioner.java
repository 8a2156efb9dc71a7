package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Runs the bundle's provisioner against the local brokers to create the declared topics, users and
 * ACLs.
 */
public final class Provisioner {
  private static final String MAIN_CLASS = "io.github.kafkak3s.provision.Provision";
  private static final String STATE_FILE = "cluster.state";
  private static final String HEAP = "64m";

  /**
   * Matches the replication settings in the provisioner's state file, which are capped at the
   * number of local brokers.
   */
  private static final Pattern REPLICATION_SETTING =
      Pattern.compile("(?<= )(replicas|min\\.insync\\.replicas)=([0-9]{1,4})(?=\\s)");

  private static final Pattern NODE_CHANGE_LINE =
      Pattern.compile("(?m)^(controller|added|drain|removed) .*\n");

  /** Matches the line that declares a user in the provisioner's state file. */
  private static final Pattern USER_LINE = Pattern.compile("(?m)^user (\\S+)(?! absent)(?=\\s|$)");

  private static final Pattern AUTHENTICATION_METHOD_LINE = Pattern.compile("(?m)^login (\\S+)");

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
    StringBuilder state = new StringBuilder();
    for (K8sObject map : bundle.set().ofKind("ConfigMap")) {
      state.append(map.node().textAt("data", STATE_FILE));
    }
    return state.isEmpty() ? Optional.empty() : Optional.of(start(state.toString(), cluster));
  }

  private static Provisioner start(String state, LocalCluster cluster) throws LocalException {
    LocalPod first = cluster.pods().get(0);
    int brokers =
        (int) cluster.pods().stream().filter(pod -> pod.plan().isBroker()).count();
    Path file = first.log().resolveSibling(STATE_FILE);
    try {
      Files.writeString(file, adaptStateToLocalCluster(state, brokers));
    } catch (IOException e) {
      throw new LocalException("The declared state cannot be written to " + file + ": " + e, e);
    }
    Path client = cluster.writeClientProperties(cluster.preferredClientListener());
    List<String> arguments = new ArrayList<>(List.of(file.toString(), client.toString()));
    List<String> users = findCapturedValues(USER_LINE, state);
    if (!users.isEmpty()) {
      arguments.addAll(cluster.createUserCredentials(
          users, findCapturedValues(AUTHENTICATION_METHOD_LINE, state).get(0)));
    }
    return new Provisioner(cluster.startChild(
        MAIN_CLASS, HEAP, arguments, first.log().resolveSibling("provision.log")));
  }

  private static List<String> findCapturedValues(Pattern line, String state) {
    return line.matcher(state).results().map(found -> found.group(1)).toList();
  }

  /**
   * Adapts the provisioner's state file to a local cluster. Replication settings are capped at the
   * number of brokers. Lines that add, drain or remove Kafka nodes are dropped, because a local
   * cluster starts with its final set of nodes.
   */
  static String adaptStateToLocalCluster(String state, int brokers) {
    return REPLICATION_SETTING
        .matcher(NODE_CHANGE_LINE.matcher(state).replaceAll(""))
        .replaceAll(
            found -> found.group(1) + "=" + Math.min(brokers, Integer.parseInt(found.group(2))));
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
    List<String> said = lines.join();
    if (!isDone || process.exitValue() != 0) {
      throw new LocalException("The state declared in kafka.yaml was not applied"
          + (isDone ? "" : " in time") + (said.isEmpty() ? "" : ": " + String.join(" ", said)));
    }
    return said.subList(0, said.size() - 1);
  }

  private static List<String> readOutputLines(Process process) {
    try (BufferedReader reader = process.inputReader()) {
      return reader.lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
