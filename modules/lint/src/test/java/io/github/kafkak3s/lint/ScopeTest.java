package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the references and syncs that bring an object of another directory into scope. */
class ScopeTest {
  private static final String STRIMZI = """
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: bus, namespace: shop}
      spec:
        kafka: {authorization: {superUsers: [till]}}
        entityOperator: {userOperator: {secretPrefix: user-}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, namespace: shop, labels: {strimzi.io/cluster: bus}}
      spec: {replicas: 3, roles: [broker, controller]}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata: {name: till, namespace: shop, labels: {strimzi.io/cluster: bus}}
      spec: {authentication: {password: {valueFrom: {secretKeyRef: {name: login, key: password}}}}}
      """;
  private static final String INVALID_SERVICE =
      "{apiVersion: v1, kind: Service, metadata: {name: gate, namespace: edge}}";

  private LintedTree tree;

  @BeforeEach
  void createTree(@TempDir Path root) throws IOException {
    tree = new LintedTree(root);
    tree.write("apps/bus/all.yaml", STRIMZI);
  }

  private static String pod(String name, String containerFields) {
    return "{apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: shop}, spec: {containers: [{name: main, image: 'app:1', %s}]}}"
        .formatted(name, containerFields);
  }

  private static String usingSecret(String name) {
    return "envFrom: [{secretRef: {name: %s}}]".formatted(name);
  }

