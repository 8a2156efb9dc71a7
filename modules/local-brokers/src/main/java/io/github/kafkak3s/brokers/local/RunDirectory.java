package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.manifests.files.PluginOutputDetector;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The working directory of a local cluster, protected by a marker file. The marker records the PID
 * and start time of the owning process, which holds a lock on the marker until it exits. A
 * directory without a marker is never emptied.
 */
public final class RunDirectory implements AutoCloseable {
  static final String MARKER_FILE = PluginOutputDetector.LOCAL_CLUSTER_MARKER_FILE;

  private static final String HEADER = "A cluster of kafka-k3s runs, or ran, in this directory.";
  private static final String CLOSED_LINE = "closed";
  private static final String USE_EMPTY_DIRECTORY_HELP =
      "Choose an empty directory, or run mvn clean to remove the files of earlier builds.";
  private static final int MAX_MARKER_BYTES = 1 << 20;
  // The position of the byte to lock. It is far beyond the end of the marker file, so that other
  // processes can still read the file on systems with mandatory locks.
  private static final long LOCK_POSITION = Long.MAX_VALUE - 1;

  private final Path path;
  /**
   * The marker file. It is not written through a channel, because a thread interrupt would close
   * the channel and release the lock.
   */
  private final RandomAccessFile markerFile;

  private final Object key;
  private boolean isClosed;
  /**
   * Whether this run has lost ownership of the directory. The flag is never reset, because a new
   * file can get the same file key (inode) as the marker once the marker is closed.
   */
  private volatile boolean hasLostOwnership;

  private RunDirectory(Path path, RandomAccessFile mark, Object key) {
    this.path = path;
    this.markerFile = mark;
    this.key = key;
  }

  /**
   * Takes ownership of a directory and deletes the files of earlier runs, including the
   * subdirectories of a multi-cluster run. A {@link SavedState} is kept.
   *
   * @throws LocalException if the directory contains unrelated files or is used by another run
   */
  public static RunDirectory acquire(Path directory) throws LocalException {
    Path path = directory.toAbsolutePath().normalize();
    try {
      Files.createDirectories(path);
      Path file = path.resolve(MARKER_FILE);
      // Check for files before checking for the marker, because another run may be creating its
      // marker concurrently.
      if (!isEmpty(path) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new LocalException(
            "The directory " + path + " contains files, but no marker file of this plugin ("
                + MARKER_FILE + "), so the plugin does not use it. " + USE_EMPTY_DIRECTORY_HELP);
      }
      RandomAccessFile mark = new RandomAccessFile(file.toFile(), "rw");
      try {
        return acquire(path, mark);
      } catch (IOException | LocalException | RuntimeException e) {
        mark.close();
        throw e;
      }
    } catch (IOException e) {
      throw unusableDirectoryException(path, e);
    } catch (UncheckedIOException e) {
      throw unusableDirectoryException(path, e.getCause());
    }
  }

  private static RunDirectory acquire(Path path, RandomAccessFile mark)
      throws IOException, LocalException {
    boolean isLocked = tryLockMarker(mark.getChannel());
    List<String> lines = readMarkerLines(mark.getChannel());
    if (!isLocked) {
      throw directoryInUseException(path, lines);
    }
    if (!lines.isEmpty() && !lines.get(0).equals(HEADER)) {
      throw new LocalException("The file " + path.resolve(MARKER_FILE)
          + " was not written by this plugin, so the plugin does not use the directory. "
          + USE_EMPTY_DIRECTORY_HELP);
    }
    if (!lines.contains(CLOSED_LINE)
        && Owner.parse(lines).filter(Owner::isAlive).isPresent()) {
      throw directoryInUseException(path, lines);
    }
    deleteContents(path);
    RunDirectory directory = new RunDirectory(path, mark, markerFileKey(path));
    mark.setLength(0);
    directory.appendMarkerLine(HEADER);
    directory.appendMarkerLine(Owner.markerLine());
    return directory;
  }

  private static LocalException unusableDirectoryException(Path path, IOException e) {
    return new LocalException(
        "The directory " + path + " cannot be used: " + YamlSource.describeError(e)
            + ". Fix the cause, or choose another directory.",
        e);
  }

  private static LocalException directoryInUseException(Path path, List<String> lines) {
    String owner =
        Owner.parse(lines).map(each -> " (process " + each.pid() + ")").orElse("");
    return new LocalException("Another run" + owner + " uses the directory " + path
        + ". Wait until that run has finished, or stop it.");
  }

