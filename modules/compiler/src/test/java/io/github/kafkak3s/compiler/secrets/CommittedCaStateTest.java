package io.github.kafkak3s.compiler.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how committed files show that a cluster already has Secrets. */
class CommittedCaStateTest {
  private static final String TLS = "tls: {secret: orders-tls}";

  @TempDir
  private Path project;

  private boolean hasExistingSecrets(String... fields) throws Exception {
    Path file = Files.writeString(
        project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: orders}
        spec:
          version: 4.3.1
          nodePools: {orders: {replicas: 3, storage: {size: 10Gi}}}
          %s
        """.formatted(String.join("\n  ", fields)));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(project, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    KafkaFile source = compilation.files().get("orders");
    return CommittedCaState.of(
            ClusterResolver.resolve(
                    source, new OptionCatalogues(), new Findings(), new ArrayList<>())
                .orElseThrow(),
            compilation.bundles().get(0),
            project.resolve("deploy"))
        .hasExistingSecrets();
  }

  @Test
  void bootstrapFalseImpliesExistingSecrets() throws Exception {
    assertFalse(hasExistingSecrets(TLS));
    assertTrue(hasExistingSecrets(TLS, "bootstrap: false"));
    assertTrue(
        hasExistingSecrets("tls: {secret: orders-tls, plaintext: open}", "bootstrap: false"));
    assertTrue(hasExistingSecrets("tls: {certManager: {issuer: internal}}", "bootstrap: false"));
  }

  @Test
  void clusterMigratingToTlsHasNoSecrets() throws Exception {
    assertFalse(
        hasExistingSecrets("tls: {secret: orders-tls, plaintext: used}", "bootstrap: false"));
  }

  @Test
  void committedCaCertificateImpliesExistingSecrets() throws Exception {
    Path certificate = project.resolve("deploy/orders/orders-ca.crt");
    Files.createDirectories(certificate.getParent());
    Files.createFile(certificate);
    assertTrue(hasExistingSecrets(TLS));
  }

  @Test
  void sealedCertificateImpliesExistingCa() throws Exception {
    for (String name : new String[] {"orders-tls", "orders-ca", "orders-user-shop"}) {
      Files.writeString(project.resolve("sealed.yaml"), """
          apiVersion: bitnami.com/v1alpha1
          kind: SealedSecret
          metadata: {name: %s, namespace: orders}
          spec: {encryptedData: {tls.crt: AgBy, tls.key: AgBy, ca.crt: AgBy, password: AgBy}}
          """.formatted(name));
      // A sealed user Secret does not imply that a CA exists, because a password can be created
      // before the first certificate.
      assertEquals(
          !name.endsWith("shop"), hasExistingSecrets(TLS, "extraManifests: [sealed.yaml]"), name);
    }
  }
}
