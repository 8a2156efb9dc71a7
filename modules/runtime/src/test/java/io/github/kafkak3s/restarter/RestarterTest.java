package io.github.kafkak3s.restarter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the restarter's requests against a simulated API server on the loopback interface. */
class RestarterTest {
  private static final String STATEFUL_SET = "/apis/apps/v1/namespaces/shop/statefulsets/kafka";
  private static final String PODS = "/api/v1/namespaces/shop/pods/";

  private static final String BATCH = "/apis/batch/v1/namespaces/shop/";
  private static final String LIST_JOBS = "GET " + BATCH + "jobs?labelSelector=cluster%3Dkafka";

  private record Response(int statusCode, String body) {}

  /** The responses by method and path. Any other request gets 404. */
  private final Map<String, Response> responses = new ConcurrentHashMap<>();

  private final List<String> changes = new CopyOnWriteArrayList<>();
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @TempDir
  private Path directory;

  private volatile String validToken = "first";
  private CertificateAuthority ca;
  private HttpsServer server;
  private Restarter restarter;
  private StuckJobs jobs;

  @BeforeEach
  void startServer() throws IOException, GeneralSecurityException {
    ca = CertificateAuthority.createForCluster("kubernetes");
    TlsIdentity identity = ca.issue(new X500Principal("CN=api"), List.of(), List.of("127.0.0.1"));
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    char[] password = "password".toCharArray();
    store.setKeyEntry(
        "api", identity.key(), password, identity.chain().toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", this::respond);
    server.start();

    Files.writeString(directory.resolve("namespace"), "shop");
    Files.writeString(directory.resolve("token"), validToken);
    trust(ca);
    URI address = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
    restarter = new Restarter(
        new KubernetesApi(address, directory),
        Map.of("kafka", ClusterObjects.ROLLOUT),
        List.of(),
        directory.resolve("status"),
        new PrintStream(log, true, UTF_8));
    jobs = new StuckJobs(
        new KubernetesApi(address, directory),
        "cluster=kafka",
        List.of("data-kafka-0"),
        new PrintStream(log, true, UTF_8)::println);
    setStatefulSet(ClusterObjects.statefulSet("kafka", 2));
    setPods("old ready", "old ready");
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void evictsHighestOrdinalWithItsUidAsPrecondition() throws IOException {
    responses.put("POST " + PODS + "kafka-1/eviction", new Response(201, "{}"));

    assertEquals("Evicted kafka-1.", poll());
    assertEquals(List.of("""
        POST /api/v1/namespaces/shop/pods/kafka-1/eviction {"apiVersion":"policy/v1",\
        "kind":"Eviction","metadata":{"name":"kafka-1"},\
        "deleteOptions":{"preconditions":{"uid":"uid-of-kafka-1"}}}"""), changes);
  }

  @Test
  void deletesCrashingPodOnlyIfItIsUnchanged() throws IOException {
    setPods("old crashing", "old ready");
    responses.put("DELETE " + PODS + "kafka-0", new Response(200, "{}"));

    assertEquals("Deleted kafka-0, because Kafka was not running.", poll());
    assertEquals(List.of("""
        DELETE /api/v1/namespaces/shop/pods/kafka-0 \
        {"preconditions":{"uid":"uid-of-kafka-0","resourceVersion":"7"}}"""), changes);
  }

  @Test
  void logsRefusedEvictionOnceAndRetries() throws IOException {
    responses.put("POST " + PODS + "kafka-1/eviction", new Response(429, """
        {"message": "Cannot evict pod.", "details": {"causes": [{"message": "It needs 2 pods"}]}}
        """));

    poll();
    poll();

    assertEquals(
        List.of("Waiting for permission to evict kafka-1: Cannot evict pod. It needs 2 pods"),
        log.toString(UTF_8).lines().toList());
    assertEquals(2, changes.size());
  }

  @ParameterizedTest
  @CsvSource({
    "/metadata/annotations, kafka-k3s/rollout, is from another commit than the restarter",
    "/metadata, generation, Kubernetes has not processed yet",
    "/status, replicas, is removing pods",
  })
  void changesNothingUntilStatefulSetIsSettled(String parent, String field, String reason)
      throws IOException {
    ObjectNode set = ClusterObjects.statefulSet("kafka", 2);
    ((ObjectNode) set.at(parent)).put(field, 3);
    setStatefulSet(set);

    assertEquals("Waiting for the StatefulSet kafka, which " + reason + ".", poll());
    assertEquals(List.of(), changes);
  }

  @Test
  void waitsForMissingObjects() throws IOException {
    responses.remove("GET " + PODS + "kafka-0");
    assertEquals("Waiting for kafka-0, which does not exist. Outdated pods: kafka-1.", poll());

    responses.clear();
    assertEquals("Waiting for the StatefulSet kafka, which does not exist.", poll());
  }

  @Test
  void leavesPodsToKubernetesIfStrategyIsPatched() throws IOException {
    ObjectNode set = ClusterObjects.statefulSet("kafka", 2);
    ((ObjectNode) set.at("/spec/updateStrategy")).put("type", "RollingUpdate");
    setStatefulSet(set);

    assertEquals(Restarter.UP_TO_DATE, poll());
    assertEquals(List.of(), changes);
  }

  @Test
  void staysReadyAfterUpdateUntilPodIsOutdatedAgain() throws IOException {
    setPods("new starting", "new ready");
    assertEquals("Waiting for kafka-0, which is starting Kafka.", poll());
    setPods("new ready", "new ready");
    assertEquals(Restarter.UP_TO_DATE, poll());
    setPods("new crashing", "new ready");
    assertEquals(Restarter.UP_TO_DATE, poll());
    setPods("new crashing", "old ready");
    assertTrue(poll().startsWith("Waiting for kafka-0"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      403 | {"message": "forbidden"} | with 403: forbidden
      502 | Bad Gateway              | with 502: Bad Gateway
      200 | {"cut off                | JsonEOFException
      """)
  void reportsFailedRequestAndChangesNothing(int statusCode, String body, String expected)
      throws IOException {
    responses.put("GET " + PODS + "kafka-0", new Response(statusCode, body));

    String status = poll();

    assertTrue(status.contains(expected), status);
    assertEquals(List.of(), changes);
  }

  @Test
  void rejectsUntrustedServerAndPicksUpRotatedCredentials() throws Exception {
    setPods("new ready", "new ready");
    trust(ca.createUnrelatedCaWithSameName());
    assertTrue(poll().startsWith("Cannot reach the Kubernetes API at https://127.0.0.1:"));

    trust(ca);
    validToken = "second";
    assertTrue(poll().contains("with 401"));

    Files.writeString(directory.resolve("token"), validToken);
    assertEquals(Restarter.UP_TO_DATE, poll());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      "ready": 0                                     | 121 | typo   | false | its CronJob has changed
      "ready": 0                                     | 121 | restic | true  | the PVC data-kafka-0 is being deleted
      "ready": 0                                     | 999 | restic | false |
      "ready": 0                                     | 119 | typo   | true  |
      "ready": 1                                     | 999 | typo   | true  |
      "active": 1                                    | 999 | typo   | true  |
      "ready": 0, "conditions": [{"status": "True"}] | 999 | typo   | true  |
      """)
  void deletesOnlyJobThatCannotStartAndIsInTheWay(
      String status, int observedSeconds, String image, boolean isPvcDeleted, String reason) {
    String template = """
        "spec": {"template": {"spec": {"initContainers": [{"image": "%s"}],
          "volumes": [{"persistentVolumeClaim": {"claimName": "data-kafka-0"}}]}}}""";
    String list = """
        {"items": [{"metadata": {"name": "run", "resourceVersion": "7",
          "ownerReferences": [{"kind": "CronJob", "name": "backup"}]},
          %s, "status": {%s, "startTime": "%s"}}]}""";
    responses.put(
        LIST_JOBS,
        new Response(
            200,
            list.formatted(
                template.formatted(image), status, ClusterObjects.NOW.minusSeconds(9_999))));
    responses.put(
        "GET " + BATCH + "cronjobs/backup",
        new Response(200, "{\"spec\": {\"jobTemplate\": {" + template.formatted("restic") + "}}}"));
    responses.put(
        "GET /api/v1/namespaces/shop/persistentvolumeclaims/data-kafka-0",
        new Response(
            200, isPvcDeleted ? "{\"metadata\": {\"deletionTimestamp\": \"now\"}}" : "{}"));
    responses.put("DELETE " + BATCH + "jobs/run", new Response(200, "{}"));

    // An earlier outage of the node does not count, because the pod was ready afterwards.
    jobs.poll(ClusterObjects.NOW.minusSeconds(3_000));
    Response current = responses.put(
        LIST_JOBS,
        new Response(
            200, list.formatted(template.formatted(image), "\"ready\": 1", ClusterObjects.NOW)));
    jobs.poll(ClusterObjects.NOW.minusSeconds(2_000));
    responses.put(LIST_JOBS, current);
    jobs.poll(ClusterObjects.NOW.minusSeconds(observedSeconds));
    jobs.poll(ClusterObjects.NOW);

    if (reason == null) {
      assertEquals(List.of(), changes);
      assertEquals("", log.toString(UTF_8));
      return;
    }
    assertEquals(List.of("""
        DELETE /apis/batch/v1/namespaces/shop/jobs/run \
        {"propagationPolicy":"Background","preconditions":{"resourceVersion":"7"}}"""), changes);
    assertEquals(
        "Deleted the Job run, because its pod was not running and " + reason + ".",
        log.toString(UTF_8).strip());
  }

  @Test
  void logsForbiddenJobListOnce() {
    responses.put(LIST_JOBS, new Response(403, "forbidden"));

    jobs.poll(ClusterObjects.NOW);
    jobs.poll(ClusterObjects.NOW);

    assertEquals(
        1, log.toString(UTF_8).lines().filter(line -> line.contains("403")).count());
  }

  /** Polls once and returns the line that the readiness probe would read. */
  private String poll() throws IOException {
    restarter.poll(ClusterObjects.NOW);
    return Files.readAllLines(directory.resolve("status")).get(0);
  }

  private void trust(CertificateAuthority authority) throws IOException, GeneralSecurityException {
    Files.writeString(directory.resolve("ca.crt"), TlsIdentity.toPem(authority.certificate()));
  }

  private void setStatefulSet(ObjectNode set) {
    responses.put("GET " + STATEFUL_SET, new Response(200, set.toString()));
  }

  private void setPods(String... descriptions) {
    for (int ordinal = 0; ordinal < descriptions.length; ordinal++) {
      String name = "kafka-" + ordinal;
      String pod = ClusterObjects.pod(name, descriptions[ordinal]).toString();
      responses.put("GET " + PODS + name, new Response(200, pod));
    }
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
      if (!exchange.getRequestMethod().equals("GET")) {
        changes.add(request + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      }
      Response response =
          ("Bearer " + validToken).equals(exchange.getRequestHeaders().getFirst("Authorization"))
              ? responses.getOrDefault(request, new Response(404, "{}"))
              : new Response(401, "{}");
      byte[] body = response.body().getBytes(UTF_8);
      exchange.sendResponseHeaders(response.statusCode(), body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
