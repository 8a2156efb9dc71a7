package io.github.kafkak3s.loopback;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.brokers.local.RunDirectory;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import io.github.kafkak3s.compiler.SampleBundles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs a main class in a JVM that has Kafka's server on its class path, to embed brokers. */
public final class BrokerJvm {
  private BrokerJvm() {}

  /**
   * Asserts that the main class exits with code 0. Its output goes to {@code results.txt}.
   *
   * @param directory the first argument of the main class; its subdirectory {@code clusters} is
   *     deleted afterwards
   */
  public static void run(Class<?> mainClass, Path directory, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx2g",
        "-Xms1g",
        "-XX:+UseSerialGC",
        "@jit.options",
        "-Duser.language=en",
        "-Dlog4j2.level=OFF",
        "-cp",
        classPath(),
        ParentWatch.class.getName(),
        mainClass.getName(),
        directory.toString()));
    command.addAll(arguments);
    Path results = directory.resolve("results.txt");
    Process runner = new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(results.toFile())
        .start();
    try {
      assertEquals(0, runner.waitFor(), Files.readString(results));
    } finally {
      runner.destroyForcibly().waitFor();
      RunDirectory.deleteRecursively(directory.resolve("clusters"));
    }
  }

  /** The classes of another plugin release come first, so its compiler and its jars are tested. */
  private static String classPath() throws IOException {
    List<String> entries = new ArrayList<>();
    Optional.ofNullable(System.getProperty("kafka-k3s.sequences.plugin")).ifPresent(entries::add);
    Classpath.of("kafka-" + SampleBundles.RELEASE)
        .jars()
        .forEach(jar -> entries.add(jar.toString()));
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !entry.contains("kafka-clients"))
        .forEach(entries::add);
    return String.join(File.pathSeparator, entries);
  }
}
