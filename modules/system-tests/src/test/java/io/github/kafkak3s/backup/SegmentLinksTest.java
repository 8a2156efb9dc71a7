package io.github.kafkak3s.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.segments.SegmentLinks;
import io.github.kafkak3s.program.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Requires(Requirement.POSIX)
class SegmentLinksTest {
  private Path partition;
  private Path links;

  @BeforeEach
  void createPartition(@TempDir Path volume) throws IOException {
    partition = Files.createDirectory(volume.resolve("orders-0"));
    links = volume.resolve("links");
    Files.writeString(partition.resolve("20.log"), "active");
  }

  @Test
  void linksOnlySegmentsAndKeepsThemAfterRetention() throws Exception {
    Files.writeString(partition.resolve("10.log"), "old");
    for (String other : new String[] {"0.log.deleted", "10.log.cleaned", "10.index"}) {
      Files.createFile(partition.resolve(other));
    }
    SegmentLinks.create(partition, links);
    assertTrue(Files.isSameFile(partition.resolve("20.log"), links.resolve("20.log")));
    Directories.deleteRecursively(partition);
    assertEquals(Map.of("10.log", "old", "20.log", "active"), readLinks());
  }

  @Test
  void retriesIfSegmentDisappearsAfterListing() throws Exception {
    // A dangling symbolic link is listed but cannot be read, like a segment that was just deleted.
    Path vanished = Files.createSymbolicLink(partition.resolve("10.log"), Path.of("missing"));
    Future<?> linking = startAndAwaitRetry();
    Files.delete(vanished);
    linking.get();
    assertEquals(Map.of("20.log", "active"), readLinks());
  }

  @Test
  void waitsUntilCompactionHasSwappedItsSegmentIn() throws Exception {
    Path swap = Files.writeString(partition.resolve("10.log.swap"), "compacted");
    Future<?> linking = startAndAwaitRetry();
    Files.move(swap, partition.resolve("10.log"));
    linking.get();
    assertEquals(Map.of("10.log", "compacted", "20.log", "active"), readLinks());
  }

  @Test
  @Tag("slow")
  void failsRetriablyIfAllSegmentsStayMissing() throws IOException {
    Files.delete(partition.resolve("20.log"));
    assertThrowsExactly(IOException.class, () -> SegmentLinks.create(partition, links));
    assertFalse(Files.exists(links));
  }

  /** Starts linking in another thread, and returns when that thread pauses before a retry. */
  private Future<?> startAndAwaitRetry() throws Exception {
    FutureTask<?> linking = new FutureTask<>(() -> {
      SegmentLinks.create(partition, links);
      return null;
    });
    Thread thread = new Thread(linking);
    thread.start();
    Polling.until(
        "a retry", () -> linking.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    assertFalse(linking.isDone(), "linking ended although the segments were changing");
    return linking;
  }

  private Map<String, String> readLinks() throws IOException {
    Map<String, String> contents = new TreeMap<>();
    for (Path link : Disk.list(links)) {
      contents.put(link.getFileName().toString(), Files.readString(link));
    }
    return contents;
  }
}
