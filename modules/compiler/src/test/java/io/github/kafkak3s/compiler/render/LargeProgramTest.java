package io.github.kafkak3s.compiler.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.cluster.PreviousState;
import io.github.kafkak3s.compiler.legacy.OlderDefaults;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.compiler.version.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.ProgramVersion;
import io.github.kafkak3s.compiler.version.ReleasedProgram;
import io.github.kafkak3s.compiler.version.VolumeVersion;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds, renders and loads a program that is twice as large as the largest real program. */
@Tag("slow")
class LargeProgramTest {
  private static final String PACKAGE = "io.github.kafkak3s.provision";
  private static final int BYTES_PER_CLASS = 20_000;

  @TempDir
  private Path directory;

  @Test
  void shipsInSmallConfigMapsAndStartsOnlyWithAllJarsOfOneBuild() throws Exception {
    int classes = 2 * largestProgramBytes() / BYTES_PER_CLASS + 1;
    List<ConfigMap> first = render(build(1, classes));
    List<ConfigMap> second = render(build(2, classes));

    for (ConfigMap map : second) {
      assertTrue(YamlWriter.write(ObjectTree.of(map)).length() < 200_000);
    }
    assertTrue(second.size() >= 4);
    try (URLClassLoader loader = mount(second)) {
      assertEquals(2, loader.loadClass(PACKAGE + ".Main").getField("BUILD").get(null));
      for (int number = 0; number < classes; number++) {
        assertEquals(loader, loader.loadClass(PACKAGE + ".data.Part" + number).getClassLoader());
      }
    }
    for (int outdated = 0; outdated < second.size(); outdated++) {
      List<ConfigMap> mixture = new ArrayList<>(second);
      mixture.set(outdated, first.get(outdated));
      try (URLClassLoader loader = mount(mixture)) {
        assertThrows(ClassNotFoundException.class, () -> loader.loadClass(PACKAGE + ".Main"));
      }
    }
  }

  private static int largestProgramBytes() {
    return Stream.of(BundledProgram.values())
        .mapToInt(program -> program.jars().stream()
            .mapToInt(jar -> jar.base64().length() * 3 / 4)
            .sum())
        .max()
        .orElseThrow();
  }

  /** Runs the build's packaging step on classes with incompressible constants. */
  private List<BundledProgram.Jar> build(int seed, int classes) throws Exception {
    Map<String, String> sources = new TreeMap<>();
    sources.put(
        "Main.java",
        "package %s; public class Main { public static int BUILD = %s; public static void main(String[] a) {} }"
            .formatted(PACKAGE, seed));
    Random random = new Random(seed);
    for (int number = 0; number < classes; number++) {
      byte[] bytes = new byte[BYTES_PER_CLASS];
      random.nextBytes(bytes);
      sources.put(
          "Part" + number + ".java",
          "package %s.data; class Part%s { String text = \"%s\"; }"
              .formatted(PACKAGE, number, Base64.getEncoder().encodeToString(bytes)));
    }
    CaseFiles.replaceContents(directory.resolve("sources"), sources);
    Process builder = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            Classpath.of("jar-builder").jars().stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator)),
            CaseFiles.repositoryRoot()
                .resolve("modules/runtime/src/packaging/RuntimeJars.java")
                .toString(),
            "sources",
            "classes",
            "jars")
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .start();
    String output = new String(builder.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, builder.waitFor(), output);
    List<BundledProgram.Jar> jars = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory.resolve("jars/" + PACKAGE.replace('.', '/')))) {
      for (Path file : files.sorted().toList()) {
        jars.add(BundledProgram.Jar.of(file.getFileName().toString(), Files.readAllBytes(file)));
      }
    }
    // The name provision.jar sorts last.
    Collections.rotate(jars, 1);
    return jars;
  }

  /** Returns the ConfigMaps of a cluster whose provisioner consists of the given jars. */
  private static List<ConfigMap> render(List<BundledProgram.Jar> jars) throws IOException {
    String text = Files.readString(CaseFiles.groupDirectory("bundles/topics/kafka.yaml"));
    KafkaFile file =
        KafkaFileReader.read("kafka.yaml", text, new Findings()).orElseThrow().get(0);
    OutputVersions versions = new OutputVersions(
        Level.LIVE_READINESS,
        Level.LIVE_READINESS,
        ProgramVersion.MEMORY,
        AdmissionPolicyVersion.THIRD,
        VolumeVersion.SECOND,
        Map.of(BundledProgram.PROVISION, new ReleasedProgram(ProgramVersion.MEMORY, jars)),
        true,
        true);
    Cluster cluster = new ClusterResolver(
            file, new OptionCatalogues(), new Findings(), new ArrayList<>())
        .resolve(new OlderDefaults(versions), PreviousState.NONE, List.of())
        .orElseThrow();
    List<ConfigMap> maps =
        new ArrayList<>(JarConfigMapRenderer.renderAdditional(cluster, BundledProgram.PROVISION));
    maps.add(0, JarConfigMapRenderer.render(cluster, BundledProgram.PROVISION));
    String volume = JarConfigMapRenderer.renderVolume(cluster, BundledProgram.PROVISION)
        .getAdditionalProperties()
        .toString();
    maps.forEach(map -> assertTrue(volume.contains(map.getMetadata().getName() + "}"), volume));
    return maps;
  }

  private URLClassLoader mount(List<ConfigMap> maps) throws IOException {
    Path volume = Files.createTempDirectory(directory, "volume");
    for (ConfigMap map : maps) {
      for (Map.Entry<String, String> file : map.getBinaryData().entrySet()) {
        Files.write(volume.resolve(file.getKey()), Base64.getDecoder().decode(file.getValue()));
      }
    }
    return new URLClassLoader(new URL[] {volume.resolve("provision.jar").toUri().toURL()}, null);
  }
}