  private static String broker() throws IOException {
    return MutationBase.read("one-node").texts().get("kafka.yaml");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true | kustomize.toolkit.fluxcd.io/v1 | Kustomization | path: ./apps, sourceRef: {name: fleet}
      true | argoproj.io/v1alpha1 | Application | source: {repoURL: r, path: apps, directory: {recurse: true}}
      true | argoproj.io/v1alpha1 | Application | sources: [{repoURL: r, path: apps/bus}, {repoURL: r, path: apps/gate}]
      false | argoproj.io/v1alpha1 | Application | source: {repoURL: r, path: apps/bus}
      false | argoproj.io/v1alpha1 | Application | source: {repoURL: r, path: apps/gate}
      false | argoproj.io/v1alpha1 | ApplicationSet | generators: [{git: {directories: [{path: apps/*}]}}], template: {spec: {source: {repoURL: r, path: "{{path}}"}}}
      """)
  void reportsInvalidObjectOnlyInTheSyncOfKafka(
      boolean isReported, String apiVersion, String kind, String spec) throws IOException {
    tree.write("apps/gate/gate.yaml", INVALID_SERVICE);
    tree.write(
        "gitops/sync.yaml",
        "{apiVersion: %s, kind: %s, metadata: {name: all}, spec: {%s}}"
            .formatted(apiVersion, kind, spec));

    assertEquals(isReported ? "KK1013 ERROR apps/gate/gate.yaml" : "", tree.findings("KK1013"));
  }

  @Test
  void reportsOnlySyncFailuresOfOtherObjectsInTheKustomizationOfKafka() throws IOException {
    tree.write("apps/kustomization.yaml", "resources: [bus/all.yaml, gate/gate.yaml]");
    tree.write(
        "apps/gate/gate.yaml",
        INVALID_SERVICE,
        pod("gate", usingSecret("gone")),
        "{apiVersion: v1, kind: Secret, metadata: {name: mail}, stringData: {password: changeme}}");

    assertEquals("KK1013 ERROR apps/gate/gate.yaml", tree.findings("KK1013|KK1002|KK8004"));
  }

  @ParameterizedTest
  @CsvSource({"true, login, shop", "false, login, mail", "false, mail, shop"})
  void followsReferenceOfCustomResource(boolean isReported, String name, String namespace)
      throws IOException {
    tree.write(
        "secrets/a.yaml",
        "{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: %s}, stringData: {password: changeme}}"
            .formatted(name, namespace));

    assertEquals(isReported, !tree.findings("KK8004").isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"true, KAFKA_TOPIC", "true, BOOTSTRAP_SERVERS", "false, MQTT_BROKER"})
  void validatesClients(boolean isReported, String variable) throws IOException {
    tree.write(
        "till/pod.yaml", pod("till", "port: 1, env: [{name: %s, value: a}]".formatted(variable)));

    assertEquals(isReported ? "KK1003 ERROR till/pod.yaml" : "", tree.findings("KK1003"));
  }

  @ParameterizedTest
  @CsvSource({
    "false, ui, bus-cluster-ca-cert",
    "false, apps/bus, bus-clients-ca-cert",
    "false, ui, user-till",
    "true, ui, bus-cluster-ca-crt",
    "true, ui, tram-cluster-ca-cert"
  })
  void knowsTheSecretsThatStrimziCreates(boolean isMissing, String directory, String secret)
      throws IOException {
    tree.write(directory + "/ui.yaml", pod("kafka-ui", usingSecret(secret)));

    assertEquals(isMissing, !tree.findings("KK1002").isEmpty());
  }

  @Test
  void suggestsSecretWithSimilarName() throws IOException {
    tree.write(
        "ui/ui.yaml",
        pod("kafka-ui", usingSecret("shop-user-order")),
        "{apiVersion: v1, kind: Secret, metadata: {name: shop-user-orders}}");

    assertTrue(tree.lint().findings().stream()
        .anyMatch(each -> each.help().contains("the Secret \"shop-user-orders\"")));
  }

  @Test
  void doesNotJudgeStrimziResourcesInTheDirectoryOfAClient() throws IOException {
    tree.write("ui/ui.yaml", pod("kafka-ui", usingSecret("till")));

    assertEquals("", tree.findings("KK1015|KK1002"));
  }

  @ParameterizedTest
  @CsvSource({
    "external-secrets.io/v1, ExternalSecret",
    "bitnami.com/v1alpha1, SealedSecret",
    "secrets.hashicorp.com/v1beta1, VaultStaticSecret"
  })
  void sameObjectInTwoOverlaysIsNotADuplicate(String apiVersion, String kind) throws IOException {
    tree.write("ui/base/ui.yaml", pod("kafka-ui", usingSecret("keys")));
    tree.write("ui/base/kustomization.yaml", "resources: [ui.yaml]");
    for (String overlay : List.of("ui/test", "ui/live")) {
      tree.write(overlay + "/kustomization.yaml", "resources: [../base, keys.yaml]");
      tree.write(
          overlay + "/keys.yaml",
          "{apiVersion: %s, kind: %s, metadata: {name: keys}}".formatted(apiVersion, kind));
    }

    assertEquals("", tree.findings("KK1002|KK1005"));
  }

  @Test
  void reportsInvalidImportedObjectOnce() throws IOException {
    tree.write(
        "events/all.yaml",
        broker().replace("  env:", "  " + usingSecret("keys") + "\n        env:"));
    tree.write(
        "mail/all.yaml",
        pod("mail", ""),
        "{apiVersion: v1, kind: Secret, metadata: {name: keys}, data: {a: '?'}}");

    assertEquals("KK1001 ERROR mail/all.yaml", tree.findings("KK1001"));
  }

  @Test
  void keepsBudgetOfKafkaWhenAnotherApplicationIsAddedBesideIt() throws IOException {
    tree.write("events/all.yaml", broker());
    tree.write(
        "infra/budgets/a.yaml",
        "{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: a}, spec: {maxUnavailable: 0, selector: {matchLabels: {app: events}}}}");
    String before = tree.findings(".*");
    tree.write("infra/mail/pod.yaml", pod("mail", ""));

    assertTrue(before.contains("infra/budgets"), before);
    assertEquals(before, tree.findings(".*"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true | topics/a.yaml | {kind: KafkaTopic, spec: [
      true | kafka/prod/kustomization.yaml | resources: [../bse]
      true | prod/kustomization.yaml | resources: [kafka.yml]
      false | mail/a.yaml | {kind: Service, spec: [
      false | mail/kustomization.yaml | resources: [../bse]
      """)
  void reportsUnreadableInputOnlyIfItMayDefineKafka(boolean isReported, String file, String text)
      throws IOException {
    tree.write(file, text);

    assertEquals(isReported, tree.findings("KK1008|KK9005").contains(file));
  }

  @ParameterizedTest
  @CsvSource({
    "false, strimzi-kafka-operator/releases/strimzi-cluster-operator-1.0.0.yaml",
    "false, strimzi-kafka-operator/install/cluster-operator/040-Crd-kafka.yaml",
    "false, install/latest?namespace=kafka",
    "false, kafka-ui/deploy.yaml",
    "true, strimzi-kafka-operator/examples/kafka/kafka-persistent.yaml",
    "true, kubernetes-kafka/variants/small?ref=v6"
  })
  void warnsOnlyAboutUrlThatMayInstallBrokers(boolean isReported, String path) throws IOException {
    tree.write("remote/kustomization.yaml", "resources: ['https://example.org/" + path + "']");

    assertEquals(isReported, tree.findings("KK1015").contains("remote/"));
  }

  @Test
  void reportsUnlistedFileOnlyIfItConcernsKafka() throws IOException {
    String[] documents = broker().split("---\n", -1);
    tree.write("events/kustomization.yaml", "resources: [pods.yaml]");
    tree.write("events/pods.yaml", documents[0]);
    tree.write("events/service.yaml", documents[1]);
    tree.write("events/mail.yaml", pod("mail", ""));

    assertEquals("KK9005 WARNING events/service.yaml", tree.findings("KK9005"));
  }

  @Test
  void checksRouteBesideAnImportedService() throws IOException {
    String[] documents = broker().split("---\n", -1);
    tree.write("events/pods.yaml", documents[0]);
    tree.write(
        "network/all.yaml",
        documents[1],
        "{apiVersion: traefik.io/v1alpha1, kind: IngressRouteTCP, metadata: {name: a}, spec: {routes: [{match: 'HostSNI(`*`)', services: [{name: events, port: 9099}]}]}}");

    assertEquals("KK5017 ERROR network/all.yaml", tree.findings("KK5017"));
  }

  @Test
  void countsObjectsThatAreLeftOut() throws IOException {
    tree.write("gate/all.yaml", INVALID_SERVICE, pod("gate", ""), pod("kafka-ui", ""));

    assertEquals(2, tree.run().objectsLeftOut());
  }

  @ParameterizedTest
  @CsvSource({
    "true, argoproj.io/v1alpha1, Rollout, KAFKA_TOPIC",
    "true, serving.knative.dev/v1, Service, BOOTSTRAP_SERVERS",
    "true, apps.kruise.io/v1alpha1, CloneSet, KAFKA_TOPIC",
    "true, apps.openshift.io/v1, DeploymentConfig, KAFKA_TOPIC",
    "false, argoproj.io/v1alpha1, Rollout, MQTT_BROKER"
  })
  void reportsBrokenKustomizationOfCustomClient(
      boolean isReported, String apiVersion, String kind, String variable) throws IOException {
    tree.write("till/kustomization.yaml", "resources: [app.yaml, ../gone]");
    tree.write(
        "till/app.yaml",
        "{apiVersion: %s, kind: %s, metadata: {name: till}, spec: {template: {spec: {containers: [{name: main, image: 'app:1', env: [{name: %s, value: a}]}]}}}}"
            .formatted(apiVersion, kind, variable));

    assertEquals(isReported ? "KK9005 ERROR till/kustomization.yaml" : "", tree.findings("KK9005"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, KafkaConnector, ${secrets:shop/ledger:password}",
    "true, KafkaConnector, user=${secrets:shop/other:user}&password=${secrets:shop/ledger:password}",
    "true, KafkaConnect, ${secrets:ledger:password}",
    "true, KafkaMirrorMaker2, ${k8s:shop/ledger:password}",
    "false, KafkaConnector, ${secrets:mail/ledger:password}",
    "false, KafkaConnector, ${configmaps:shop/ledger:password}",
    "false, KafkaConnector, ${file:/ledger:password}"
  })
  void followsConfigProviderReference(boolean isReported, String kind, String value)
      throws IOException {
    tree.write(
        "connect/a.yaml",
        "{apiVersion: kafka.strimzi.io/v1, kind: %s, metadata: {name: a, namespace: shop}, spec: {config: {url: '%s'}}}"
            .formatted(kind, value));
    tree.write(
        "secrets/a.yaml",
        "{apiVersion: v1, kind: Secret, metadata: {name: ledger, namespace: shop}, stringData: {password: changeme}}");

    assertEquals(isReported, !tree.findings("KK8004").isEmpty());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kustomize.toolkit.fluxcd.io/v1 | Kustomization | {} | path: ./apps, force: true, sourceRef: {name: fleet}
      argoproj.io/v1alpha1 | Application | {} | source: {repoURL: r, path: apps/bus}, syncPolicy: {syncOptions: [Force=true]}
      kafka.strimzi.io/v1 | Kafka | {kustomize.toolkit.fluxcd.io/force: enabled} | kafka: {}
      kafka.strimzi.io/v1 | KafkaNodePool | {argocd.argoproj.io/sync-options: Force=true} | replicas: 1
      """)
  void reportsForcedSyncOfStrimzi(String apiVersion, String kind, String annotations, String spec)
      throws IOException {
    tree.write(
        "gitops/a.yaml",
        "{apiVersion: %s, kind: %s, metadata: {name: a, annotations: %s}, spec: {%s}}"
            .formatted(apiVersion, kind, annotations, spec));

    assertEquals("KK9012 WARNING gitops/a.yaml", tree.findings("KK9012"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, kafka.strimzi.io/v1, KafkaTopic, partitions",
    "true, kafka.strimzi.io/v1, KafkaUser, authentication",
    "true, kafka.strimzi.io/v1, KafkaNodePool, replicas",
    "true, kafka.banzaicloud.io/v1alpha1, KafkaTopic, partitions",
    "false, backstage.io/v1alpha1, Component, description"
  })
  void reportsSpecFieldUnderMetadata(
      boolean isReported, String apiVersion, String kind, String field) throws IOException {
    tree.write(
        "apps/bus/a.yaml",
        "{apiVersion: %s, kind: %s, metadata: {name: a, %s: 3}}"
            .formatted(apiVersion, kind, field));

    assertEquals(isReported ? "KK1003 ERROR apps/bus/a.yaml" : "", tree.findings("KK1003"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env: [{name: KAFKA_TOPIC, value: a}, {name: DATABASE_PASSWORD, value: x7Qm2vLr9TzK}]",
        "env: [{name: KAFKA_TOPIC, value: a}], envFrom: [{secretRef: {name: gone}}]",
        "env: [{name: KAFKA_TOPIC, value: a}], envFrom: [{configMapRef: {name: gone}}]",
        "env: [{name: KAFKA_TOPIC, value: a}], securityContext: {privileged: true}"
      })
  void reportsOnlyThatClientIsUnlisted(String containerFields) throws IOException {
    tree.write("events/kustomization.yaml", "resources: [namespace.yaml]");
    tree.write(
        "events/namespace.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
    tree.write("events/pods.yaml", broker());
    tree.write("events/till.yaml", pod("till", containerFields));

    assertTrue(tree.findings("KK9005").contains("till.yaml"));
    assertFalse(tree.findings("(?!KK9005).*").contains("till.yaml"));
  }
}
