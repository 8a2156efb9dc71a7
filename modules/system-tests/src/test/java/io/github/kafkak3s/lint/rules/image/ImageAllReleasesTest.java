package io.github.kafkak3s.lint.rules.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;

/**
 * Tests how the apache/kafka image combines environment variables and a mounted config file. The
 * image's entrypoint delegates this to {@code KafkaDockerWrapper}, which the tests run directly.
 */
@Tag("all-releases")
public class ImageAllReleasesTest {
  /** The wrapper's exit status and the server properties that it wrote. */
  private record WrapperResult(BareNode.ProcessResult result, Properties options) {}

  private static WrapperResult runDockerWrapper(
      BareNodes nodes, List<String> mountedLines, Map<String, String> variables) throws Exception {
    BareNode node = nodes.createNode(0, nodes.combinedNodeConfig(0, 0));
    Path stock = Files.createDirectories(nodes.workingDirectory().resolve("stock"));
    Path mount = Files.createDirectories(nodes.workingDirectory().resolve("mount"));
    Path made = Files.createDirectories(nodes.workingDirectory().resolve("made"));
    String logging = nodes.isAtLeast("4.0") ? "log4j2.yaml" : "log4j.properties";
    String tools = nodes.isAtLeast("4.0") ? "tools-log4j2.yaml" : "tools-log4j.properties";
    for (String file : List.of("server.properties", logging, tools)) {
      Files.write(stock.resolve(file), List.of("# stock"));
    }
    if (!mountedLines.isEmpty()) {
      Files.write(mount.resolve("server.properties"), mountedLines);
    }
    Map<String, String> environment = new LinkedHashMap<>(variables);
    environment.put("CLUSTER_ID", BareNodes.CLUSTER_ID);
    BareNode.ProcessResult ended = node.runMainClass(
        "-Xmx96m",
        environment,
        List.of(
            "kafka.docker.KafkaDockerWrapper",
            "setup",
            "--default-configs-dir",
            stock.toString(),
            "--mounted-configs-dir",
            mount.toString(),
            "--final-configs-dir",
            made.toString()));
    Properties options = new Properties();
    try (var reader = Files.newBufferedReader(made.resolve("server.properties"))) {
      options.load(reader);
    }
    return new WrapperResult(ended, options);
  }

  @Reproduces("KK4007")
  void variableWinsOverTheFile(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<String> file =
          nodes.combinedNodeConfig(0, 0).with("num.partitions", "12").lines();
      WrapperResult setUp = runDockerWrapper(nodes, file, Map.of("KAFKA_NUM_PARTITIONS", "3"));
      assertEquals(0, setUp.result().exitCode(), setUp.result()::toString);
      assertEquals("3", setUp.options().getProperty("num.partitions"));
    }
  }

  @Reproduces("KK4010")
  void singleUnderscoreMapsToDotAndTripleToHyphen(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      String name = "KAFKA_LISTENER_NAME_CLIENT_SCRAM_SHA_512_SASL_JAAS_CONFIG";
      String right = "KAFKA_LISTENER_NAME_CLIENT_SCRAM___SHA___512_SASL_JAAS_CONFIG";
      WrapperResult setUp = runDockerWrapper(
          nodes, nodes.combinedNodeConfig(0, 0).lines(), Map.of(name, "a", right, "b"));
      assertEquals(
          "a", setUp.options().getProperty("listener.name.client.scram.sha.512.sasl.jaas.config"));
      assertEquals(
          "b", setUp.options().getProperty("listener.name.client.scram-sha-512.sasl.jaas.config"));
    }
  }

  @Reproduces("KK4011")
  void serviceVariablesReplaceDefaultConfig(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      WrapperResult alone =
          runDockerWrapper(nodes, List.of(), Map.of("KAFKA_SERVICE_HOST", "10.43.7.9"));
      assertEquals(Map.of("service.host", "10.43.7.9"), alone.options());
      assertTrue(alone.result().exitCode() != 0, alone.result()::toString);
    }
  }

  @Reproduces("KK4011")
  void serviceVariablesAreAddedToMountedFile(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      WrapperResult beside = runDockerWrapper(
          nodes, nodes.combinedNodeConfig(0, 0).lines(), Map.of("KAFKA_SERVICE_HOST", "10.43.7.9"));
      assertEquals(0, beside.result().exitCode(), beside.result()::toString);
      assertEquals("10.43.7.9", beside.options().getProperty("service.host"));
      assertFalse(beside.options().getProperty("node.id").isEmpty());
    }
  }
}
