package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;

/**
 * A test fixture with a single broker whose certificates come from cert-manager, and a client in
 * another namespace. The issuers and commands are read from docs/cert-manager.md. The issuers are
 * renamed so that their names are unique to the test.
 */
final class CertManagerCluster {
  static final String SECRET = "kafka-user-shop";

  private static final String ISSUERS_FILE = "issuers.yaml";

  private final TestCluster testCluster;
  private TestNamespace web;
  private boolean hasIssuers;

  CertManagerCluster(TestCluster testCluster) {
    this.testCluster = testCluster;
  }

  void assumeCertManager() {
    assumeTrue(
        testCluster.project().sh("kubectl get crd certificates.cert-manager.io").status() == 0,
        "cert-manager is not installed");
  }

  String issuerName() {
    return testCluster.namespace().name() + "-ca";
  }

  TestNamespace clientNamespace() {
    return web;
  }

  void createIssuers() {
    String manifests = docCodeBlockUnderHeading("## Create a CA")
        .replace("ame: kafka-ca", "ame: " + issuerName())
        .replace("commonName: " + issuerName(), "commonName: kafka-ca")
        .replace("name: self-signed", "name: " + issuerName() + "-root");
    testCluster.project().write(ISSUERS_FILE, manifests);
    hasIssuers = true;
    testCluster.project().sh("kubectl create -f " + ISSUERS_FILE).outputOrFail();
  }

  void deleteIssuers() {
    if (hasIssuers) {
      testCluster
          .project()
          .sh("kubectl delete --ignore-not-found -f " + ISSUERS_FILE)
          .outputOrFail();
      kubectlInCertManagerNamespace("delete secret --ignore-not-found " + issuerName());
    }
  }

  /** Generates and applies the manifests. Only the client's namespace may connect. */
  void deploy(String authentication) {
    web = testCluster.createNamespace("web");
    testCluster.writeKafkaYaml("""
        version: %s
        nodePools: {kafka: {replicas: 1, %s}}
        tls: {certManager: {issuer: %s, kind: ClusterIssuer}}
        authentication: %s
        networkPolicy: {clients: [{namespace: %5$s}]}
        users:
          shop: {namespace: %5$s, writes: [%6$s], reads: [%6$s]}
        """.formatted(
            TestCluster.KAFKA_VERSION,
            TestCluster.SMALL_POOL_FIELDS,
            issuerName(),
            authentication,
            web.name(),
            ClientProgram.TOPIC));
    testCluster.deploy();
  }

  /** Starts a client that mounts nothing but its user's Secret. */
  ClientDeployment startClient() {
    testCluster.awaitRollout();
    return testCluster.startClient(web, SECRET);
  }

  /**
   * Returns the commands under a heading of docs/cert-manager.md, as a shell script that stops at
   * the first error.
   */
  String docCommandsUnderHeading(String heading) {
    return "set -e\n"
        + docCodeBlockUnderHeading(heading)
            .replace("-n kafka ", "-n " + testCluster.namespace().name() + " ")
            .replace("mvn kafka-k3s:secrets", String.join(" ", TestProject.mvnCommand("secrets")));
  }

  /** Waits until the output of the {@code status} goal contains a text, and returns the output. */
  String awaitStatusContaining(String text) {
    StringBuilder log = new StringBuilder();
    Wait.until("status reports: " + text, () -> {
      String output = testCluster.project().startMvn("status").awaitExit().output();
      assertTrue(output.contains(text), output);
      return !log.append(output).isEmpty();
    });
    System.out.println(log);
    return log.toString();
  }

  /**
   * Makes cert-manager renew the CA by patching the CA's Certificate, then forces a renewal of the
   * broker certificate. Waits until the broker uses the new certificate.
   *
   * @param patch the JSON merge patch for the {@code spec} of the CA's Certificate
   */
  void renewCa(String patch) {
    String revision = "get certificate " + issuerName() + " -o jsonpath={.status.revision}";
    String before = kubectlInCertManagerNamespace(revision);
    kubectlInCertManagerNamespace(
        "patch certificate " + issuerName() + " --type=merge -p '{\"spec\": " + patch + "}'");
    Wait.until(
        "the CA is renewed", () -> !kubectlInCertManagerNamespace(revision).equals(before));
    String state = certificateState();
    testCluster.namespace().kubectl("delete", "secret", "kafka-tls");
    Wait.until("the broker uses the new certificate", () -> {
      // Annotating a pod makes the kubelet refresh its volumes.
      testCluster
          .namespace()
          .kubectl("annotate", "pod", "kafka-0", "--overwrite", "at=" + System.nanoTime());
      return !certificateState().equals(state);
    });
  }

  private String certificateState() {
    return testCluster.namespace().exec("kafka-0", "kafka", "cat /tmp/kafka-k3s-tls.state");
  }

  /** Asserts that the client reaches the client port, but not the inter-broker port. */
  void assertNetworkPoliciesAreEnforced() {
    assertEquals(0, tryConnectToBroker(9095).status());
    assertNotEquals(
        0, tryConnectToBroker(9094).status(), "the cluster does not enforce NetworkPolicies");
  }

  private Command.Result tryConnectToBroker(int port) {
    String host = "kafka-0.kafka." + testCluster.namespace().name() + ".svc.cluster.local";
    return web.tryKubectl(
        "exec",
        "deployment/client-1",
        "--",
        "timeout",
        "20",
        "bash",
        "-c",
        "exec 3<>/dev/tcp/" + host + "/" + port);
  }

  private String kubectlInCertManagerNamespace(String arguments) {
    return testCluster.project().sh("kubectl -n cert-manager " + arguments).outputOrFail();
  }

  /** Returns the first code block after a heading of docs/cert-manager.md. */
  private static String docCodeBlockUnderHeading(String heading) {
    try {
      String page = Files.readString(CaseFiles.repositoryRoot().resolve("docs/cert-manager.md"));
      assertTrue(page.contains("\n" + heading + "\n"), heading);
      String block = page.substring(page.indexOf("\n" + heading + "\n")).split("```", 3)[1];
      return block.substring(block.indexOf('\n') + 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
