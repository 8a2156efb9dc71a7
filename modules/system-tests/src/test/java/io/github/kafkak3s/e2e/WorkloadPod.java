package io.github.kafkak3s.e2e;

import io.github.kafkak3s.faults.history.WorkloadTopic;
import io.github.kafkak3s.faults.workload.Workload;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Runs the workload on the clients' node. The pod shares the run's directory with the test. */
record WorkloadPod(FaultSite site, Path directory, String prefix, List<WorkloadTopic> topics) {
  private static final String PINNED_MARK = "pinned-by-test";

  void start(boolean followsRecipe) throws IOException {
    Files.writeString(
        directory.resolve("client.properties"),
        readClientProperties() + (followsRecipe ? ClientRecipe.properties() : ""));
    List<String> arguments = new ArrayList<>(List.of(prefix));
    topics.forEach(topic -> arguments.add(topic.name()));
    pod().writeManifest(Workload.class, "-XX:TieredStopAtLevel=1", arguments);
    if (followsRecipe) {
      pod().patchManifest(ClientRecipe.podPatch("client"));
    }
    pod().create();
  }

  private String readClientProperties() {
    if (!site.hasSecrets()) {
      return "bootstrap.servers=kafka-bootstrap." + site.namespace().name() + ":9092\n";
    }
    String encoded = site.namespace()
        .kubectl("get", "secret", "kafka-user-shop", "-o=jsonpath={.data.client\\.properties}");
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
  }

  void delete() {
    pod().delete();
  }

  private ClientPod pod() {
    return new ClientPod(site, "workload", directory);
  }

  /**
   * Waits until all replicas are in sync, and a consumer has added all partitions to the history.
   */
  void readPartitions(long cutoff) throws IOException {
    Path draft = Files.writeString(directory.resolve("draft"), Long.toString(cutoff));
    Path request = Files.move(draft, directory.resolve(Workload.READ_REQUEST));
    Wait.until(
        "all replicas are in sync, and a consumer has read all partitions",
        () -> !Files.exists(request));
  }

  /** Puts the brokers' current addresses into the pod's hosts file, so that it needs no DNS. */
  void pinAddresses() {
    String line = "{.status.podIP} {.metadata.name}.kafka.{.metadata.namespace}.svc.cluster.local "
        + PINNED_MARK;
    String lines = site.namespace()
        .kubectl(
            "get",
            "pods",
            "-l=kafka-k3s/broker",
            "-o=jsonpath={range .items[*]}" + line + "{\"\\n\"}{end}");
    exec("printf '" + lines + "' >>/etc/hosts");
  }

  /** Makes the pod use DNS again. The file is mounted, so it is changed in place. */
  void unpinAddresses() {
    exec("kept=$(grep -v " + PINNED_MARK + " /etc/hosts); echo \"$kept\" >/etc/hosts");
  }

  /** Writes with new producers, through the bootstrap Service and the manual's list of brokers. */
  void writeWithNewClients(int count) throws IOException {
    String domain = "." + site.namespace().name() + ".svc";
    String brokers = Runbook.inLanguage("docs/clients.md", "text")
        .findBlock("kafka-0.kafka", ".kafka.svc", domain)
        .strip();
    for (int client = 0; client < count; client++) {
      for (String servers : List.of("kafka-bootstrap" + domain + ":9095", brokers)) {
        exec("echo new | /opt/kafka/bin/kafka-console-producer.sh --sync --topic "
            + ClientProgram.TOPIC
            + " --command-config /results/client.properties --bootstrap-server " + servers);
      }
    }
  }

  private void exec(String line) {
    String pid = site.lab()
        .runOnNode(Lab.CLIENT_NODE, "pgrep -f 'faults[.]workload[.]Workload'")
        .strip();
    site.lab().runInContainer(Lab.CLIENT_NODE, pid, line);
  }
}
