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

  private static final String ISSUERS = "issuers.yaml";

  private final TestCluster testCluster;
  private Namespace web;
  private boolean hasIssuers;

  CertManagerCluster(TestCluster testCluster) {
    this.testCluster = testCluster;
  }

  void assumeCertManager() {
    assumeTrue(
        testCluster.project().sh("kubectl get crd certificates.cert-manager.io").status() == 0,
        "cert-manager is not installed");
  }

  String issuer() {
    return testCluster.namespace().name() + "-ca";
  }

  Namespace clientNamespace() {
    return web;
  }

  void createIssuers() {
    String manifests = blockAfter("## Create a CA")
        .replace("ame: kafka-ca", "ame: " + issuer())
        .replace("commonName: " + issuer(), "commonName: kafka-ca")
        .replace("name: self-signed", "name: " + issuer() + "-root");
    testCluster.project().write(ISSUERS, manifests);
    hasIssuers = true;
    testCluster.project().sh("kubectl create -f " + ISSUERS).outputOrFail();
  }

  void deleteIssuers() {
    if (hasIssuers) {
      testCluster
          .project()
          .sh("kubectl delete --ignore-not-found -f " + ISSUERS)
          .outputOrFail();
      kubectlInCertManager("delete secret --ignore-not-found " + issuer());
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
            TestCluster.KAFKA,
            TestCluster.SMALL,
            issuer(),
            authentication,
            web.name(),
            ClientProgram.TOPIC));
    testCluster.deploy();
  }

  /** Starts a client that mounts nothing but its user's Secret. */
  Client startClient() {
    testCluster.awaitRollout();
    return testCluster.startClient(web, SECRET);
  }

  /**
   * Returns the commands under a heading of docs/cert-manager.md, as a shell script that stops at
   * the first error.
   */
  String commandsAfter(String heading) {
    return "set -e\n"
        + blockAfter(heading)
            .replace("-n kafka ", "-n " + testCluster.namespace().name() + " ")
            .replace("mvn kafka-k3s:secrets", String.join(" ", Project.mvnCommand("secrets")));
  }

  /** Waits until the output of the {@code status} goal contains a text, and returns the output. */
  String awaitProblem(String text) {
    StringBuilder log = new StringBuilder();
    Wait.until("status reports: " + text, () -> {
      String output = testCluster.project().startMvn("status").finish().output();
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
    String revision = "get certificate " + issuer() + " -o jsonpath={.status.revision}";
    String before = kubectlInCertManager(revision);
    kubectlInCertManager(
        "patch certificate " + issuer() + " --type=merge -p '{\"spec\": " + patch + "}'");
    Wait.until("the CA is renewed", () -> !kubectlInCertManager(revision).equals(before));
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
  void assertPoliciesAreEnforced() {
    assertEquals(0, connect(9095).status());
    assertNotEquals(0, connect(9094).status(), "the cluster does not enforce NetworkPolicies");
  }

  private Command.Result connect(int port) {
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

  private String kubectlInCertManager(String arguments) {
    return testCluster.project().sh("kubectl -n cert-manager " + arguments).outputOrFail();
  }

  /** Returns the first code block after a heading of docs/cert-manager.md. */
  private static String blockAfter(String heading) {
    try {
      String page = Files.readString(CaseFiles.repository().resolve("docs/cert-manager.md"));
      assertTrue(page.contains("\n" + heading + "\n"), heading);
      String block = page.substring(page.indexOf("\n" + heading + "\n")).split("```", 3)[1];
      return block.substring(block.indexOf('\n') + 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
