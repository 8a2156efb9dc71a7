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
  /**
   * The percentage of a volume below which a restore stops. A broker exits if its disk is full, and
   * K3s evicts pods when 5% are free.
   */
  private static final int RESERVED_PERCENT = 10;

  private final Path volume;
  private final Path logDirectory;
  private final LongSupplier spareBytes;

  public Disk(Path volume, Path logDirectory) {
    this(
        volume,
        logDirectory,
        () -> spareBytes(volume.toFile().getUsableSpace(), volume.toFile().getTotalSpace()));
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

  public static long spareBytes(long usable, long total) {
    return usable - total / 100 * RESERVED_PERCENT;
  }

  /** Returns whether Kafka is about to delete replicas, which it does a minute after a move. */
  public boolean hasPendingDeletions() throws IOException {
    return list(logDirectory).stream().anyMatch(each -> each.toString().endsWith("-delete"));
  }

  /**
   * Fails shortly before the kubelet would evict pods. A backup only keeps deleted segments on the
   * disk, and must still work while the brokers reject writes.
   */
  public static void requireRoomForBackup(List<Disk> disks) throws BackupException {
    for (Disk disk : disks) {
      DiskSpace space = DiskSpace.of(disk.volume);
      if (!hasRoomForBackup(space)) {
        throw noRoom(
            "The disk " + disk.volume + " has only " + (space.free() >> 20) + " MiB free.");
      }
    }
  }

  static boolean hasRoomForBackup(DiskSpace space) {
    return space.free() >= space.evictionLimit() + space.margin() / 4;
  }

  public static void requireRoomForRestore(List<Disk> disks) throws BackupException {
    for (Disk disk : disks) {
      if (disk.spareBytes() < 0) {
        throw noRoom(
            "Less than " + RESERVED_PERCENT + "% of the disk " + disk.volume + " is free.");
      }
    }
  }

  private static BackupException noRoom(String reason) {
    return new BackupException(
        FailureKind.NO_ROOM,
        reason + " Stopped to keep the broker running. Free space or enlarge the disk.");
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

  public static void deleteRecursively(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      for (Path child : list(path)) {
        deleteRecursively(child);
      }
    }
    Files.deleteIfExists(path);
  }
}
