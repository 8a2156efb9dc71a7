package io.github.kafkak3s.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Runs the real {@code kubectl kustomize}. */
public final class Kustomize {
  /** The exit code, stdout and stderr of a run. */
  public record Output(int exitCode, String out, String err) {}

  private static final long TIMEOUT_SECONDS = 60;

  private Kustomize() {}

  /** Returns whether {@code kubectl} is on the {@code PATH}. */
  public static boolean isAvailable() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(java.io.File.pathSeparator))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "kubectl")));
  }

  public static Output build(Path directory) throws IOException, InterruptedException {
    Path work = Files.createTempDirectory("kustomize");
    Path out = work.resolve("out");
    Path err = work.resolve("err");
    try {
      Process process = new ProcessBuilder("kubectl", "kustomize", directory.toString())
          .redirectOutput(out.toFile())
          .redirectError(err.toFile())
          .start();
      process.getOutputStream().close();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException("kubectl kustomize did not end in time");
      }
      return new Output(
          process.exitValue(),
          Files.readString(out, StandardCharsets.UTF_8),
          // Some kubectl versions echo invalid UTF-8 from the input, which readString would reject.
          new String(Files.readAllBytes(err), StandardCharsets.UTF_8));
    } finally {
      Files.deleteIfExists(out);
      Files.deleteIfExists(err);
      Files.delete(work);
    }
  }

  /** Asserts that a bundle builds with no warnings and yields exactly the objects in its files. */
  public static void assertBuildOutputMatchesFiles(Path bundle)
      throws IOException, InterruptedException {
    Output output = build(bundle);
    assertEquals("", output.err());
    assertEquals(0, output.exitCode());
    List<String> texts = new ArrayList<>();
    for (Manifest manifest : Manifest.readAll(bundle)) {
      texts.add(manifest.text());
    }
    assertEquals(parseObjects(texts), parseObjects(List.of(output.out())));
  }

  /** Parses YAML documents into a map keyed by kind and name, preserving scalar types. */
  private static Map<String, Object> parseObjects(List<String> texts) {
    Map<String, Object> objects = new TreeMap<>();
    for (String text : texts) {
      for (Object object : new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(text)) {
        Map<?, ?> map = (Map<?, ?>) object;
        String id = map.get("kind") + " " + ((Map<?, ?>) map.get("metadata")).get("name");
        if (objects.put(id, object) != null) {
          throw new IllegalArgumentException("twice: " + id);
        }
      }
    }
    return objects;
  }
}
