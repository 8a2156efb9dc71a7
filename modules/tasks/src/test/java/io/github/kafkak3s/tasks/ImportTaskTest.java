package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.tasks.init.ImportTask;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the import treats volumes, images, settings and file formats. */
class ImportTaskTest {
  /**
   * A volume must not be reused if another mount hides it or the metadata log is stored elsewhere.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mountPath: /var/lib/kafka}        | mountPath: /var/lib/kafka}      | KK6010",
        "docker.io/apache/kafka:4.3.1      | registry.lan/cp-kafka:8.3.0     | KK6010",
        "mountPath: /var/lib/kafka}        | mountPath: /}                   | KK6010",
        "log.dirs=/var/lib/kafka/data      | log.dirs=/srv/kafka             | KK6008",
        "log.dirs=/var/lib/kafka/data      | log.dirs=/var/lib/kafka/records | ''",
        "mountPath: /var/lib/kafka}        | mountPath: /var/lib/kafka/data} | ''",
        "log.dirs=/var/lib/kafka/data      | log.dirs=/var/lib/kafka/logs\\n"
            + "    metadata.log.dir=/tmp/m | a separate directory"
      })
  void reusesVolumesOnlyIfTheyHoldTheData(
      String original, String replacement, String reason, @TempDir Path directory)
      throws IOException, TaskFailureException {
    String manifests = Files.readString(
        CaseFiles.groupDirectory("import").resolve("chart-above-image-volume/rendered.yaml"));
    assertTrue(manifests.contains(original));
    String text = importAsSingleLine(
        manifests.replace(original, replacement.replace("\\n", "\n")), directory);
    boolean isReused = reason.isEmpty();
    assertEquals(isReused, text.contains("This file reuses the disks"), text);
    assertEquals(isReused, text.contains("logDir:"), text);
    assertEquals(isReused, text.contains("bootstrap: false"), text);
    assertEquals(!isReused, text.contains("copy the topics before you stop the old cluster"), text);
    assertTrue(text.contains(reason), text);
  }

  @ParameterizedTest
  @CsvSource({
    "bitnamilegacy/kafka:3.9.0, /bitnami, kafka/data",
    "soldevelo/kafka:3.9.0, /bitnami/kafka, data",
    "registry.lan/platform/queue:3.9.0, /bitnami, kafka/data",
    "ghcr.io/acme/kafka:3.9.0-patched, /bitnami/kafka/data, ."
  })
  void reusesBitnamiVolumesRegardlessOfImageName(
      String image, String mount, String logDir, @TempDir Path directory)
      throws IOException, TaskFailureException {
    String text = importAsSingleLine(
        Files.readString(CaseFiles.groupDirectory("lint/bases").resolve("bitnami.yaml"))
            .replace("bitnamilegacy/kafka:3.9.0", image)
            .replace("mountPath: /bitnami/kafka", "mountPath: " + mount),
        directory);
    for (String part : List.of("logDir: " + logDir, "runAsUser: 1001", "q3mBf0RzTkSVh7nXw2LdYA")) {
      assertTrue(text.replace("\"", "").contains(part), text);
    }
    assertEquals(image.startsWith("bitnami"), text.contains("no more updates"), text);
  }

  @Test
  void importsBothVariablePrefixesForCustomImage(@TempDir Path directory) throws Exception {
    String text = importAsSingleLine(
        Files.readString(CaseFiles.groupDirectory("lint/bases").resolve("one-node.yaml"))
            .replace("apache/kafka", "registry.lan/kafka")
            .replace("env:\n", """
                env:
                        - {name: KAFKA_CFG_NUM_PARTITIONS, value: "6"}
                        - {name: KAFKA_NUM_IO_THREADS, value: "4"}
                        - {name: KAFKA_ENABLE_KRAFT, value: "yes"}
                """),
        directory);
    assertTrue(text.contains("num.partitions: 6") && text.contains("num.io.threads: 4"), text);
    assertFalse(text.contains("enable.kraft"), text);
  }

  @Test
  void listsOmittedUsersWhenClusterHasNoAuthentication(@TempDir Path directory) throws Exception {
    String text = importAsSingleLine(
        Files.readString(
                CaseFiles.groupDirectory("import").resolve("strimzi-plaintext/cluster.yaml"))
            .replace("    authorization: {type: simple}\n", ""),
        directory);
    assertTrue(text.contains("no listener had authentication: ledger, mailer."), text);
    assertFalse(text.contains("authentication: scram"), text);
  }

  @ParameterizedTest
  @CsvSource({"33, 33", "200, 200", "9092, 997"})
  @Tag("slow")
  void largeReplicaCountDoesNotAffectOtherFields(
      int sourceReplicas, int importedReplicas, @TempDir Path directory)
      throws IOException, TaskFailureException {
    String pools = Files.readString(
            CaseFiles.groupDirectory("import").resolve("strimzi-pools/kafka.yaml"))
        .replaceFirst("(?s)(replicas: 3.*?replicas: )3", "$1PODS");
    assertEquals(
        importAsSingleLine(pools.replace("PODS", "7"), directory)
            .replace("need 7 ", "need " + importedReplicas + " ")
            .replace("replicas: 7", "replicas: " + importedReplicas),
        importAsSingleLine(pools.replace("PODS", String.valueOf(sourceReplicas)), directory)
            .replace("The number of brokers was 9092 and is now 997. ", ""));
  }

  /** Returns the imported kafka.yaml as a single line, without comment markers. */
  private static String importAsSingleLine(String manifests, Path directory) throws IOException {
    Files.writeString(directory.resolve("old.yaml"), manifests);
    ImportTask task = new ImportTask(
        new SilentLog(), new ProjectPaths(directory, directory), directory.resolve("k"));
    return task.importCluster(task.readClusters(directory).clusters().get(0), directory)
        .kafkaYaml()
        .replaceAll("\\s+(# )?", " ");
  }

