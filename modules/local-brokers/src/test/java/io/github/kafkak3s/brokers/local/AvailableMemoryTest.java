package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how available memory is read from {@code /proc} and cgroup files. */
class AvailableMemoryTest {
  @TempDir
  Path root;

  private void writeFile(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private long availableMib() {
    return new AvailableMemory(root).availableMib();
  }

  @Test
  void assumesUnlimitedMemoryWithoutProcFiles() {
    assertDoesNotThrow(
        () -> new AvailableMemory(root).requireAvailable(1_000_000, "all of it", ""));
  }

  @Test
  void usesMemAvailableWithoutCgroupLimit() throws IOException {
    writeFile("proc/meminfo", "MemTotal: 8000000 kB\nMemAvailable:    4096000 kB\n");
    writeFile("sys/fs/cgroup/memory.max", "max\n");
    writeFile("sys/fs/cgroup/memory.current", "1048576\n");
    assertEquals(4_000, availableMib());
  }

  @Test
  void appliesCgroupLimitAndCountsPageCacheAsFree() throws IOException {
    writeFile("proc/meminfo", "MemAvailable: 4096000 kB\n");
    writeFile("sys/fs/cgroup/memory.max", "1073741824\n");
    writeFile("sys/fs/cgroup/memory.current", "536870912\n");
    writeFile("sys/fs/cgroup/memory.stat", "anon 1\ninactive_file 104857600\nactive_file 1\n");
    assertEquals(1_024 - 512 + 100, availableMib());
  }

  @Test
  void appliesLimitOfParentCgroup() throws IOException {
    writeFile("proc/meminfo", "MemAvailable: 4096000 kB\n");
    writeFile("proc/self/cgroup", "0::/ci.slice/job-1\n");
    writeFile("sys/fs/cgroup/ci.slice/memory.max", "314572800\n");
    writeFile("sys/fs/cgroup/ci.slice/memory.current", "104857600\n");
    writeFile("sys/fs/cgroup/ci.slice/job-1/memory.max", "max\n");
    writeFile("sys/fs/cgroup/ci.slice/job-1/memory.current", "1\n");
    assertEquals(200, availableMib());
  }

  @Test
  void readsCgroupV1Files() throws IOException {
    writeFile("proc/meminfo", "MemAvailable: 4096000 kB\n");
    writeFile("proc/self/cgroup", "5:cpu:/a\n4:memory:/docker/1\n");
    writeFile("sys/fs/cgroup/memory/docker/1/memory.limit_in_bytes", "209715200\n");
    writeFile("sys/fs/cgroup/memory/docker/1/memory.usage_in_bytes", "104857600\n");
    writeFile("sys/fs/cgroup/memory/docker/1/memory.stat", "total_inactive_file 10485760\n");
    assertEquals(110, availableMib());
  }

  @Test
  void errorIncludesRequiredAndAvailableMemoryAndHelp() throws IOException {
    writeFile("proc/meminfo", "MemAvailable: 409600 kB\n");
    assertDoesNotThrow(() -> new AvailableMemory(root).requireAvailable(400, "a broker", ""));
    String message = assertThrows(
            LocalException.class,
            () ->
                new AvailableMemory(root).requireAvailable(401, "a broker, a client", "Close it."))
        .getMessage();
    assertTrue(message.contains("401 MiB of memory (a broker, a client)"), message);
    assertTrue(message.contains("400 MiB available"), message);
    assertTrue(message.endsWith("Close it."), message);
  }
}
