package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.compiler.cluster.Cluster;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs a flood of rejected writes with the generated config and the log4j of Kafka's releases. */
@Tag("slow")
class RejectedWriteLogTest {
  private static final String PROGRAM = """
      class Flood {
        public static void main(String[] arguments) {
          var log = org.slf4j.LoggerFactory.getLogger("kafka.server.KafkaApis");
          String start = "[KafkaApi-100] Unexpected error handling request RequestHeader(apiKey=";
          log.error(start + "DESCRIBE_ACLS, clientId=a)", new Exception("no authorizer"));
          for (int i = 0; i < 20; i++) {
            log.error(start + "PRODUCE, clientId=a\\nb) -- {acks=-1}", new Exception("full"));
            log.error(start + "FETCH, clientId=a)", new Exception("other"));
            log.info("unrelated");
          }
        }
      }
      """;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource({
    "3.9.2, text, true, 0",
    "3.9.2, text, false, 20",
    "4.0.2, text, true, 3",
    "4.0.2, json, true, 3",
    "4.4.0, text, true, 3",
    "4.4.0, json, true, 3",
    "4.4.0, text, false, 20"
  })
  void limitsOnlyErrorsOfSpaceGuard(String release, String format, boolean hasGuard, int entries)
      throws Exception {
    Cluster cluster = Clusters.minimalCluster(
        "spec: {version: %s, logging: {format: %s}, rejectWritesOnFullDisks: %s}"
            .formatted(release, format, hasGuard));
    List<String> lines = logFlood(LoggingFile.of(cluster, cluster.pools().get(0)), release);
    assertEquals(entries, count(lines, "apiKey=PRODUCE"), lines::toString);
    assertEquals(20, count(lines, "apiKey=FETCH"), lines::toString);
    assertEquals(20, count(lines, "unrelated"), lines::toString);
    int aclErrors = hasGuard ? 0 : 1;
    assertEquals(aclErrors, count(lines, "_ACLS"), lines::toString);
    assertEquals(entries + aclErrors + 20, count(lines, "ERROR"), lines::toString);
  }

  @Test
  void keepsAclErrorsOfClusterWithAcls() throws Exception {
    Cluster cluster =
        Clusters.minimalCluster("spec: {tls: {secret: tls}, authentication: scram-sha-512}");

    assertEquals(
        1, count(logFlood(LoggingFile.of(cluster, cluster.pools().get(0)), "4.3.1"), "_ACLS"));
  }

  private List<String> logFlood(LoggingFile config, String release) throws Exception {
    Files.writeString(directory.resolve(config.key()), config.text());
    Process java = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            config.jvmOption().replace(MountPaths.configFilePath(config.key()), config.key()),
            "-cp",
            Classpath.of("kafka-" + release).jars().stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator)),
            Files.writeString(directory.resolve("Flood.java"), PROGRAM).toString())
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .start();
    String output = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, java.waitFor(), output);
    return output.lines().toList();
  }

  private static long count(List<String> lines, String text) {
    return lines.stream().filter(line -> line.contains(text)).count();
  }
}