  private static String importStyle(String style, String name) throws TaskFailureException {
    Path directory = CaseFiles.groupDirectory("lint/foreign").resolve(style);
    ProjectPaths paths = new ProjectPaths(directory, directory);
    return new ImportTask(new SilentLog(), paths, directory.resolve("kafka.yaml"))
        .generateKafkaYaml(directory, name);
  }

  @Test
  void selectsOneOfSeveralClustersByName() throws TaskFailureException {
    TaskFailureException open =
        assertThrows(TaskFailureException.class, () -> importStyle("several-clusters", null));
    assertEquals("""
        The manifests have several clusters, but a kafka.yaml describes only one. Choose one of these with -Dkafka-k3s.name:
          dev/kafka  dev.yaml:1:1
          prod/kafka  prod.yaml:1:1
          stage/kafka  stage.yaml:1:1""", open.getMessage());
    assertTrue(importStyle("several-clusters", "prod/kafka").contains("namespace: prod"));
    TaskFailureException same =
        assertThrows(TaskFailureException.class, () -> importStyle("several-clusters", "kafka"));
    assertEquals(open.getMessage(), same.getMessage());
  }

  /**
   * When several clusters have the same name, the error suggests a path for each cluster. This test
   * imports from a suggested path, both for Kustomize overlays of one base and for files in one
   * directory.
   */
  @Test
  void selectsClustersWithSameNameByPath(@TempDir Path directory) throws Exception {
    String cluster = Files.readString(
        CaseFiles.groupDirectory("import").resolve("strimzi-certificates/kafka.yaml"));
    Path overlays = directory.resolve("overlays");
    Files.createDirectories(overlays.resolve("base"));
    Files.writeString(overlays.resolve("base/kafka.yaml"), cluster);
    Files.writeString(overlays.resolve("base/kustomization.yaml"), "resources: [kafka.yaml]\n");
    Path files = Files.createDirectories(directory.resolve("files"));
    for (String size : List.of("1", "3")) {
      Path overlay = Files.createDirectories(overlays.resolve("of-" + size));
      Files.writeString(overlay.resolve("kustomization.yaml"), """
          resources: [../base]
          patches:
            - target: {kind: KafkaNodePool}
              patch: '[{"op": "replace", "path": "/spec/replicas", "value": %s}]'
          """.formatted(size));
      Files.writeString(
          files.resolve("of-" + size + ".yaml"),
          cluster.replace("replicas: 3", "replicas: " + size));
    }
    ProjectPaths paths = new ProjectPaths(directory, directory);
    ImportTask task = new ImportTask(new SilentLog(), paths, directory.resolve("kafka.yaml"));
    for (Path several : List.of(overlays, files)) {
      for (String name : Arrays.asList(null, "bus", "bus/bus")) {
        String fault = assertThrows(
                TaskFailureException.class, () -> task.generateKafkaYaml(several, name))
            .getMessage();
        String suffix = several == files ? ".yaml" : "";
        String path = several.getFileName() + "/of-";
        assertEquals(
            "The manifests have several clusters, but a kafka.yaml describes only one."
                + " Choose one of these with -Dkafka-k3s.name:\n  "
                + path + "1" + suffix + "  bus/bus\n  " + path + "3" + suffix + "  bus/bus",
            fault);
        String chosen = task.generateKafkaYaml(several, path + "1" + suffix);
        assertTrue(chosen.contains("replicas: 1"), chosen);
      }
    }
  }

