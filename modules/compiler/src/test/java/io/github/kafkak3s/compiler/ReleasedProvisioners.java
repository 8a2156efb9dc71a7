package io.github.kafkak3s.compiler;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Defaults.Level;
import io.github.kafkak3s.compiler.cluster.ProgramVersion;
import io.github.kafkak3s.compiler.cluster.ReleasedProgram;
import io.github.kafkak3s.compiler.legacy.ReleasedJars;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reconstructs the committed jars and provisioner of fixtures that store only checksums. */
final class ReleasedProvisioners {
  private ReleasedProvisioners() {}

  /**
   * Returns the provisioner's files for each cluster of a kafka.yaml, by path below deploy/. From
   * defaults version 9, which has more programs, returns all files.
   */
  static Map<String, String> provisionerFiles(String kafkaYaml, Level level) throws IOException {
    boolean isNewest = level == Level.LIVE_READINESS;
    Defaults defaults = isNewest ? firstWatcherDefaults() : earlyDefaults(level);
    Map<String, String> files = new TreeMap<>();
    for (KafkaFile file :
        KafkaFileReader.read("kafka.yaml", kafkaYaml, new Findings()).orElseThrow()) {
      RenderedCluster.render(file, defaults, "", new OptionCatalogues())
          .texts()
          .forEach((name, text) -> {
            if (isNewest || name.startsWith(file.name() + "-provision")) {
              files.put(file.directory() + "/" + name, GeneratedFileMarkers.HEADER + "\n" + text);
            }
          });
    }
    return files;
  }

  private static Defaults earlyDefaults(Level level) throws IOException {
    Defaults defaults = new Defaults(level, level);
    ProgramVersion version =
        defaults.hasProvisionJob() ? ProgramVersion.JOB : ProgramVersion.INIT_CONTAINER;
    BundledProgram.Jar jar =
        BundledProgram.Jar.of("provision.jar", Base64.getDecoder().decode(provisionJar(level)));
    return defaults.withProvisionerAndJars(
        version, Map.of(BundledProgram.PROVISION, new ReleasedProgram(version, List.of(jar))));
  }

  private static Defaults firstWatcherDefaults() throws IOException {
    Map<String, String> files =
        CaseFiles.readFiles(CaseFiles.groupDirectory("released").resolve("upgrade/deploy"));
    return ReleasedJars.keepIn(
        new Defaults(Level.LIVE_READINESS, Level.LIVE_READINESS), files.values(), "");
  }

  /**
   * Returns the {@code binaryData} section of a ConfigMap, containing the {@code node.jar} that was
   * released with the given defaults version.
   */
  static String nodeJarBinaryData(Level level) throws IOException {
    return switch (level) {
      case READINESS_AGENT -> "binaryData:\n  node.jar: " + readBase64Jar("drill", "kafka") + "\n";
      case CERTIFICATE_RELOAD ->
        "binaryData:\n  node.jar: " + readBase64Jar("end-to-end", "kafka") + "\n";
      default -> "";
    };
  }

  private static String provisionJar(Level level) throws IOException {
    if (level.number() >= Level.READINESS_AGENT.number()) {
      return readBase64Jar("drill", "kafka-provision-program");
    }
    return readFixtureFile(level.number() <= 3 ? "provision-3.base64" : "provision-5.base64")
        .strip();
  }

  private static String readBase64Jar(String fixture, String owner) throws IOException {
    String configMap = readFixtureFile(fixture + "/deploy/kafka/" + owner + "-configmap.yaml");
    return configMap.substring(configMap.lastIndexOf(' ')).strip();
  }

  private static String readFixtureFile(String file) throws IOException {
    return Files.readString(CaseFiles.groupDirectory("released").resolve(file));
  }
}
