package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures the memory available for local brokers, in MiB. The result is the kernel's
 * {@code MemAvailable} or the remaining cgroup limit, whichever is lower. On systems other than
 * Linux, memory is treated as unlimited.
 */
final class AvailableMemory {
  private static final long UNLIMITED = Long.MAX_VALUE;
  private static final long MIB = 1 << 20;

  private final Path proc;
  private final Path groups;

  /** Creates an instance that reads {@code proc} and {@code sys/fs/cgroup} under the given root. */
  AvailableMemory(Path root) {
    this.proc = root.resolve("proc");
    this.groups = root.resolve("sys").resolve("fs").resolve("cgroup");
  }

  /**
   * Throws an exception if the cluster needs more memory than is available.
   *
   * @param requiredMib the total memory required, in MiB
   * @param breakdown a breakdown of that total by process, for the error message
   * @param help a sentence that suggests a fix
   */
  void requireAvailable(long requiredMib, String breakdown, String help) throws LocalException {
    if (availableMib() < requiredMib) {
      throw new LocalException(
          "The cluster needs about " + requiredMib + " MiB of memory (" + breakdown
              + "), but this machine has only " + availableMib() + " MiB available. " + help);
    }
  }

  long availableMib() {
    long available = readNumber(proc.resolve("meminfo"), "MemAvailable:", UNLIMITED) / 1024;
    available = Math.min(available, freeInCgroup(groups));
    available = Math.min(available, freeInCgroup(groups.resolve("memory")));
    // Check each cgroup of this process, from the innermost up to the root.
    for (String line : readLines(proc.resolve("self").resolve("cgroup"))) {
      String[] parts = line.split(":", 3);
      if (parts.length == 3 && (parts[1].isEmpty() || parts[1].contains("memory"))) {
        Path root = parts[1].isEmpty() ? groups : groups.resolve("memory");
        Path group = root.resolve(parts[2].replaceFirst("^/+", "")).normalize();
        while (group.startsWith(root) && !group.equals(root)) {
          available = Math.min(available, freeInCgroup(group));
          group = group.getParent();
        }
      }
    }
    return available;
  }

  /** Returns the free memory of a cgroup in MiB. Inactive page cache counts as free. */
  private static long freeInCgroup(Path group) {
    boolean isSecond = Files.isReadable(group.resolve("memory.max"));
    long limit =
        readNumber(group.resolve(isSecond ? "memory.max" : "memory.limit_in_bytes"), "", UNLIMITED);
    long used =
        readNumber(group.resolve(isSecond ? "memory.current" : "memory.usage_in_bytes"), "", -1);
    long files = readNumber(
        group.resolve("memory.stat"), isSecond ? "inactive_file " : "total_inactive_file ", 0);
    return limit == UNLIMITED || used < 0 ? UNLIMITED : Math.max(0, limit - used + files) / MIB;
  }

  /**
   * Parses the number in the first line that has the given prefix. Returns the default value if no
   * such line exists.
   */
  private static long readNumber(Path file, String prefix, long defaultValue) {
    return readLines(file).stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()).replace("kB", "").strip())
        .filter(text -> Digits.isNumber(text, 18))
        .map(Long::parseLong)
        .findFirst()
        .orElse(defaultValue);
  }

  private static List<String> readLines(Path file) {
    try {
      return Files.isReadable(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      return List.of();
    }
  }
}
