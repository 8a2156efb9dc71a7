package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.secure.TestCredentials;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies topics and users to a {@linkplain LocalSettings.Purpose#DEVELOPMENT development} cluster,
 * by running the provisioner in the JVM of a ready broker. Not thread-safe.
 */
public final class InBrokerProvisioner {

  private static final long POLL_MILLIS = 10;

  /** The lines that follow from the brokers' configuration, which changes only with a restart. */
  private static final Set<Kind> BROKER_LINES =
      EnumSet.of(Kind.DEFAULT, Kind.FEATURE, Kind.INHERITED);

  private final LocalCluster cluster;
  private List<StateLine> brokerLines = List.of();
  private int requests;

  public InBrokerProvisioner(LocalCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Applies a bundle's topics and users, and returns one line for each change.
   *
   * @throws LocalException if anything was not applied; the message includes the reason
   */
  public List<String> apply(ManifestModel bundle, Duration timeout)
      throws LocalException, InterruptedException {
    StateFile state = StateFile.of(bundle.set().ofKind("ConfigMap"));
    if (state.isEmpty()) {
      return List.of();
    }
    if (Windows.isCurrentSystem()) {
      rejectTopicDeletion(state);
    }
    LocalPod broker = brokers()
        .filter(pod -> pod.state() == PodHandle.State.READY)
        .findFirst()
        .orElseThrow(() -> new LocalException("No broker is ready to apply the topics and users."));
    Path output = broker.log().resolveSibling("provision.log");
    Path exitCode = broker.log().resolveSibling("provision-" + ++requests + ".exit");
    List<String> request = new ArrayList<>(List.of(output.toString(), exitCode.toString()));
    request.addAll(Provisioner.writeInputs(localStateText(state), cluster));
    try {
      broker.send(request);
      OptionalInt result = awaitExitCode(broker, exitCode, timeout);
      return Provisioner.changesOf(
          result, Files.exists(output) ? Files.readAllLines(output) : List.of());
    } catch (IOException e) {
      throw new LocalException("The provisioner cannot run in " + broker.name() + ": " + e, e);
    }
  }

  private void rejectTopicDeletion(StateFile state) throws RejectedStateException {
    Set<String> existing = cluster.topicsOnDisks();
    for (StateLine topic : state.lines(Kind.TOPIC)) {
      if (topic.isAbsent() && existing.contains(topic.name())) {
        throw new RejectedStateException("The topic \"%s\" cannot be deleted. %s"
            .formatted(topic.name(), Windows.KAFKA_LIMITATION));
      }
    }
  }

  private Stream<LocalPod> brokers() {
    return cluster.pods().stream().filter(pod -> pod.plan().isBroker());
  }

  private String localStateText(StateFile state) {
    List<String> ids = brokers().map(pod -> Integer.toString(pod.id())).toList();
    List<StateLine> lines =
        StateFile.parse(Provisioner.adaptStateToLocalCluster(state, ids.size())).lines();
    if (brokerLines.isEmpty()) {
      brokerLines = lines.stream()
          .filter(line -> BROKER_LINES.contains(line.kind()))
          .map(line -> line.withSetting("brokers", String.join(",", ids)))
          .toList();
    }
    StringBuilder text = new StringBuilder();
    brokerLines.forEach(line -> text.append(line.text()).append('\n'));
    // With the backup line, the deletion of a topic would wait for a backup that never runs.
    lines.stream()
        .filter(line -> !BROKER_LINES.contains(line.kind()) && line.kind() != Kind.BACKUP)
        .forEach(line -> text.append(line.text()).append('\n'));
    if (state.revokesUndeclaredUsers()) {
      text.append("undeclared revoke\n");
      text.append("exempt " + TestCredentials.SUPER_USER_CLIENT + "\n");
      text.append("exempt " + TestCredentials.UNAUTHORIZED_CLIENT + "\n");
    }
    return text.toString();
  }

  private static OptionalInt awaitExitCode(LocalPod broker, Path file, Duration timeout)
      throws IOException, InterruptedException {
    OptionalLong pid = broker.pid();
    long end = System.nanoTime() + timeout.toNanos();
    while (file.toFile().length() == 0) {
      if (System.nanoTime() > end || pid.isEmpty() || !broker.pid().equals(pid)) {
        return OptionalInt.empty();
      }
      Thread.sleep(POLL_MILLIS);
    }
    int exitCode = Files.readAllBytes(file)[0];
    Files.delete(file);
    return OptionalInt.of(exitCode);
  }
}
