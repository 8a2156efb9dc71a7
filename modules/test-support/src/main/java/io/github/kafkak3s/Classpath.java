package io.github.kafkak3s;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A classpath that Maven resolves from a POM in {@code tools/testing}.
 *
 * @param name the POM's directory name, such as {@code kafka-4.3.1}
 * @param jars the jars, in order
 */
public record Classpath(String name, List<Path> jars) {
  private static final Path POMS = CaseFiles.repositoryRoot().resolve("tools/testing");

  /**
   * Reads {@code target/class-paths/<name>.classpath} in the repository root. If the file is stale,
   * runs Maven to regenerate it, under a lock shared by all test JVMs.
   */
  public static synchronized Classpath of(String name) throws IOException {
    Path file = CaseFiles.repositoryRoot().resolve("target/class-paths/" + name + ".classpath");
    Path lock = Files.createDirectories(file.getParent()).resolve("lock");
    try (FileChannel channel = FileChannel.open(lock, CREATE, WRITE)) {
      channel.lock();
      if (!isUpToDate(file, name)) {
        resolveWithMaven(name, file.getParent());
      }
      return new Classpath(name, readJarPaths(file));
    }
  }

  /** Returns whether {@code tools/testing} has a POM with the given name. */
  public static boolean exists(String name) {
    return Files.isDirectory(POMS.resolve(name));
  }

  private static List<Path> readJarPaths(Path file) throws IOException {
    return Arrays.stream(Files.readString(file).trim().split(File.pathSeparator))
        .map(Path::of)
        .toList();
  }

  private static boolean isUpToDate(Path file, String name) throws IOException {
    return Files.isRegularFile(file)
        && Files.getLastModifiedTime(file)
                .compareTo(Files.getLastModifiedTime(POMS.resolve(name).resolve("pom.xml")))
            > 0
        && readJarPaths(file).stream().allMatch(Files::isRegularFile);
  }

  private static void resolveWithMaven(String name, Path directory) throws IOException {
    String home = System.getProperty("maven.home", "");
    String command = File.separatorChar == '/' ? "mvn" : "mvn.cmd";
    List<String> words = new ArrayList<>(List.of(
        home.isEmpty() ? command : Path.of(home, "bin", command).toString(),
        "-B",
        "-q",
        "validate",
        "-Dclasspath.directory=" + directory));
    Optional.ofNullable(System.getProperty("maven.repo.local"))
        .ifPresent(repository -> words.add("-Dmaven.repo.local=" + repository));
    Path log = directory.resolve(name + ".log");
    Process maven = new ProcessBuilder(words)
        .directory(POMS.resolve(name).toFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
    try {
      if (maven.waitFor() != 0) {
        throw new IllegalStateException(name + " is not resolved: " + Files.readString(log));
      }
    } catch (InterruptedException e) {
      maven.destroy();
      throw new IllegalStateException(e);
    }
  }

  /** Returns the jar or directory that a class was loaded from. */
  public static Path locationOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  public URL[] urls() throws MalformedURLException {
    URL[] urls = new URL[jars.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = jars.get(i).toUri().toURL();
    }
    return urls;
  }
}
