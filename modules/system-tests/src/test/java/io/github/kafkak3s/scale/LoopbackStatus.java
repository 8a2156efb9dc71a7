package io.github.kafkak3s.scale;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.kubectl.ToolPod;
import io.github.kafkak3s.operations.status.Status;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.Unchecked;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs {@code status} on a real broker. The Kubernetes objects come from the bundle. */
final class LoopbackStatus {
  private static final String READY_PODS = """
      - kind: Pod
        metadata: {name: kafka-0, ownerReferences: [{kind: StatefulSet, name: kafka}]}
        status:
          phase: Running
          conditions: [{type: Ready, status: "True"}]
          containerStatuses: [{name: kafka, ready: true, state: {running: {}}}]
      - kind: Pod
        metadata: {name: kafka-provision-1-a, ownerReferences: [{kind: ReplicaSet, name: kafka-provision-1}]}
        status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
      """;

  private static final String LOCAL_EXEC = """
      #!/bin/sh
      while [ "$1" != -- ]; do shift; done
      shift
      _JAVA_OPTIONS='-Djdk.net.hosts.file=%s' exec "$@"
      """;

  private final HelperPods pods;
  private final Path directory;
  private final Path kubectl;

  LoopbackStatus(GeneratedCluster cluster) throws IOException {
    pods = new HelperPods(cluster);
    directory = Files.createTempDirectory(cluster.machine().directory(), "status");
    CaseFiles.replaceContents(directory.resolve("deploy"), cluster.bundle().files());
    List<Object> objects = new ArrayList<>();
    readManifests()
        .bundle()
        .set()
        .objects()
        .forEach(each -> objects.add(YamlTrees.toSortedTree(each.node())));
    YamlReader.readSingleDocument("pods", READY_PODS, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow()
        .itemsAt()
        .forEach(pod -> objects.add(YamlTrees.toSortedTree(pod)));
    Files.writeString(
        directory.resolve("provisioner-report.json"),
        "{version: 1, items: [], time: '1970-01-01T00:00:00Z'}");
    Files.writeString(
        directory.resolve("objects.json"),
        JsonWriter.write(Map.of("kind", "List", "items", objects)));
    Path libraries = Files.createDirectory(directory.resolve("libs"));
    for (Path jar : Classpath.of("kafka-" + SampleBundles.RELEASE).jars()) {
      Files.createSymbolicLink(libraries.resolve(jar.getFileName()), jar);
    }
    kubectl = Files.createDirectory(directory.resolve("bin")).resolve("kubectl");
    Files.writeString(kubectl, LOCAL_EXEC.formatted(directory.resolveSibling("hosts")));
    assertTrue(kubectl.toFile().setExecutable(true));
  }

  /** Returns the seconds of one run, which must have read everything from Kafka. */
  double measure() throws Exception {
    ClusterQueries queries = (ClusterQueries) Proxy.newProxyInstance(
        getClass().getClassLoader(),
        new Class<?>[] {ClusterQueries.class},
        (proxy, method, arguments) -> method.getName().equals("queryKafkaState")
            ? inspect((ToolPod) arguments[0])
            : method.invoke(new SavedKubectlOutput(directory), arguments));
    long start = System.nanoTime();
    Status status = Status.queryAndDiagnose(readManifests(), queries, line -> {});
    double seconds = (System.nanoTime() - start) / 1e9;
    Set<Unchecked> ofKafka = Set.of(
        Unchecked.QUORUM,
        Unchecked.PARTITIONS,
        Unchecked.BROKERS,
        Unchecked.TOPICS,
        Unchecked.USERS);
    assertTrue(
        Collections.disjoint(ofKafka, status.json().provisioning().unchecked()), status.summary());
    assertTrue(status.json().provisioning().hasProcessedCommit(), "topics and users are compared");
    return seconds;
  }

  private QueryResult inspect(ToolPod pod) throws IOException {
    return new Kubectl(kubectl.toString(), "", "")
        .queryKafkaState(new ToolPod(
            pod.pod(), pod.container(), kubectl.toString(), pods.localize(pod.options())));
  }

  private CommittedManifests readManifests() {
    return CommittedManifests.find(directory.resolve("deploy"), "deploy", new Findings())
        .get(0);
  }
}
