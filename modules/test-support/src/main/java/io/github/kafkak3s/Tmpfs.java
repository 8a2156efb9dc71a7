package io.github.kafkak3s;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Mounts small disks for a test, which must declare {@link Requirement#TMPFS}. */
public final class Tmpfs implements AutoCloseable {
  private final List<Path> mountPoints = new ArrayList<>();

  /** Returns whether this process has the privilege to mount a tmpfs. */
  static boolean canMount() {
    try {
      Path directory = Files.createTempDirectory("tmpfs");
      try (Tmpfs disks = new Tmpfs()) {
        disks.mount(directory, 1);
        return true;
      } catch (IOException e) {
        return false;
      } finally {
        Files.delete(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Mounts a disk, and creates its directory if needed. */
  public void mount(Path directory, int mebibytes) throws IOException {
    Files.createDirectories(directory);
    run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", directory.toString());
    mountPoints.add(directory);
  }

  public void resizeAll(int mebibytes) throws IOException {
    remountAll("size=" + mebibytes + "m");
  }

  /** Sets the number of inodes. With 0, a disk has no limit and reports no inodes, like btrfs. */
  public void limitInodes(int count) throws IOException {
    remountAll("nr_inodes=" + count);
  }

  private void remountAll(String option) throws IOException {
    for (Path directory : mountPoints) {
      run("mount", "-o", "remount," + option, directory.toString());
    }
  }

  /** Creates or replaces a file, so that its disk has the given space left. */
  public static void leaveFree(Path filler, int mebibytes) throws IOException {
    Files.deleteIfExists(filler);
    long bytes = filler.getParent().toFile().getUsableSpace() - ((long) mebibytes << 20);
    run("fallocate", "-l", Long.toString(bytes), filler.toString());
  }

  /** Unmounts the disks, even if a broker still uses them. */
  @Override
  public void close() throws IOException {
    for (Path directory : mountPoints) {
      run("umount", "--lazy", directory.toString());
    }
  }

  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed: " + output);
    }
  }
}
