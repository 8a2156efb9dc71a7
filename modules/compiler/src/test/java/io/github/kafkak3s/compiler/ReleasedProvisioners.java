package io.github.kafkak3s.compiler;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.previous.ManifestPool;
import io.github.kafkak3s.compiler.previous.PreviousBundle;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.version.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.ProgramVersion;
import io.github.kafkak3s.compiler.version.ReleasedProgram;
import io.github.kafkak3s.compiler.version.VolumeVersion;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reconstructs the committed jars and provisioner of fixtures that store only checksums. */
final class ReleasedProvisioners {
  private static final Map<String, OutputVersions> VERSIONS_BY_FIXTURE = new TreeMap<>();

  private ReleasedProvisioners() {}

  /**
   * Returns the provisioner's files for each cluster of a kafka.yaml, by path below deploy/. From
   * defaults version 9, which has more programs, returns all files.
   */
  static Map<String, String> provisionerFiles(ReleasedBundle released) throws IOException {
    String kafkaYaml = Files.readString(released.directory().resolve("kafka.yaml"));
    boolean hasAllPrograms = released.level().compareTo(Level.LIVE_READINESS) >= 0;
    OutputVersions versions =
        hasAllPrograms ? versionsOfFullFixture(released) : earlyVersions(released.level());
    Map<String, String> files = new TreeMap<>();
    for (KafkaFile file :
        KafkaFileReader.read("kafka.yaml", kafkaYaml, new Findings()).orElseThrow()) {
      PreviousBundle none = PreviousBundle.read(file, CommittedBundles.NONE, Set.of());
      RenderedCluster.render(
              file,
              none,
              CompileOptions.NONE,
              asFirstGenerated(file, versions),
              new OptionCatalogues(),
              new ManifestPool())
          .files()
          .forEach((name, content) -> {
            if (hasAllPrograms || name.startsWith(file.name() + "-provision")) {
              files.put(file.directory() + "/" + name, content.text());
            }
          });
    }
    return files;
  }

  private static OutputVersions asFirstGenerated(KafkaFile file, OutputVersions versions) {
    Level initialLevel = file.spec().value(KafkaSpec.BOOTSTRAP) ? versions.level() : Level.INITIAL;
    return new OutputVersions(
        versions.level(),
        initialLevel,
        versions.provisioner(),
        versions.admissionPolicy(),
        VolumeVersion.SECOND,
        versions.releasedJars(),
        true,
        true);
  }

  /** Returns the name of the full fixture that has the same programs as a fixture. */
  private static String fullFixtureFor(ReleasedBundle released) {
    if (released.level() == Level.OVERLOAD_PROTECTION) {
      return "limits";
    }
    return released.name().startsWith("memory") ? "memory" : "upgrade";
  }

  private static OutputVersions versionsOfFullFixture(ReleasedBundle released) throws IOException {
    String name = fullFixtureFor(released);
    if (!VERSIONS_BY_FIXTURE.containsKey(name)) {
      VERSIONS_BY_FIXTURE.put(name, readVersions(name));
    }
    return VERSIONS_BY_FIXTURE.get(name);
  }

  private static OutputVersions readVersions(String name) throws IOException {
    KafkaFile file = KafkaFileReader.read(
            "kafka.yaml", readFixtureFile(name + "/kafka.yaml"), new Findings())
        .orElseThrow()
        .get(0);
    CommittedBundles committed = ReleasedProjects.readCommittedBundles(
        CaseFiles.groupDirectory("released").resolve(name));
    return PreviousBundle.read(file, committed, Set.of()).versions().orElseThrow();
  }

  private static OutputVersions earlyVersions(Level level) throws IOException {
    ProgramVersion version = Feature.NO_PROVISIONING_JOB.isIn(level)
        ? ProgramVersion.INIT_CONTAINER
        : ProgramVersion.JOB;
    BundledProgram.Jar jar =
        BundledProgram.Jar.of("provision.jar", Base64.getDecoder().decode(provisionJar(level)));
    return new OutputVersions(
        level,
        level,
        version,
        AdmissionPolicyVersion.THIRD,
        VolumeVersion.SECOND,
        Map.of(BundledProgram.PROVISION, new ReleasedProgram(version, List.of(jar))),
        true,
        true);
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
