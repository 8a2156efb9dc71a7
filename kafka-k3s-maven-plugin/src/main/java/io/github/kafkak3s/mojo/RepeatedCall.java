package io.github.kafkak3s.mojo;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugin.logging.Log;

/**
 * Says again what a goal has said of the same input, without reading it: kafka.yaml, all files
 * below the output directory, the parameters, the plugin and the day, since suppressions end with
 * one. It is kept below the build directory, and only where the goal has not failed.
 */
final class RepeatedCall {
  private static final String FILE = "said.";
  private static final int MAX_LENGTH = 8_000_000;

  private final CompileStep step;
  private final Path file;
  private final String key;
  private final Supplier<String> results;
  private final StringBuilder said = new StringBuilder();

  /**
   * What a call reads, of which only a checksum is kept: some files may be for their owner alone.
   * In a cold JVM a digest takes longer than the files; CRC-32 is native code.
   */
  private static final class Input {
    private final CRC32 crc = new CRC32();
    private long length;

    /** Adds a text, with an end. */
    void add(String text) {
      add(text.getBytes(StandardCharsets.UTF_8));
      add(new byte[1]);
    }

    private void add(byte[] bytes) {
      crc.update(bytes);
      length += bytes.length;
    }

    /** Adds a file, or all that is in a directory; returns false where that is too much. */
    boolean addAll(File file) throws IOException {
      // A link may lead back to where it is, and is an answer of its own where files are written.
      if (length + file.length() > MAX_LENGTH || Files.isSymbolicLink(file.toPath())) {
        return false;
      }
      if (file.isFile()) {
        add(Files.readAllBytes(file.toPath()));
      }
      File[] entries = file.listFiles();
      if (entries != null) {
        Arrays.sort(entries);
        for (File entry : entries) {
          add(entry.getName() + (entry.isDirectory() ? "/" : ""));
          if (!addAll(entry)) {
            return false;
          }
        }
      }
      add("");
      return true;
    }

    String sum() {
      return length + " " + Long.toHexString(crc.getValue()) + "\n";
    }
  }

  private RepeatedCall(CompileStep step, Path file, String key, Supplier<String> results) {
    this.step = step;
    this.file = file;
    this.key = key;
    this.results = results;
  }

  /**
   * Asks about a call.
   *
   * @param parameters what else the goal reads
   * @param results returns a text that changes with the files that the goal writes
   * @return empty where more is read than can be compared
   */
  static Optional<RepeatedCall> of(
      CompileStep step, List<Object> parameters, Supplier<String> results) {
    BuildModule module = step.module();
    String goal = module.execution().getGoal();
    Input input = new Input();
    for (Object each : List.of(
        build(module.plugin()),
        LocalDate.now(ZoneOffset.UTC),
        parameters,
        step.fileName(),
        step.outputName(),
        String.valueOf(step.environment()),
        module.isCommandLineInvocation(),
        module.rerunCommand(goal, "details"),
        module.paths().prefix(),
        module.paths().checkoutPrefix())) {
      input.add(each.toString());
    }
    Path kept = module.executionDirectory().resolve(FILE + goal);
    try {
      String text = Files.readString(step.file(), StandardCharsets.ISO_8859_1);
      input.add(text);
      // What is kept would be part of what is compared.
      boolean isAll = !text.contains("extraManifests")
          && !kept.startsWith(step.outputDirectory())
          && input.addAll(step.outputDirectory().toFile());
      return isAll
          ? Optional.of(new RepeatedCall(step, kept, input.sum(), results))
          : Optional.empty();
    } catch (IOException e) {
      // The goal itself says so.
      return Optional.empty();
    }
  }

  /** Two builds of one snapshot differ by when they were made. */
  private static String build(PluginDescriptor plugin) {
    Artifact artifact = plugin.getPluginArtifact();
    File jar = artifact == null ? null : artifact.getFile();
    return plugin.getId() + (jar == null ? "" : " " + jar.lastModified());
  }

  /** Returns the step with a log that is remembered. */
  CompileStep recording() {
    Log log = step.log();
    Log recording = (Log) Proxy.newProxyInstance(
        Log.class.getClassLoader(), new Class<?>[] {Log.class}, (proxy, method, arguments) -> {
          if (arguments != null) {
            said.append(method.getName()).append(' ').append(arguments[0]).append('\0');
          }
          return method.invoke(log, arguments);
        });
    return step.with(recording);
  }

  /** Prints what was said; returns whether anything was remembered. */
  boolean print() {
    try {
      String kept = Files.readString(file, StandardCharsets.UTF_8);
      String start = key + results.get();
      if (!kept.startsWith(start)) {
        return false;
      }
      for (String line : kept.substring(start.length()).split("\0")) {
        String text = line.substring(line.indexOf(' ') + 1);
        switch (line.split(" ", 2)[0]) {
          case "error" -> step.log().error(text);
          case "warn" -> step.log().warn(text);
          case "info" -> step.log().info(text);
          default -> step.log().debug(text);
        }
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Remembers what was said; where it cannot be written, the next call does all again. */
  void remember() {
    try {
      Files.createDirectories(file.getParent());
      // A project may have no .gitignore of its own.
      Files.writeString(file.resolveSibling(".gitignore"), "*\n", StandardCharsets.UTF_8);
      Files.writeString(file, key + results.get() + said, StandardCharsets.UTF_8);
    } catch (IOException e) {
      // Nothing depends on it.
    }
  }
}
