package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Polling;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A provisioner that keeps running in the test JVM, with the files of a pod. */
final class WatchingPod implements AutoCloseable {
  /** A topic that every state declares. */
  static final String TOPIC = "watched";

  private final Path pod;
  private final String userServers;
  private final Duration interval;
  private Path clientProperties;
  private ProvisionerRun run;

  /** Creates the files of a pod in a new subdirectory, without starting the pod. */
  WatchingPod(Path base, Path clientProperties, String userServers, Duration interval)
      throws IOException {
    this.pod = Files.createTempDirectory(base, "pod-");
    this.clientProperties = clientProperties;
    this.userServers = userServers;
    this.interval = interval;
    Files.createDirectory(pod.resolve("passwords"));
    writeState();
  }

  /** Returns a pod with the same state and Secrets that has not started yet. */
  WatchingPod copy() throws IOException {
    WatchingPod copy = new WatchingPod(pod.getParent(), clientProperties, userServers, interval);
    copy.replace("cluster.state", Files.readString(pod.resolve("cluster.state")));
    for (Map.Entry<String, String> file :
        CaseFiles.readFiles(pod.resolve("passwords")).entrySet()) {
      copy.writePassword(file.getKey(), file.getValue());
    }
    return copy;
  }

  Path resolve(String file) {
    return pod.resolve(file);
  }

  ProvisionerRun run() {
    return run;
  }

  /** Sets the client properties for the next start of the container. */
  void useClient(Path properties) {
    clientProperties = properties;
  }

  void stopContainer() throws Exception {
    run.stop();
    Polling.until("the provisioner has stopped", run::hasEnded);
    Files.delete(pod.resolve("report.json"));
  }

  @Override
  public void close() {
    if (run != null) {
      run.stop();
    }
  }

  void start() throws Exception {
    start(Provision.class);
  }

  void start(Class<?> main) throws Exception {
    run = ProvisionerRun.inTestJvm(
        main,
        List.of(
            "--watch=" + pod,
            "--interval-ms=" + interval.toMillis(),
            pod.resolve("cluster.state").toString(),
            clientProperties.toString(),
            pod.resolve("passwords").toString(),
            userServers),
        pod.resolve("log"));
    Polling.until("there is a report", () -> Files.exists(pod.resolve("report.json")));
  }

  void restartContainer() throws Exception {
    stopContainer();
    start();
  }

  void declare(String... lines) throws Exception {
    writeState(lines);
    awaitPasses(5);
  }

  void writeState(String... lines) throws IOException {
    replace(
        "cluster.state", "login scram-sha-512\ntopic " + TOPIC + "\n" + String.join("\n", lines));
  }

  void writePassword(String user, String password) throws IOException {
    replace("passwords/" + user, password);
  }

  private void replace(String file, String text) throws IOException {
    Files.move(
        Files.writeString(pod.resolve("new"), text),
        pod.resolve(file),
        StandardCopyOption.ATOMIC_MOVE);
  }

  YamlNode report() throws IOException {
    return YamlReader.readSingleDocument(
            "", Files.readString(pod.resolve("report.json")), YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
  }

  List<ProvisionerReport.Item> itemsAsStatusReadsThem() throws IOException {
    return ProvisionerReport.parse(Files.readString(pod.resolve("report.json")))
        .orElseThrow()
        .items();
  }

  List<String> names(String field) throws IOException {
    return report().scalarsAt(field).stream().map(YamlScalar::text).toList();
  }

  void awaitPasses(int count) throws Exception {
    int last = Integer.parseInt(report().textAt("pass")) + count;
    Polling.until(
        "pass " + last + " has ended", () -> Integer.parseInt(report().textAt("pass")) >= last);
  }

  /** Waits until the report has exactly these names and codes, and checks the readiness file. */
  void awaitItems(String... expected) throws Exception {
    Set<String> items;
    int attempts = 0;
    do {
      awaitPasses(5);
      items = itemsAsStatusReadsThem().stream()
          .map(item -> item.name() + " " + item.reason())
          .collect(Collectors.toSet());
    } while (!items.equals(Set.of(expected)) && ++attempts < 30);
    assertEquals(Set.of(expected), items, run.lines().toString());
    assertEquals(items.isEmpty(), Files.exists(pod.resolve("ready")));
  }
}
