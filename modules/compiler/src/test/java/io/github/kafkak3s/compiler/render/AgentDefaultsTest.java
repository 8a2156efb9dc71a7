package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.SpaceGuard;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which pods get the space guard and the startup probe that follows progress. */
class AgentDefaultsTest {
  private static final String KAFKA = "/spec/template/spec/containers/0";
  private static final String SECURED = "spec: {tls: {secret: tls}, authentication: scram-sha-512}";
  private static final String REMOVE_AGENT = "{op: remove, path: KAFKA/command/5}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{} | WITHOUT_ACLS",
        "spec: {tls: {secret: tls}} | WITHOUT_ACLS",
        SECURED + " | WITH_ACLS"
      })
  void guardMatchesAuthorization(String changes, SpaceGuard.Authorizer guard) throws IOException {
    assertEquals(guard.className(), authorizer(render(changes), "kafka"));
  }

  @Test
  void dedicatedControllersAreIndependentOfGuard() throws IOException {
    List<RenderedObject> on = render(Clusters.withDedicatedControllers(3, "{}"));
    List<RenderedObject> off =
        render(Clusters.withDedicatedControllers(3, "spec: {rejectWritesOnFullDisks: false}"));
    assertNull(authorizer(on, "orders-controllers"));
    assertNull(authorizer(off, "orders-brokers"));
    assertEquals(statefulSet(on, "orders-controllers"), statefulSet(off, "orders-controllers"));
    assertNotEquals(statefulSet(on, "orders-brokers"), statefulSet(off, "orders-brokers"));
  }

  @Test
  void disabledGuardKeepsStandardAuthorizer() throws IOException {
    String changes = SECURED.replace("spec: {", "spec: {rejectWritesOnFullDisks: false, ");
    assertEquals(AuthorizerSettings.STANDARD_AUTHORIZER, authorizer(render(changes), "kafka"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        REMOVE_AGENT,
        "{op: replace, path: KAFKA/command/5, value: KAFKA_OPTS=-Da=b}",
        "{op: replace, path: KAFKA/command, value: [/opt/kafka/bin/kafka-server-start.sh]}"
      })
  void podWithoutNodeJarHasNoGuard(String operation) throws IOException {
    assertNull(authorizer(render("{}", operation), "kafka"));
  }

  @Test
  void securedPodLoadsGuardWithoutAgent() throws IOException {
    assertEquals(
        SpaceGuard.Authorizer.WITH_ACLS.className(),
        authorizer(render(SECURED, REMOVE_AGENT), "kafka"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{op: add, path: KAFKA/env/-, value: {name: KAFKA_OPTS, value: -Da=b}}",
        "{op: replace, path: KAFKA/startupProbe/periodSeconds, value: 10}",
        "{op: replace, path: KAFKA/startupProbe/exec/command/5, value: '60'}",
        "{op: replace, path: KAFKA/livenessProbe/failureThreshold, value: 12}"
      })
  void otherPatchesKeepGuardAndProbe(String operation) throws IOException {
    List<RenderedObject> objects = render("{}", operation);
    assertNotNull(authorizer(objects, "kafka"));
    assertNotNull(startupProbe(objects).get("exec"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        REMOVE_AGENT,
        "{op: remove, path: KAFKA/livenessProbe}",
        "{op: replace, path: KAFKA/startupProbe/tcpSocket/port, value: 9092}",
        "{op: add, path: KAFKA/startupProbe/tcpSocket, value: {port: 9092}}"
      })
  void keepsPortProbeIfPatchNeedsIt(String operation) {
    Map<?, ?> probe = startupProbe(render("{}", operation));
    assertNotNull(probe.get("tcpSocket"));
    assertNull(probe.get("exec"));
  }

  @ParameterizedTest
  @CsvSource({"1000, 900", "600000, 900", "1800000, 2100"})
  void stallTimeExceedsWaitForQuorum(String millis, String seconds) {
    Map<?, ?> probe = startupProbe(
        render("spec: {config: {initial.broker.registration.timeout.ms: %s}}".formatted(millis)));
    assertEquals(seconds, Trees.valueAt(probe, "exec", "command", 5));
  }

  private static List<RenderedObject> render(String changes, String... operations) {
    return render(Clusters.minimalCluster(changes), operations);
  }

  private static List<RenderedObject> render(Cluster cluster, String... operations) {
    List<ObjectPatch> patches = List.of(operations).stream()
        .map(each ->
            TestPatches.parsePatch("StatefulSet", "kafka", each.replace("KAFKA/", KAFKA + "/")))
        .toList();
    Findings findings = new Findings();
    List<RenderedObject> objects = Renderer.render(cluster, patches, findings);
    assertFalse(findings.hasErrors(), findings.sorted().toString());
    return objects;
  }

  private static Map<String, Object> statefulSet(List<RenderedObject> objects, String name) {
    return TestPatches.treeOfFile(objects, name + "-statefulset.yaml");
  }

  private static Map<?, ?> startupProbe(List<RenderedObject> objects) {
    return (Map<?, ?>) Trees.valueAt(
        statefulSet(objects, "kafka"), "spec", "template", "spec", "containers", 0, "startupProbe");
  }

  private static String authorizer(List<RenderedObject> objects, String pool) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(
        Trees.stringMapAt(TestPatches.treeOfFile(objects, pool + "-configmap.yaml"), "data")
            .get(pool + "-0.properties")));
    return properties.getProperty(AuthorizerSettings.CLASS_NAME_PROPERTY);
  }
}
