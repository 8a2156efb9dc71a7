package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.child.ParentWatch;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the command lines of child JVMs. The class path is passed in an argument file, which keeps
 * the command line short enough for the run directory to be visible in process listings.
 *
 * @param executable the path of the {@code java} executable
 * @param classPath the argument file that contains the class path
 * @param tempDirectory the temporary directory, whose deletion also removes files left by killed
 *     processes
 * @param archive the CDS archive for the class path
 */
record JavaCommand(String executable, Path classPath, Path tempDirectory, ClassArchive archive) {
  /** JVM options for fast startup and low memory use. They do not affect Kafka's behaviour. */
  static final List<String> LOW_FOOTPRINT_OPTIONS =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto", "-XX:-UsePerfData");

  /**
   * Writes the class path file into a directory and returns a builder that uses the current JDK.
   *
   * @param createArchive whether to create a CDS archive if none exists
   */
  static JavaCommand of(KafkaJars kafka, Path directory, boolean createArchive) throws IOException {
    return create(kafka, directory, createArchive, "simulation");
  }

  /**
   * Returns a builder for development brokers, which have their own CDS archives.
   *
   * @param isSecured whether the brokers use TLS or SASL, for which they load more classes
   */
  static JavaCommand forDevelopment(KafkaJars kafka, Path directory, boolean isSecured)
      throws IOException {
    return create(kafka, directory, true, "development, secured: " + isSecured);
  }

  private static JavaCommand create(
      KafkaJars kafka, Path directory, boolean createArchive, String workload) throws IOException {
    String path = kafka.classPath().stream()
        .map(each -> each.toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
    Path file = directory.resolve("classpath");
    // Escape backslashes, because they are escape characters inside quotes (see "Command-Line
    // Argument Files" in the java man page).
    writeArgumentFile(file, "-cp\n\"" + path.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n");
    Path scratch = Files.createDirectories(directory.resolve("tmp"));
    ClassArchive archive = new ClassArchive(kafka, scratch, createArchive, workload);
    return new JavaCommand(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), file, scratch, archive);
  }

  /** Writes a file in the encoding of the launcher, which is the system code page on Windows. */
  private static void writeArgumentFile(Path file, String text) throws IOException {
    Charset charset = Windows.isCurrentSystem()
        ? Charset.forName(System.getProperty("native.encoding"))
        : StandardCharsets.UTF_8;
    if (!charset.newEncoder().canEncode(text)) {
      throw new IOException("The path of the local Maven repository has characters outside "
          + charset + ". Set maven.repo.local to another directory");
    }
    Files.writeString(file, text, charset);
  }

  /**
   * Returns a command line that runs a main class in a JVM that exits with this process.
   *
   * @param options JVM options, including the heap size
   * @param hosts the hosts file used for name resolution
   */
  List<String> buildCommandLine(
      List<String> options, Path hosts, String mainClass, List<String> arguments) {
    List<String> line = new ArrayList<>();
    line.add(executable);
    // Resolve names from this file only, with no DNS fallback. This option comes first because
    // systems truncate long command lines, and the run directory must stay visible.
    line.add("-Djdk.net.hosts.file=" + hosts);
    line.add("-Djava.io.tmpdir=" + tempDirectory);
    // Use English, like the container images, because SCRAM authentication fails in locales with
    // non-ASCII digits.
    line.add("-Duser.language=en");
    // Kafka copies a PEM key into an in-memory PKCS #12 store for each network thread and client.
    // Deriving the key of that store takes a third of a broker's start, and protects nothing.
    line.add("-Dkeystore.pkcs12.keyPbeIterationCount=1");
    line.addAll(LOW_FOOTPRINT_OPTIONS);
    line.addAll(archive.jvmOptionsForLoading());
    line.addAll(options);
    line.add("@" + classPath);
    line.add(ParentWatch.class.getName());
    line.add(mainClass);
    line.addAll(arguments);
    return line;
  }
}
