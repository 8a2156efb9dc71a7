package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.diagnostics.Checksum;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * A class data sharing (CDS) archive (JEP 350) that cuts the startup CPU time of Kafka JVMs by
 * about a third.
 *
 * <p>A broker writes the archive when it exits without being killed, and later runs reuse it. The
 * archive is stored next to the jars in the local Maven repository and is valid for one JDK and one
 * class path. Brokers still work if it is missing or cannot be read or written. This class is safe
 * for concurrent use by threads and processes.
 */
final class ClassArchive {
  private static final String SUFFIX = ".jsa";
  private static final String TEMP_SUFFIX = ".tmp";
  private static final int KEY_LENGTH = 20;
  private static final int MAX_ARCHIVES = 4;
  private static final Duration MAX_TEMP_FILE_AGE = Duration.ofHours(1);

  /**
   * Suppresses JVM warnings about classes that cannot be archived and about mismatched archives.
   */
  private static final String DISABLE_CDS_LOGGING = "-Xlog:cds*=off";

  private final Optional<Path> directory;
  private final String key;
  private final Optional<Path> archive;
  private final Path recorded;
  private final AtomicBoolean isRecording;

  /**
   * Looks up the archive for a class path.
   *
   * @param jars the class path and the archive directory
   * @param scratch a temporary directory that is deleted after this run
   * @param createIfMissing whether to create an archive if none exists
   * @param workload distinguishes JVMs that load different classes
   */
  ClassArchive(KafkaJars jars, Path scratch, boolean createIfMissing, String workload) {
    // Disable the archive if the class path contains a directory, because the JVM can only archive
    // classes from jars and would exit.
    this.directory = jars.archives()
        .filter(each -> hasBaseArchive())
        .filter(each -> jars.classPath().stream().allMatch(Files::isRegularFile));
    this.key = computeCacheKey(jars.classPath(), workload);
    this.archive = directory.flatMap(this::findValidArchive);
    this.recorded = scratch.resolve("classes" + SUFFIX);
    this.isRecording =
        new AtomicBoolean(directory.isEmpty() || archive.isPresent() || !createIfMissing);
  }

  /**
   * Returns whether the JDK has loaded its default archive. Without it, JDK 17 exits if it is told
   * to record classes.
   */
  private static boolean hasBaseArchive() {
    return System.getProperty("java.vm.info", "").contains("sharing");
  }

  /**
   * Returns a hash of the JDK version and of each jar's path, size and modification time. The hash
   * is part of the archive's file name, so an archive that the JVM would reject is never selected.
   */
  private static String computeCacheKey(List<Path> classPath, String workload) {
    Checksum sum = new Checksum().add(workload);
    for (String property :
        List.of("java.vm.vendor", "java.vm.version", "java.runtime.version", "java.home")) {
      sum.add(System.getProperty(property));
    }
    try {
      for (Path each : classPath) {
        sum.add(each.toAbsolutePath().toString())
            .add(Long.toString(Files.size(each)))
            .add(Long.toString(Files.getLastModifiedTime(each).toMillis()));
      }
    } catch (IOException e) {
      // Do not fail here, because a missing jar is reported later, when it is used.
      sum.add("missing");
    }
    return sum.toHexAndReset().substring(0, KEY_LENGTH);
  }

  /**
   * Finds an archive whose checksum is valid. The check is needed because the JVM crashes on a
   * truncated or corrupt archive.
   */
  private Optional<Path> findValidArchive(Path archiveDirectory) {
    for (Path each : listFilesByLastUse(archiveDirectory, SUFFIX)) {
      String name = each.getFileName().toString();
      if (name.startsWith(key + "-")) {
        try {
          if (name.equals(archiveFileName(checksumOf(each)))) {
            Files.setLastModifiedTime(each, FileTime.from(Instant.now()));
            return Optional.of(each);
          }
        } catch (IOException e) {
          // Treat an unreadable archive as missing.
          continue;
        }
        deleteQuietly(each);
      }
    }
    return Optional.empty();
  }

  private String archiveFileName(long checksum) {
    return key + "-" + HexFormat.of().toHexDigits((int) checksum) + SUFFIX;
  }

  private static long checksumOf(Path file) throws IOException {
    CRC32C sum = new CRC32C();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return sum.getValue();
  }

  /** Lists the files with the given suffix, most recently used first. */
  private static List<Path> listFilesByLastUse(Path archiveDirectory, String suffix) {
    try (Stream<Path> files = Files.list(archiveDirectory)) {
      return files
          .filter(each -> each.toString().endsWith(suffix))
          .sorted(Comparator.comparing(ClassArchive::lastUsed).reversed())
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static Instant lastUsed(Path file) {
    try {
      return Files.getLastModifiedTime(file).toInstant();
    } catch (IOException e) {
      return Instant.EPOCH;
    }
  }

  private static void deleteQuietly(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // Ignore the failure, because another process may still be using the file.
    }
  }

  /** Returns the JVM options that load the archive, or an empty list if no archive exists. */
  List<String> jvmOptionsForLoading() {
    return archive
        .map(file -> List.of("-XX:SharedArchiveFile=" + file, DISABLE_CDS_LOGGING))
        .orElse(List.of());
  }

  /**
   * Returns the JVM options that write the archive on a clean exit. Only the first caller gets
   * them, and only if no archive exists yet; other callers get an empty list.
   */
  List<String> jvmOptionsForRecording() {
    return isRecording.compareAndSet(false, true)
        ? List.of("-XX:ArchiveClassesAtExit=" + recorded, DISABLE_CDS_LOGGING)
        : List.of();
  }

  /** Disables archive creation. Called when memory is too low to write an archive. */
  void disableRecording() {
    isRecording.set(true);
  }

  /** Saves the archive written by a cleanly stopped JVM, so that later runs can use it. */
  void saveRecordedArchive() {
    if (directory.isEmpty() || !Files.isRegularFile(recorded)) {
      return;
    }
    Path location = directory.get();
    Path unfinished = location.resolve(UUID.randomUUID() + TEMP_SUFFIX);
    try {
      Files.createDirectories(location);
      CRC32C sum = new CRC32C();
      try (OutputStream out = new CheckedOutputStream(Files.newOutputStream(unfinished), sum)) {
        Files.copy(recorded, out);
      }
      Files.move(
          unfinished,
          location.resolve(archiveFileName(sum.getValue())),
          StandardCopyOption.ATOMIC_MOVE);
      Files.delete(recorded);
      deleteOldArchives(location);
    } catch (IOException e) {
      deleteQuietly(unfinished);
    }
  }

  /** Deletes all but the most recently used archives, and any abandoned temporary files. */
  private static void deleteOldArchives(Path archiveDirectory) {
    listFilesByLastUse(archiveDirectory, SUFFIX).stream()
        .skip(MAX_ARCHIVES)
        .forEach(ClassArchive::deleteQuietly);
    Instant since = Instant.now().minus(MAX_TEMP_FILE_AGE);
    listFilesByLastUse(archiveDirectory, TEMP_SUFFIX).stream()
        .filter(each -> lastUsed(each).isBefore(since))
        .forEach(ClassArchive::deleteQuietly);
  }
}