  @Test
  void rejectsUnknownClusterName() {
    TaskFailureException fault =
        assertThrows(TaskFailureException.class, () -> importStyle("list", "kafka2"));
    assertEquals(
        "kafka-k3s.name: \"kafka2\" is not the name of a cluster in the manifests."
            + " Choose one of these:\n  iot/kafka  export.json:16:5",
        fault.getMessage());
  }

  /**
   * Covers the output of {@code kubectl get all -o yaml} when it is saved in the encodings that
   * Windows uses.
   */
  @Test
  void readsKubectlExportsInWindowsEncodings(@TempDir Path directory) throws Exception {
    String source = Files.readString(CaseFiles.groupDirectory("import").resolve("export/all.yaml"));
    Path file = directory.resolve("all.yaml");
    ProjectPaths paths = new ProjectPaths(directory, directory);
    ImportTask task = new ImportTask(new SilentLog(), paths, directory.resolve("kafka.yaml"));
    Files.writeString(file, source);
    String expected = task.generateKafkaYaml(file, null);
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.writeString(file, "\ufeff" + source.replace("\n", "\r\n"), charset);
      assertEquals(expected, task.generateKafkaYaml(file, null));
    }
    Files.writeString(file, source.replace("  ", "\t"));
    TaskFailureException fault =
        assertThrows(TaskFailureException.class, () -> task.generateKafkaYaml(file, null));
    assertTrue(
        fault
            .getMessage()
            .contains("all.yaml:4:1: error KK1008 not-a-manifest: YAML does not allow a tab"),
        fault.getMessage());
  }

  /**
   * Every field of a Strimzi resource must be imported, or a comment must name the field or its
   * parent.
   */
  @Test
  void everyStrimziFieldIsImportedOrListed(@TempDir Path directory) throws IOException {
    Pattern map = Pattern.compile("(\\w*)(: |- )\\{(?=.)");
    for (String name : List.of("strimzi-pools", "strimzi-permissions")) {
      StringBuilder source = new StringBuilder();
      Map<String, String> parents = new LinkedHashMap<>();
      boolean isSpec = false;
      // The operator sections of a Strimzi resource have no equivalent in kafka.yaml, so the test
      // inserts no unknown marker fields into those sections.
      for (String line : Files.readString(
              CaseFiles.groupDirectory("import").resolve(name).resolve("kafka.yaml"))
          .replace("Operator: {}", "Operator:")
          .lines()
          .toList()) {
        isSpec = line.startsWith("spec:") || isSpec && line.startsWith(" ");
        Matcher matcher = map.matcher(line);
        while (isSpec && matcher.find()) {
          String marker = "unknown" + parents.size() + "field";
          parents.put(marker, matcher.group(1));
          matcher = map.matcher(
              line = new StringBuilder(line)
                  .insert(matcher.end(), marker + ": 1, ")
                  .toString());
          matcher.region(line.indexOf(marker), line.length());
        }
        source.append(line).append('\n');
      }
      assertTrue(parents.size() > 5, name);
      Path style = Files.createDirectories(directory.resolve(name));
      Files.writeString(style.resolve("kafka.yaml"), source);
      ImportTask task = new ImportTask(
          new SilentLog(), new ProjectPaths(directory, directory), directory.resolve("a"));
      String text = task.importCluster(task.readClusters(style).clusters().get(0), style)
          .kafkaYaml()
          .replaceAll("\n *# ", " ");
      parents.forEach((marker, parent) -> assertTrue(
          text.contains(marker)
              || text.matches("(?s).*Fields that were not imported[^\n]*\\b" + parent + "[,.].*"),
          () -> parent + " " + marker + "\n" + text));
    }
  }
}