  private static boolean tryLockMarker(FileChannel mark) throws IOException {
    try {
      return mark.tryLock(LOCK_POSITION, 1, false) != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  private static List<String> readMarkerLines(FileChannel mark) throws IOException {
    // Leave the stream open: closing it would close the channel and release the lock.
    byte[] bytes = Channels.newInputStream(mark).readNBytes(MAX_MARKER_BYTES);
    return new String(bytes, StandardCharsets.UTF_8).lines().toList();
  }

  private static boolean isEmpty(Path path) throws IOException {
    try (Stream<Path> entries = Files.list(path)) {
      return entries.findAny().isEmpty();
    }
  }

  private static void deleteContents(Path path) throws IOException, LocalException {
    List<Path> entries;
    try (Stream<Path> listed = Files.list(path)) {
      entries = listed
          .filter(entry -> !entry.endsWith(MARKER_FILE) && !entry.endsWith(SavedState.DIRECTORY))
          .toList();
    }
    for (Path entry : entries) {
      if (Files.isRegularFile(entry.resolve(MARKER_FILE), LinkOption.NOFOLLOW_LINKS)
          && !Files.isSymbolicLink(entry)) {
        // This entry is a subdirectory of a multi-cluster run. Lock it before deleting it; locking
        // fails if that cluster is still running.
        acquire(entry).close();
      }
      deleteRecursively(entry);
    }
  }

  /** Deletes a file or directory recursively, without following symbolic links. */
  public static void deleteRecursively(Path root) throws IOException {
    if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try (Stream<Path> files = Files.walk(root)) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        if (Windows.isCurrentSystem() && Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)) {
          // Windows does not delete read-only files, such as Kafka's metadata snapshots.
          Files.setAttribute(each, "dos:readonly", false);
        }
        Files.deleteIfExists(each);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  public Path path() {
    return path;
  }

  /**
   * Returns whether this run still owns the directory. {@code mvn clean} deletes the directory with
   * its lock, after which another build may claim it.
   */
  boolean isOwned() {
    try {
      hasLostOwnership |= !Objects.equals(key, markerFileKey(path));
    } catch (IOException e) {
      hasLostOwnership = true;
    }
    return !hasLostOwnership;
  }

  /**
   * Deletes files that this run's processes wrote after the directory was removed, because files
   * without a marker would block the next run. Does nothing if another run has claimed the
   * directory.
   */
  void deleteLeftovers() {
    try {
      if (!Files.exists(path.resolve(MARKER_FILE), LinkOption.NOFOLLOW_LINKS)) {
        deleteRecursively(path);
      }
    } catch (IOException e) {
      // Ignore the failure, because the next run reports the leftover files.
    }
  }

  /**
   * Returns the marker's file key (such as its inode), or null if the platform has no file keys.
   */
  private static Object markerFileKey(Path path) throws IOException {
    return Files.readAttributes(
            path.resolve(MARKER_FILE), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
        .fileKey();
  }

  private void appendMarkerLine(String line) throws IOException {
    markerFile.seek(markerFile.length());
    markerFile.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Releases the directory, so that the next run may empty it. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try {
      appendMarkerLine(CLOSED_LINE);
      markerFile.close();
    } catch (IOException e) {
      // Ignore the failure: the lock is released when this process exits, and the marker file
      // identifies the process.
    }
  }

  /**
   * The process recorded in a marker file.
   *
   * @param pid the process ID
   * @param start the start time in epoch milliseconds, or 0 if the platform does not report it
   */
  private record Owner(long pid, long start) {
    private static final Pattern OWNER_LINE = Pattern.compile("owner ([0-9]{1,18}) ([0-9]{1,18})");

    /** Allowed difference in start times, in ms, since the system clock may be adjusted. */
    private static final long START_TIME_TOLERANCE_MILLIS = 2_000;

    static String markerLine() {
      ProcessHandle current = ProcessHandle.current();
      return "owner " + current.pid() + " " + startTimeOf(current);
    }

    static Optional<Owner> parse(List<String> lines) {
      return lines.stream()
          .map(OWNER_LINE::matcher)
          .filter(Matcher::matches)
          .map(line -> new Owner(Long.parseLong(line.group(1)), Long.parseLong(line.group(2))))
          .findFirst();
    }

    private static long startTimeOf(ProcessHandle process) {
      return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    boolean isAlive() {
      return ProcessHandle.of(pid)
          .filter(ProcessHandle::isAlive)
          .filter(process ->
              start > 0 && Math.abs(startTimeOf(process) - start) <= START_TIME_TOLERANCE_MILLIS)
          .isPresent();
    }
  }
}
