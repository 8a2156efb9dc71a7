package io.github.kafkak3s.compiler.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.DocumentationExamples;
import io.github.kafkak3s.compiler.Manifest;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the documented Kafka Streams and Kafka Connect setups. Their generated ACLs must be
 * sufficient, and denying any one of them must cause an authorization failure.
 */
@Tag("all-releases")
class CompanionsAllReleasesTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        topics: {orders: {}, totals: {}}
        users:
          ops: {superUser: true}
      """;

  private static final long TIMEOUT_SECONDS = 180;

  @TempDir
  private Path directory;

  /** An ACL from the provisioner's state file. */
  private record Acl(String operation, String resource, String pattern) {
    /**
     * Returns the kafka.yaml entry for the test user with the given number. The entry has the given
     * fields, plus a deny rule for the operation that this ACL allows.
     */
    String userYamlWithDenyRule(String spec, int number) {
      String name = pattern.replace("app0", "app" + number);
      return userYaml(
          number,
          spec
              + ", acls: [{type: deny, operations: [%s], resource: %s, name: \"%s\"}]"
                  .formatted(operation, resource, name.endsWith("*") ? name : name + "*"));
    }
  }

  /** An application that connects as a given Kafka user. */
  private interface ClientApplication {
    Process start(GeneratedCluster cluster, String user) throws Exception;

    /** Gives the application some input and returns whether it has produced output. */
    boolean feedInputAndCheckOutput(GeneratedCluster cluster, String user) throws Exception;
  }

  @Test
  void streamsNeedsExactlyTheGeneratedAcls() throws Exception {
    List<Path> jars = new ArrayList<>(Classpath.of("companions").jars());
    String path = jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    String source = applyReplacements(
        DocumentationExamples.readEcosystemExamples().get("Totals.java"),
        "Path.of(\"/etc/kafka-client/client.properties\")",
        "Path.of(args[1])",
        "APPLICATION_ID_CONFIG, \"totals\")",
        "APPLICATION_ID_CONFIG, args[0])",
        "\"/var/lib/totals/state\")",
        "args[2]);\n    config.put(\"repartition.purge.interval.ms\", 1000)",
        "InetSocketAddress(8080)",
        "InetSocketAddress(0)");
    Path file = Files.writeString(directory.resolve("Totals.java"), source);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-cp", path, "-d", directory.toString(), file.toString()));
    jars.add(directory);
    assertNeedsExactlyGeneratedAcls(
        "streams: %s, reads: [orders], writes: [totals]",
        new ClientApplication() {
          @Override
          public Process start(GeneratedCluster cluster, String user) throws Exception {
            String client = cluster.clientConfigFromSecret("kafka-user-" + user).toString();
            String state = directory.resolve(user).toString();
            return cluster.launchProgram(
                jars, "Totals", List.of(user, client, state), logFileOf(user));
          }

          @Override
          public boolean feedInputAndCheckOutput(GeneratedCluster cluster, String user)
              throws Exception {
            LoopbackClient ops =
                cluster.connectWithConfig(cluster.clientConfigFromSecret("kafka-user-ops"));
            ops.setTimeoutSeconds(1);
            ops.produce("orders", 1);
            return ops.consume("totals", "ops", 1) == 1;
          }
        });
  }

  @Test
  void connectNeedsExactlyTheGeneratedAcls() throws Exception {
    List<Path> jars = new ArrayList<>(Classpath.of("companions").jars());
    Path plugin = jars.stream()
        .filter(jar -> jar.endsWith("connect-file-4.3.1.jar"))
        .findFirst()
        .orElseThrow();
    jars.remove(plugin);
    Manifest config = Manifest.readAll(SampleBundles.ecosystemToolsBundle()).stream()
        .filter(manifest -> manifest.hasKind("ConfigMap"))
        .filter(manifest -> manifest.root().textAt("metadata", "name").equals("connect"))
        .findFirst()
        .orElseThrow();
    assertNeedsExactlyGeneratedAcls(
        "connect: %s, reads: [totals], writes: [totals]",
        new ClientApplication() {
          @Override
          public Process start(GeneratedCluster cluster, String user) throws Exception {
            Path own = Files.createDirectories(directory.resolve(user));
            String worker = applyReplacements(
                config.root().textAt("data", "connect.properties"),
                "=connect",
                "=" + user,
                "/opt/kafka/libs",
                plugin.getParent().toString());
            Files.writeString(
                own.resolve("connect.properties"),
                worker + "listeners=http://" + brokerAddress(cluster) + ":8083\n");
            String script = applyReplacements(
                config.root().textAt("data", "start.sh"),
                "/etc/connect/connect.properties",
                own.resolve("connect.properties").toString(),
                "/etc/kafka-client",
                cluster.clientConfigFromSecret("kafka-user-" + user).getParent().toString(),
                "/tmp/connect.properties",
                own.resolve("worker.properties").toString(),
                "exec /opt/kafka/bin/connect-distributed.sh",
                "exec test -s");
            ProcessBuilder bash = new ProcessBuilder("bash", "-ec", script).inheritIO();
            bash.environment().put("POD_IP", brokerAddress(cluster));
            assertEquals(0, bash.start().waitFor());
            Files.writeString(own.resolve("source.txt"), "a line of " + user + "\n");
            return cluster.launchProgram(
                jars,
                "org.apache.kafka.connect.cli.ConnectDistributed",
                List.of(own.resolve("worker.properties").toString()),
                logFileOf(user));
          }

          @Override
          public boolean feedInputAndCheckOutput(GeneratedCluster cluster, String user)
              throws Exception {
            Path own = directory.resolve(user);
            Path sink = own.resolve("sink.txt");
            tryCreateConnector(cluster, "source-" + user, """
            {"connector.class": "FileStreamSource", "topic": "totals", "file": "%s"}""".formatted(own.resolve("source.txt")));
            tryCreateConnector(cluster, "sink-" + user, """
            {"connector.class": "FileStreamSink", "topics": "totals", "file": "%s"}""".formatted(sink));
            return Files.exists(sink) && Files.readString(sink).contains("a line of " + user);
          }
        });
  }

  /** Tries to create a connector. Failures are ignored, because the worker may not be ready yet. */
  private static void tryCreateConnector(GeneratedCluster cluster, String name, String config)
      throws Exception {
    URI uri = URI.create("http://" + brokerAddress(cluster) + ":8083/connectors");
    HttpRequest request = HttpRequest.newBuilder(uri)
        .timeout(Duration.ofSeconds(2))
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(
            "{\"name\": \"" + name + "\", \"config\": " + config + "}"))
        .build();
    try {
      HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());
    } catch (ConnectException | HttpTimeoutException e) {
      // The Connect worker is not ready yet; the caller retries the request.
    }
  }

  private static String brokerAddress(GeneratedCluster cluster) {
    return cluster.node("kafka-0").address();
  }

  private Path logFileOf(String user) {
    return directory.resolve(user + ".log");
  }

  private void assertNeedsExactlyGeneratedAcls(String fields, ClientApplication program)
      throws Exception {
    try (GeneratedCluster cluster =
        GeneratedCluster.of(SampleBundles.RELEASE, KAFKA_YAML + userYaml(0, fields))) {
      List<Acl> acls = readGeneratedAcls(cluster);
      assertTrue(acls.size() > 5, acls::toString);
      StringBuilder users = new StringBuilder(userYaml(0, fields));
      for (int i = 0; i < acls.size(); i++) {
        users.append(acls.get(i).userYamlWithDenyRule(fields, i + 1));
      }
      cluster.switchKafkaYaml(KAFKA_YAML + users);
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      runUntilWorkingOrDenied(cluster, program, "app0", "");
      for (int i = 0; i < acls.size(); i++) {
        runUntilWorkingOrDenied(
            cluster, program, "app" + (i + 1), acls.get(i).operation().toUpperCase(Locale.ROOT));
      }
      // Check the first application for denials again, because it may have sent more requests after
      // producing its output.
      assertEquals(Set.of(), deniedOperations(cluster, "app0"));
    }
  }

  /**
   * Runs an application until it produces output. If an operation is given, runs the application
   * until the broker denies that operation instead.
   */
  private void runUntilWorkingOrDenied(
      GeneratedCluster cluster, ClientApplication program, String user, String operation)
      throws Exception {
    Process process = program.start(cluster, user);
    try {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
      boolean isDone = false;
      while (!isDone) {
        assertTrue(
            System.nanoTime() < end,
            () -> user + " " + operation + "\n" + readLogTail(logFileOf(user)));
        boolean works = program.feedInputAndCheckOutput(cluster, user);
        isDone = operation.isEmpty() ? works : deniedOperations(cluster, user).contains(operation);
        Thread.sleep(200);
      }
      assertEquals(
          operation.isEmpty() ? Set.of() : Set.of(operation), deniedOperations(cluster, user));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  /**
   * Returns the operations that the broker has denied to a user. DESCRIBE_CONFIGS is ignored,
   * because Connect attempts it but does not need it.
   */
  private static Set<String> deniedOperations(GeneratedCluster cluster, String user)
      throws IOException {
    Matcher denial = Pattern.compile("User:" + user + " is Denied operation = (\\w+)")
        .matcher(cluster.node("kafka-0").log());
    Set<String> operations = new TreeSet<>();
    while (denial.find()) {
      operations.add(denial.group(1));
    }
    operations.remove("DESCRIBE_CONFIGS");
    return operations;
  }

  private static List<Acl> readGeneratedAcls(GeneratedCluster cluster) {
    return cluster.objectsOfKind("ConfigMap").stream()
        .flatMap(map -> map.textAt("data", "cluster.state").lines())
        .filter(line -> line.startsWith("allow app0 "))
        .map(line -> line.split(" "))
        .map(words -> new Acl(words[2], words[3], words[4]))
        .toList();
  }

  private static String userYaml(int number, String fields) {
    return "    app%s: {%s}\n".formatted(number, fields.replace("%s", "app" + number));
  }

  private static String applyReplacements(String text, String... edits) {
    String edited = text;
    for (int i = 0; i < edits.length; i += 2) {
      assertTrue(edited.contains(edits[i]), edits[i]);
      edited = edited.replace(edits[i], edits[i + 1]);
    }
    return edited;
  }

  private static String readLogTail(Path file) {
    try {
      String text = Files.readString(file);
      return text.substring(Math.max(0, text.length() - 4_000));
    } catch (IOException e) {
      return e.toString();
    }
  }
}
