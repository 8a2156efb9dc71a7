package io.github.kafkak3s.backup.capture;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.program.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Stops a backup before its hard links, which keep deleted segments on the disk, cost the broker
 * its writes. A backup continues on a disk that is full for other reasons. Not thread-safe.
 */
final class BackupRoom {
  /** A check can visit every link, and the callers request one for every file. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

  private final List<Disk> disks;
  private long dueNanos = System.nanoTime();

  BackupRoom(List<Disk> disks) {
    this.disks = disks;
  }

  void check() throws IOException {
    if (System.nanoTime() - dueNanos < 0) {
      return;
    }
    for (Disk disk : disks) {
      DiskSpace space = DiskSpace.of(disk.volume());
      if (isNearEviction(space)) {
        throw disk.noRoom();
      }
      if (isNearWriteLimit(space)) {
        checkLinks(disk, space);
      }
    }
    dueNanos = System.nanoTime() + PAUSE_NANOS;
  }

  private void checkLinks(Disk disk, DiskSpace space) throws IOException {
    long kept = 0;
    for (Disk each : disks) {
      // Several volumes can share a file system.
      if (deviceOf(each).equals(deviceOf(disk))) {
        kept += bytesWithoutOtherLink(each.linksDirectory());
      }
    }
    if (endangersWrites(space, kept)) {
      throw new BackupException(
          FailureKind.NO_ROOM,
          "The backup keeps " + (kept >> 20)
              + " MiB of segments that Kafka has deleted, and the disk "
              + disk.volume() + " has only " + (space.free() >> 20) + " MiB free."
              + " Stopped to leave that space to producers. Speed up the upload, or enlarge the disk.");
    }
  }

  static boolean isNearEviction(DiskSpace space) {
    return space.free() < space.evictionLimit() + space.margin() / 4;
  }

  static boolean isNearWriteLimit(DiskSpace space) {
    return space.free() < space.writeLimit() + space.margin();
  }

  /**
   * Returns whether the kept segments are larger than the distance to the limit at which writes
   * stop or resume.
   */
  static boolean endangersWrites(DiskSpace space, long keptBytes) {
    return Math.abs(space.free() - space.writeLimit()) < keptBytes
        || Math.abs(space.free() - space.resumeLimit()) < keptBytes;
  }

  private static Object deviceOf(Disk disk) throws IOException {
    return Files.getAttribute(disk.volume(), "unix:dev");
  }

  private static long bytesWithoutOtherLink(Path path) throws IOException {
    long bytes = 0;
    if (Files.isDirectory(path)) {
      for (Path child : Disk.list(path)) {
        bytes += bytesWithoutOtherLink(child);
      }
    } else if (path.toString().endsWith(".log")
        && (int) Files.getAttribute(path, "unix:nlink") == 1) {
      bytes = Files.size(path);
    }
    return bytes;
  }
}
