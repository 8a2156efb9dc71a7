package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.kubectl.ToolPod;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests cluster queries against a fake kubectl script that prints saved output and logs each call.
 */
@Requires(Requirement.POSIX)
@Tag("slow")
class KubectlTest {
  private static final String FAKE_KUBECTL_SCRIPT = """
      #!/bin/sh
      cd "$(dirname "$0")" || exit
      echo "$*" | head -n 1 >> calls
      case " $* " in
        *" config current-context "*) echo lab ;;
        *" get nodes,"*) cat cluster.json ;;
        *" get pods -o wide"*) cat kube-dns.txt ;;
        *" get certificates"*) cat certificates.json ;;
        *" get "*) cat objects.json ;;
        *" logs "*) cat log.txt ;;
        *" exec -i "*) sed "/^$/q" > stdin; cat quorum.txt ;;
        *" exec "*) echo "command terminated with exit code 1" >&2; exit 1 ;;
        *) echo "error: unknown command" >&2; exit 1 ;;
      esac
      """;

  @TempDir
  private Path directory;

  private Kubectl createKubectlForState(String state, CommittedManifests committed)
      throws IOException {
    SimulatedKubernetes saved = new SimulatedKubernetes(committed, YamlNodes.parse(state));
    Files.writeString(
        directory.resolve("objects.json"), saved.namespaceObjects().text());
    Files.writeString(directory.resolve("cluster.json"), saved.clusterObjects().text());
    Files.writeString(
        directory.resolve("certificates.json"), saved.certificates().text());
    Files.writeString(directory.resolve("kube-dns.txt"), saved.coreDnsPods().text());
    ToolPod pod = ToolPod.of(committed.bundle().nodes().get(0)).orElseThrow();
    Files.writeString(
        directory.resolve("quorum.txt"), saved.queryKafkaState(pod).text());
    Files.writeString(
        directory.resolve("log.txt"), saved.log("kafka-1", "kafka", false).text());
    Path logs = Files.createDirectories(directory.resolve("logs"));
    for (KafkaNode node : committed.nodes()) {
      Files.writeString(logs.resolve(node.podName() + ".kafka.txt"), "");
    }
    return createFakeKubectl(FAKE_KUBECTL_SCRIPT, committed);
  }

  private Kubectl createFakeKubectl(String text, CommittedManifests committed) throws IOException {
    Path program = Files.writeString(directory.resolve("kubectl"), text);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    return new Kubectl(program.toString(), "", committed.namespace());
  }

