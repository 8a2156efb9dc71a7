package io.github.kafkak3s.backup.job;

import io.github.kafkak3s.program.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One volume of the broker. The backup's work directory is on the same volume, because hard links
 * and renames cannot cross file systems. The work directory is outside Kafka's log directory,
 * because Kafka rejects unknown directories there.
 */
public final class Disk {
  private final Path volume;
  private final Path logDirectory;
  private final LongSupplier spareBytes;

  public Disk(Path volume, Path logDirectory) {
    this(volume, logDirectory, () -> DiskSpace.of(volume).spareBytes());
  }

  public Disk(Path volume, Path logDirectory, LongSupplier spareBytes) {
    this.volume = volume;
    this.logDirectory = logDirectory;
    this.spareBytes = spareBytes;
  }

  /** Parses a command-line argument of the form {@code <mount path>=<log directory>}. */
  public static Disk parse(String argument) {
    String[] paths = argument.split("=", 2);
    return new Disk(Path.of(paths[0]), Path.of(paths[1]));
  }

  public Path volume() {
    return volume;
  }

  public Path logDirectory() {
    return logDirectory;
  }

  public Path workDirectory() {
    return volume.resolve("kafka-k3s-backup");
  }

  /**
   * Returns the directory that holds the hard links to the segment files, which restic backs up.
   */
  public Path linksDirectory() {
    return workDirectory().resolve("links");
  }

  /** Returns the directory into which restic downloads segment files during a restore. */
  public Path downloadsDirectory() {
    return workDirectory().resolve("downloads");
  }

  public int brokerId() throws IOException {
    String meta = Files.readString(logDirectory.resolve("meta.properties"));
    return (int) PropertyTree.parse(meta).getLong("node.id");
  }

  /**
   * Returns the number of free bytes minus the space reserved for the broker. The result is
   * negative if less than the reserved space is free.
   */
  public long spareBytes() {
    return spareBytes.getAsLong();
  }

  /** Returns whether Kafka is about to delete replicas, which it does shortly after a move. */
  public boolean hasPendingDeletions() throws IOException {
    return list(logDirectory).stream().anyMatch(each -> each.toString().endsWith("-delete"));
  }

  public static void requireRoomForRestore(List<Disk> disks) throws BackupException {
    for (Disk disk : disks) {
      if (disk.spareBytes() < 0) {
        throw disk.noRoom();
      }
    }
  }

  /** Returns the failure of a Job that must leave the remaining space to the broker. */
  public BackupException noRoom() {
    return new BackupException(
        FailureKind.NO_ROOM,
        "The disk " + volume + " has only " + (DiskSpace.of(volume).free() >> 20) + " MiB free."
            + " Stopped to keep the broker running. Free space or enlarge the disk.");
  }

  /**
   * Returns whether the {@code partition.metadata} file in a partition directory contains the given
   * topic id.
   */
  public static boolean belongsToTopic(Path partition, String topicId) throws IOException {
    Path metadata = partition.resolve("partition.metadata");
    return Files.exists(metadata) && Files.readString(metadata).contains(topicId);
  }

  /** Returns the entries of a directory, sorted by name. */
  public static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().collect(Collectors.toList());
    }
  }
}
