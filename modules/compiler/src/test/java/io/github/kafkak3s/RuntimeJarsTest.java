package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.version.BundledProgram;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests the jars that the build makes from the modules runtime and agent. */
class RuntimeJarsTest {
  private static final int JAVA_11_CLASS_VERSION = 55;
  private static final Pattern RUNTIME_CLASS = Pattern.compile("io/github/kafkak3s(/[\\w$-]+)+");

  @ParameterizedTest
  @EnumSource
  void containsEveryRuntimeClassThatItUsesCompiledForJava11(BundledProgram program)
      throws IOException {
    Set<String> contained = new TreeSet<>();
    Set<String> used = new TreeSet<>();
    for (BundledProgram.Jar jar : program.jars()) {
      readClasses(jar, contained, used);
    }
    assertNotEquals(Set.of(), contained);
    assertEquals(used, contained);
  }

  @Test
  void embeddedNodeJarIsCompleteAndStartsReadinessAgent() throws IOException {
    Set<String> contained = new TreeSet<>();
    Set<String> used = new TreeSet<>();
    readClasses(BundledProgram.embeddedNodeJar(), contained, used);

    assertEquals(used, contained);
    for (String entryPoint : List.of("EmptyDisk", "MountedCertificate", "ReadinessAgent")) {
      assertTrue(contained.contains("io/github/kafkak3s/node/" + entryPoint + ".class"));
    }
    try (JarInputStream jar = open(BundledProgram.embeddedNodeJar())) {
      assertEquals(
          "io.github.kafkak3s.node.ReadinessAgent",
          jar.getManifest().getMainAttributes().getValue("Premain-Class"));
    }
  }

  private static void readClasses(BundledProgram.Jar part, Set<String> contained, Set<String> used)
      throws IOException {
    try (JarInputStream jar = open(part)) {
      for (JarEntry entry = jar.getNextJarEntry(); entry != null; entry = jar.getNextJarEntry()) {
        String name = entry.getName();
        byte[] content = jar.readAllBytes();
        assertEquals(JAVA_11_CLASS_VERSION, ByteBuffer.wrap(content).getShort(6), name);
        contained.add(name);
        RUNTIME_CLASS
            .matcher(new String(content, StandardCharsets.ISO_8859_1))
            .results()
            .forEach(reference -> used.add(reference.group() + ".class"));
      }
    }
  }

  /** The {@code status} goal copies a single file into a pod. */
  @Test
  void inspectProgramHasOneJar() throws IOException {
    try (JarInputStream jar =
        new JarInputStream(Files.newInputStream(CaseFiles.runtimeJar("inspect")))) {
      assertFalse(jar.getManifest().getMainAttributes().containsKey(Attributes.Name.CLASS_PATH));
    }
  }

  @Test
  void nodeJarDeclaresAgent() throws IOException {
    try (JarInputStream jar = open(BundledProgram.NODE.jar())) {
      assertEquals(
          "io.github.kafkak3s.node.NodeAgent",
          jar.getManifest().getMainAttributes().getValue("Premain-Class"));
    }
  }

  /**
   * Compiles the sources of {@code node.jar} against each Kafka release, because they use Kafka
   * internals, which can move between releases. The server classes of Kafka 4 need Java 17.
   */
  @Tag("slow")
  @ParameterizedTest
  @FieldSource("io.github.kafkak3s.compiler.SampleBundles#RELEASES")
  void nodePackageCompilesAgainstEachKafkaRelease(String release, @TempDir Path output)
      throws IOException {
    String classPath = Classpath.of("kafka-" + release).jars().stream()
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
    List<String> arguments = new ArrayList<>(
        List.of("--release", "17", "-proc:none", "-cp", classPath, "-d", output.toString()));
    Path modules = CaseFiles.repositoryRoot().resolve("modules");
    arguments.addAll(
        List.of("-sourcepath", modules.resolve("runtime/src/main/java").toString()));
    try (Stream<Path> sources = Files.walk(modules.resolve("agent/src/main/java"))) {
      sources.filter(Files::isRegularFile).forEach(source -> arguments.add(source.toString()));
    }
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)));
  }

  private static JarInputStream open(BundledProgram.Jar jar) throws IOException {
    return new JarInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(jar.base64())));
  }
}