  @Test
  void liveQueriesAndSavedOutputGiveTheSameResult() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    List<String> liveLines = new ArrayList<>();
    List<String> savedLines = new ArrayList<>();
    Status live = Status.queryAndDiagnose(
        committed, createKubectlForState("state: well", committed), liveLines::add);
    Status saved =
        Status.queryAndDiagnose(committed, new SavedKubectlOutput(directory), savedLines::add);
    assertEquals(List.of(), live.problems());
    assertEquals(saved.problems(), live.problems());
    assertEquals(
        "Cluster kafka/kafka in context lab: clients can write. 3 of 3 pods are ready",
        liveLines.get(0));
    assertEquals(savedLines.subList(1, savedLines.size()), liveLines.subList(1, liveLines.size()));
  }

  @Test
  void sendsTheSameQueriesForManyTopicsAndUsers() throws Exception {
    assertEquals(callsWithTopicsAndUsers(2), callsWithTopicsAndUsers(100));
  }

  private List<String> callsWithTopicsAndUsers(int count) throws Exception {
    String entries =
        IntStream.range(0, count).mapToObj(i -> "n" + i + ": @").collect(Collectors.joining(", "));
    CommittedManifests committed = ScaledBundles.compileWith(
        """
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        topics: {%s}
        users: {%s}
        """.formatted(entries.replace("@", "{}"), entries.replace("@", "{reads: [n0]}"))
            .indent(2));
    Files.deleteIfExists(directory.resolve("calls"));
    Status.queryAndDiagnose(committed, createKubectlForState("state: well", committed), line -> {});
    return Files.readAllLines(directory.resolve("calls")).stream().sorted().toList();
  }

  @Test
  void listsKindInsteadOfGettingEachObjectIfPermitted() throws Exception {
    Kubectl kubectl = createFakeKubectl("""
        #!/bin/sh
        case $* in *" -- denied") exit 1 ;; *) echo "$*" ;; esac
        """, SimulatedStates.loadCommittedManifests("smallest"));

    assertTrue(
        kubectl.findExistingObjects("", List.of("a.b/x", "a.b/y")).text().endsWith(" -- a.b\n"));
    assertTrue(kubectl
        .findExistingObjects("", List.of("denied/x", "denied/y"))
        .text()
        .endsWith(" -- denied/x denied/y\n"));
  }

  @Test
  void changesNothingAndReadsNoSecrets() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    String crash = "{state: crash, at: [kafka-1], log: 'java.io.IOException: No space left on"
        + " device', kafka: {restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}},"
        + " lastState: {terminated: {exitCode: 1}}}}";
    Status status =
        Status.queryAndDiagnose(committed, createKubectlForState(crash, committed), line -> {});
    assertEquals("The disk is full", status.problems().get(0).cause());
    for (String call : Files.readAllLines(directory.resolve("calls"))) {
      String verb = call.replace("--namespace=kafka ", "").split(" ")[0];
      assertTrue(List.of("config", "get", "logs", "exec").contains(verb), call);
      assertFalse(call.contains("secret"), call);
    }
  }

  /**
   * The status goal must run its query in only one broker pod, because each JVM started in a pod
   * shares the broker's memory limit.
   */
  @Test
  void runsProgramInOnlyOneBroker() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    Status.queryAndDiagnose(
        committed, createKubectlForState("state: healthy", committed), line -> {});
    List<String> pods = Files.readAllLines(directory.resolve("calls")).stream()
        .filter(call -> call.contains(" exec ") && !call.endsWith(" cat /tmp/usage"))
        .map(call -> call.replaceFirst(".* exec -i (\\S+) .*", "$1"))
        .sorted()
        .toList();
    assertEquals(List.of("kafka-0"), pods);
  }

  /** The fallback is needed because a pod may restart while it is being queried. */
  @Test
  void fallsBackToNextBrokerWhenExecFails() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    createKubectlForState("state: well", committed);
    Kubectl kubectl = createFakeKubectl(
        FAKE_KUBECTL_SCRIPT.replace(
            "case",
            "case \" $* \" in *\" exec -i kafka-0 \"*) echo 'container not found' >&2; exit 1 ;; esac\ncase"),
        committed);
    List<String> lines = new ArrayList<>();
    assertEquals(
        List.of(), Status.queryAndDiagnose(committed, kubectl, lines::add).problems());
    assertTrue(lines.contains("  quorum: leader kafka-0, 3 voters"), lines::toString);
  }

  /**
   * The test reads the client properties from stdin, where they are passed so that no file is left
   * in the pod.
   */
  @Test
  void toolsUseBrokerCertificate() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("secured");
    assertEquals(
        List.of(),
        Status.queryAndDiagnose(
                committed, createKubectlForState("state: well", committed), line -> {})
            .problems());
    String options = Files.readString(directory.resolve("stdin"));
    assertTrue(options.contains("\nsecurity.protocol=SSL\n"), options);
    assertTrue(options.contains("ssl.keystore.key=${tls:/etc/kafka-k3s-tls:tls.key}\n"), options);
  }

  /**
   * Kafka's config providers reject a path that does not exist, such as a new listener's
   * certificate in a pod that has not restarted yet.
   */
  @Test
  void toolsAllowOnlyBrokerCertificatePath() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("own-certificate");
    Status.queryAndDiagnose(committed, createKubectlForState("state: well", committed), line -> {});
    String options = Files.readString(directory.resolve("stdin"));
    assertTrue(options.contains(".allowed.paths=/etc/kafka-k3s-tls\n"), options);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
          The connection to the server 10.0.0.1:6443 was refused - did you specify the right host? | check that K3s is running
          Unable to connect to the server: dial tcp 10.0.0.1:6443: i/o timeout | check that K3s is running
          Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority | download the kubeconfig
          Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-12-22T03:12:00+01:00 is after 2026-12-20T10:11:12Z | check the clock
          Unable to connect to the server: tls: failed to verify certificate: x509: certificate is valid for 10.43.0.1, 127.0.0.1, not 203.0.113.5 | connect to a name or address
          Error from server (ServiceUnavailable): apiserver not ready | try again in a minute
          Error from server: etcdserver: request timed out | try again in a minute
          error: the server doesn't have a resource type "statefulsets" | try again in a minute
          error: error loading config file "/etc/rancher/k3s/k3s.yaml": open /etc/rancher/k3s/k3s.yaml: permission denied | copy the kubeconfig file as root
          error: You must be logged in to the server (Unauthorized) | authenticate again
          error: current-context is not set | set KUBECONFIG
          error: context "x" does not exist | set -Dkafka-k3s.context to one of
          Error from server (Forbidden): pods is forbidden: User "dev" cannot list resource "pods" in API group "" in the namespace "kafka" | ask the cluster administrator for the role
          """)
  void suggestsFixForKubectlError(String error, String help) throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    Files.writeString(directory.resolve("error"), error + "\n");
    Kubectl kubectl =
        createFakeKubectl("#!/bin/sh\ncat \"$(dirname \"$0\")/error\" >&2; exit 1\n", committed);
    ClusterUnreachableException none = assertThrows(
        ClusterUnreachableException.class,
        () -> Status.queryAndDiagnose(committed, kubectl, line -> {}));
    assertEquals("The cluster cannot be queried: " + error, none.getMessage());
    assertTrue(none.help().startsWith(help), none.help());
  }

  /** Once a query has used up the timeout, no further query starts. */
  @Test
  void allQueriesShareOneTimeLimit() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    createKubectlForState("state: well", committed);
    Kubectl kubectl = createFakeKubectl(
            FAKE_KUBECTL_SCRIPT.replace("cat log.txt", "sleep 999"), committed)
        .withSharedTimeout(Duration.ofSeconds(1));
    assertTrue(kubectl.log("kafka-0", "kafka", false).isTimeout());
    Files.deleteIfExists(directory.resolve("calls"));
    assertEquals(
        "kubectl logs did not respond within 1 s",
        kubectl.log("kafka-1", "kafka", false).error());
    assertTrue(kubectl.cpuStats("kafka-2", "kafka").isTimeout());
    assertFalse(Files.exists(directory.resolve("calls")));
  }

  /** The fake API server responds only after the first line has been printed. */
  @Test
  void printsFirstLineBeforeApiServerResponds() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    createKubectlForState("state: well", committed);
    Kubectl kubectl = createFakeKubectl(
        FAKE_KUBECTL_SCRIPT.replace(
            "cat cluster.json", "until [ -d go ]; do sleep 1; done; cat cluster.json"),
        committed);
    List<String> lines = new ArrayList<>();
    Status status = Status.queryAndDiagnose(committed, kubectl, line -> {
      lines.add(line);
      directory.resolve("go").toFile().mkdir();
    });
    assertEquals("Waiting up to 45 s for the API server to report on kafka/kafka", lines.get(0));
    assertEquals(List.of(), status.problems());
  }

  /**
   * On Windows, the JDK does not escape double quotes, so whitespace between them splits the
   * script.
   */
  @Test
  void scriptsHaveNoWhitespaceBetweenDoubleQuotes() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    Kubectl kubectl = createFakeKubectl("#!/bin/sh\nprintf '%s\\n' \"$@\"\n", committed);
    ToolPod pod = ToolPod.of(committed.bundle().nodes().get(0)).orElseThrow();
    for (QueryResult echo : List.of(
        kubectl.queryKafkaState(pod),
        kubectl.certificate(pod, "tls.crt"),
        kubectl.cpuStats("kafka-0", "kafka"))) {
      assertTrue(echo.text().contains("\nsh\n-c\n"), echo::toString);
      assertFalse(echo.text().replaceAll("\"[^\\s\"]*\"", "").contains("\""), echo.text());
    }
  }

  @Test
  void reportsMissingKubectl() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    Kubectl absent = new Kubectl(directory.resolve("none").toString(), "", "");
    ClusterUnreachableException none = assertThrows(
        ClusterUnreachableException.class,
        () -> Status.queryAndDiagnose(committed, absent, line -> {}));
    assertTrue(none.getMessage().endsWith("on the PATH"), none.getMessage());
    assertTrue(none.help().startsWith("install kubectl"), none.help());
  }

  /** Without a context, kubectl would connect to localhost. */
  @Test
  void queriesNoServerWithoutContext() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    Kubectl kubectl = createFakeKubectl(
        "#!/bin/sh\necho \"$*\" >> \"$(dirname \"$0\")/calls\"\n"
            + "echo 'error: current-context is not set' >&2; exit 1\n",
        committed);
    assertThrows(
        ClusterUnreachableException.class,
        () -> Status.queryAndDiagnose(committed, kubectl, line -> {}));
    assertEquals(
        List.of("--namespace=kafka config current-context"),
        Files.readAllLines(directory.resolve("calls")));
  }

  /** A user may have permission to list only some kinds. */
  @Test
  void continuesWhenSomeKindsAreForbidden() throws Exception {
    CommittedManifests committed = SimulatedStates.loadCommittedManifests("smallest");
    createKubectlForState("state: well", committed);
    Kubectl kubectl = createFakeKubectl(
        FAKE_KUBECTL_SCRIPT.replace("cat cluster.json", "echo 'nodes is forbidden' >&2; exit 1"),
        committed);
    List<String> lines = new ArrayList<>();
    assertEquals(
        List.of(), Status.queryAndDiagnose(committed, kubectl, lines::add).problems());
    assertTrue(lines.contains("  a kubectl query failed: nodes is forbidden"), lines::toString);
  }
}
