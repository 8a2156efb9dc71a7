package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.inject.Inject;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoParameter;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the messages of {@code generate} when kafka.yaml changes or shares its output directory.
 */
@MojoTest
@Basedir("src/test/resources/goals")
class GenerateMojoTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: NAME}
      spec:
        version: 4.3.1
        nodePools:
          kafka: {replicas: 3, storage: {size: SIZE}}
      """;

  @Inject
  private Log log;

  @Inject
  private MavenSession session;

  @TempDir
  private Path directory;

  private void generate(GenerateMojo generate, String name, String size) throws Exception {
    when(session.getExecutionRootDirectory()).thenReturn(directory.toString());
    Path file = directory.resolve("kafka.yaml");
    Files.writeString(file, KAFKA_YAML.replace("NAME", name).replace("SIZE", size));
    MojoExtension.setVariableValueToObject(generate, "file", file.toFile());
    MojoExtension.setVariableValueToObject(
        generate, "outputDirectory", directory.resolve("deploy").toFile());
    generate.execute();
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  void printsEachReplicationWarningOfLintOnce(GenerateMojo generate) throws Exception {
    generate(generate, "a", """
        10Gi}}
          topics:
            single: {replicationFactor: 1}
            weak: {config: {min.insync.replicas: 1}}
            unclean: {config: {unclean.leader.election.enable: true}}
            cache: {replicationFactor: 1, exemptFromGuarantees: rebuilt}
        #""");

    for (String rule :
        List.of("KK3503 single-replica", "KK3504 min-isr-one", "KK3014 unclean-leader-election")) {
      verify(log).warn(contains(rule));
    }
    verify(log, never()).warn(contains("\"cache\" has one replica"));
    assertTrue(Files.exists(directory.resolve("deploy/a/kustomization.yaml")));
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void advisesFetchingSecretsWhenUserIsAdded(GenerateMojo generate) throws Exception {
    String secured =
        "10Gi}}\n  tls: {secret: a-tls}\n  authentication: scram-sha-512\n  users: {shop: {}, more: {}}\n#";
    generate(generate, "a", secured.replace(", more: {}", ""));
    verify(log, never()).warn(startsWith("  * if the cluster is already running"));
    generate(generate, "a", secured);
    verify(log)
        .warn("  * if the cluster is already running, first fetch its Secrets, because the new"
            + " Secrets must match them");
    verify(log)
        .warn(startsWith(
            "      kubectl -n a get secret --ignore-not-found -o yaml a-ca a-tls a-user-more"
                + " a-user-shop > "));
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void onlyFirstPlanListsDutiesWithoutTheAgent(GenerateMojo generate) throws Exception {
    generate(generate, "a", "10Gi}}\n  agent: false\n#");
    generate(generate, "a", "10Gi}}\n  agent: false\n  restarter: true\n#");

    verify(log).info(contains("follow the advice of status"));
    verify(log).info(contains("decide whether you need agent: true"));
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void advisesDisablingBootstrapIfBrokersCouldOutliveAllControllers(GenerateMojo generate)
      throws Exception {
    String advice = "once the cluster is running, set bootstrap: false";
    String brokers =
        "10Gi}, firstNodeId: 0}\n    more: {roles: [broker], replicas: 1, firstNodeId: 9, storage: {size: 10Gi}}\n";
    generate(generate, "a", "10Gi");
    verify(log, never()).warn(contains(advice));
    generate(generate, "a", brokers + "#");
    generate(generate, "a", brokers + "#");
    generate(generate, "a", brokers + "  bootstrap: false\n#");
    verify(log).warn(contains(advice));
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void advisesDisablingBootstrapWithoutTheAgent(GenerateMojo generate) throws Exception {
    generate(generate, "a", "10Gi}}\n  agent: false\n#");
    generate(generate, "a", "10Gi");
    verify(log).info(contains("once the cluster is running, set bootstrap: false"));
    verify(log, never()).warn(contains("set bootstrap: false"));

    generate(generate, "a", "10Gi}}\n  agent: false\n#");
    generate(generate, "a", "10Gi}}\n  agent: false\n  bootstrap: false\n#");

    verify(log).warn(contains("set bootstrap: false in this commit"));
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void logsMissingAdmissionPolicyOnlyOnce(GenerateMojo generate) throws Exception {
    generate(generate, "a", "10Gi");
    generate(generate, "a", "10Gi");
    generate(generate, "a", "10Gi}}\n  topics: {orders: {partitions: 3}}\n#");
    verify(log).info(contains("has no admission policy, so kubectl delete -k"));
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void omitsAdmissionPolicyHintWhenFieldIsSet(GenerateMojo generate) throws Exception {
    generate(generate, "a", """
        10Gi}}
        environments:
          prod: {spec: {validatingAdmissionPolicy: true}}
          dev: {metadata: {namespace: test}, spec: {validatingAdmissionPolicy: false}}
          test: {metadata: {namespace: test}}
        #""");
    verify(log).info(contains("has no admission policy"));
    verify(log).info("Manual steps for test");
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void suggestsRegeneratingUndeployedClusterOnBreakingChange(GenerateMojo generate)
      throws Exception {
    generate(generate, "shop", "10Gi");
    String message = assertThrows(
            MojoFailureException.class, () -> generate(generate, "shop", "50Gi"))
        .getMessage();
    String bundle = generate.module().paths().displayPath(directory.resolve("deploy")) + "/shop";
    assertTrue(
        message.endsWith("\nIf " + bundle
            + " was never applied to a cluster, delete it, or restore from Git the version"
            + " that was last applied. Then run the generate goal again"),
        message);
  }

  @Test
  @InjectMojo(goal = "generate", pom = "pom.xml")
  @MojoParameter(name = "skipLint", value = "true")
  void warnsAboutDirectoryFromAnotherKafkaYaml(GenerateMojo generate) throws Exception {
    generate(generate, "dev", "10Gi");
    MojoExtension.setVariableValueToObject(generate, "accept", Set.of("KK9505"));
    generate(generate, "prod", "50Gi");
    verify(log)
        .warn(startsWith(generate.module().paths().displayPath(directory.resolve("deploy"))
            + "/dev belongs to no cluster or environment of this kafka.yaml. Delete it only"));
  }
}
