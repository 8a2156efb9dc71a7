package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests KK1002 and KK8018 for applications that use a Secret of kafka.yaml. */
class SecretNamespaceTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        nodePools:
          kafka: {replicas: 1, storage: {size: 20Gi}}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        users:
          app: {reads: [input]}
          shop: {reads: [input], namespace: shop}
        extraManifests: [app.yaml]
      """;

  private static final String POD = """
      apiVersion: v1
      kind: Pod
      metadata: {name: app, namespace: %s}
      spec:
        containers: [{name: app, image: "app:1", %s}]
        volumes: [%s]
      """;

  private static final String MOUNT = "volumeMounts: [{name: kafka, mountPath: /kafka}]";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      secret: {secretName: kafka-user-app} | set users.app.namespace: web
      secret: {secretName: kafka-user-app, items: [{key: ca.crt, path: ca}]} | set users.app.namespace: web
      projected: {sources: [{secret: {name: kafka-user-app}}]} | set users.app.namespace: web
      secret: {secretName: kafka-user-shop} | declare a separate user
      secret: {secretName: kafka-tls} | declare a separate user
      secret: {secretName: warehouse-events-user-app} | which is "kafka-user-app", in the namespace kafka. For a pod in the namespace web, set users.app.namespace: web
      secret: {secretName: app} | which is "kafka-user-app"
      projected: {sources: [{secret: {name: user-shop}}]} | which is "kafka-user-shop", in the namespace kafka or shop
      secret: {secretName: database-app} | create the missing object
      """)
  void reportsVolume(String source, String help) throws IOException {
    List<String> helps = lint(POD.formatted("web", MOUNT, "{name: kafka, " + source + "}"));
    assertEquals(1, helps.size(), helps::toString);
    assertContains(help, helps.get(0));
  }

  @ParameterizedTest
  @CsvSource({"web, app, 1", "kafka, app, 0", "shop, shop, 0", "kafka, shop, 0"})
  void reportsVariablesOnlyInNamespaceWithoutSecret(String namespace, String user, int findings)
      throws IOException {
    String variables = "envFrom: [{secretRef: {name: kafka-user-" + user + "}}]";
    assertEquals(findings, lint(POD.formatted(namespace, variables, "")).size());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      volumeMounts: [{name: k, mountPath: /k}] | {name: k, secret: {secretName: kafka-user-app, items: [{key: KEY, path: a}]}}
      volumeMounts: [{name: k, mountPath: /k, subPath: KEY}] | {name: k, secret: {secretName: kafka-user-app}}
      volumeMounts: [{name: k, mountPath: /k, subPath: a}] | {name: k, projected: {sources: [{secret: {name: kafka-tls, items: [{key: KEY, path: a}]}}]}}
      env: [{name: CA, valueFrom: {secretKeyRef: {name: kafka-user-app, key: KEY}}}] | ''
      """)
  void listsKeysOnlyIfKeyIsUnknown(String container, String volume) throws IOException {
    String pod = POD.formatted("kafka", container, volume);
    assertContains("ca.crt, ", lint(pod.replace("KEY", "app.spring.properties")).toString());
    assertEquals(List.of(), lint(pod.replace("KEY", "ca.crt")));
  }

  private List<String> lint(String pod) throws IOException {
    Files.writeString(directory.resolve("app.yaml"), pod);
    Path file = Files.writeString(directory.resolve("kafka.yaml"), KAFKA_YAML);
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(directory, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    return CompiledBundles.lint(compilation, findings).findings().stream()
        .filter(finding -> finding.rule().id().matches("KK1002|KK8018"))
        .map(Finding::help)
        .toList();
  }
}
