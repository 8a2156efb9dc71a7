package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.Coverage;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code status} against brokers on loopback, with a stub script in place of kubectl. The
 * files {@code usage} and {@code log} in the directory are those of every pod.
 */
record StatusFixture(Path directory) {
  private static final String FAKE_KUBECTL_SCRIPT = """
      #!/bin/sh
      here=$(dirname "$0")
      case " $* " in
        *" cat /tmp/usage "*) cat "$here/usage"; exit ;;
        *" logs "*) cat "$here/log"; exit ;;
        *" exec "*) ;;
        *" current-context "*) echo lab; exit ;;
        *" get pods,"* | *" get pods "*json* | *" get statefulsets,"*) cat "$here/objects.json"; exit ;;
        *) exit 1 ;;
      esac
      while [ "$1" != -- ]; do shift; done
      shift
      for word in "$@"; do
        shift
        case $word in /opt/kafka/*) word=$here${word#/opt} ;; esac
        set -- "$@" "$word"
      done
      JAVA_HOME=$here exec "$@"
      """;

  private static final String OBJECTS = """
      {"kind": "List", "items": [
        {"kind": "StatefulSet", "metadata": {"name": "kafka"}, "spec": {"replicas": %s}}, %s]}
      """;

  private static final String POD = """
      {"kind": "Pod",
       "metadata": {"name": "%s", "ownerReferences": [{"kind": "StatefulSet", "name": "kafka"}]},
       "spec": {"nodeName": "node-1"},
       "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}],
                  "containerStatuses": [{"name": "kafka", "ready": true, "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}}
      """;

  /** Returns the overview and the problems as the console shows them. */
  String printStatus(GeneratedCluster cluster) throws Exception {
    List<String> lines = new ArrayList<>();
    Status status = Status.queryAndDiagnose(committedManifests(cluster), fakeKubectl(), lines::add);
    status.problems().forEach(problem -> lines.addAll(problem.formatLines()));
    return String.join("\n", lines);
  }

  private void writeScript(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    assertTrue(file.toFile().setExecutable(true));
  }

  /** Creates the parts of the image that the goal needs: Java and Kafka's libraries. */
  void createFakeImage(BareNodeEnvironment machine) throws IOException {
    List<String> java = machine.buildCommandLine("-Xmx64m", "", List.of());
    writeScript(
        "bin/java",
        "#!/bin/sh\necho \"$*\" >> \"$(dirname \"$0\")/started\"\nexec '" + java.get(0) + "' '"
            + java.get(1) + "' " + String.join(" ", Coverage.jvmOptions()) + " \"$@\"\n");
    Path libraries = Files.createDirectories(directory.resolve("kafka/libs"));
    Files.createDirectories(directory.resolve("kafka/bin"));
    for (Path library : Classpath.of("kafka-" + SampleBundles.RELEASE).jars()) {
      String name = library.getFileName().toString();
      if (name.startsWith("kafka-clients") || name.startsWith("slf4j-api")) {
        Files.copy(library, libraries.resolve(name));
      }
    }
  }

  void installFakeKubectl(GeneratedCluster cluster) throws IOException {
    writeScript("kubectl", FAKE_KUBECTL_SCRIPT);
    createFakeImage(cluster.machine());
    List<String> pods =
        cluster.nodesByPodName().keySet().stream().map(POD::formatted).toList();
    Files.writeString(
        directory.resolve("objects.json"), OBJECTS.formatted(pods.size(), String.join(",", pods)));
  }

  Kubectl fakeKubectl() {
    return new Kubectl(directory.resolve("kubectl").toString(), "", "kafka");
  }

  CommittedManifests committedManifests(GeneratedCluster cluster) throws IOException {
    Path deploy = directory.resolve("deploy");
    CaseFiles.replaceContents(deploy, cluster.bundle().files());
    return CommittedManifests.find(deploy, "deploy", new Findings()).get(0);
  }
}
