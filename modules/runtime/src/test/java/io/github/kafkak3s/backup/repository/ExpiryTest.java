package io.github.kafkak3s.backup.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpiryTest {
  @Test
  void countsFromEachBrokersNewestSnapshotUnlessTheBrokerWasRemoved() throws IOException {
    assertEquals(List.of("17", "8", "5"), expired("""
        20 a k/k,history=h
        18 a k/k,history=h
        17 a k/k,history=h
        9 b k/k,history=h
        8 removed k/k,history=h
        5 b k/k
        2 a other/k,history=x""", ""));
  }

  @Test
  void keepsLastBackupsOfLostClusterUntilRestoredOrAbandoned() throws IOException {
    String snapshots = """
        20 a k/k,history=new%s
        9 a k/k,history=lost
        8 removed k/k,history=lost
        7 a k/k,history=lost
        6 a k/k,history=lost
        5 a k/k,history=lost""";
    List<String> all = List.of("9", "8", "7", "6", "5");
    assertEquals(List.of("5"), expired(snapshots.formatted(""), ""));
    assertEquals(
        List.of("5"),
        expired(snapshots.formatted(",continues=other"), "startOver=" + Snapshots.day(8)));
    assertEquals(all, expired(snapshots.formatted(",continues=lost"), ""));
    assertEquals(all, expired(snapshots.formatted(""), "startOver=" + Snapshots.day(9)));
  }

  @Test
  void keepsBackupsBeforeGapWhileItIsOpen() throws IOException {
    String snapshots = """
        20 a k/k,history=h,gap=1970-01-06T00:00:00Z
        9 a k/k,history=h,gap=1970-01-06T00:00:00Z
        8 a k/k,history=h
        6 a k/k,history=h
        5 removed k/k,history=h""";
    List<String> all = List.of("9", "8", "6", "5");
    assertEquals(List.of("9", "8"), expired(snapshots, ""));
    assertEquals(List.of("9", "8"), expired("30 a k/k,history=new,continues=h\n" + snapshots, ""));
    assertEquals(all, expired("21 a k/k,history=h\n" + snapshots, ""));
    assertEquals(all, expired(snapshots, "startOver=" + Snapshots.day(6)));
  }

  @Test
  void keepsPredecessorsBackupIfRestoredRecordsAreLostAgain() throws IOException {
    assertEquals(List.of(), expired("""
        20 a k/k,history=new,continues=h,gap=1970-01-06T00:00:00Z
        6 removed k/k,history=h""", ""));
  }

  @Test
  void snapshotFromTheFutureExpiresNoOthers() throws IOException {
    assertEquals(List.of("17"), expired("""
        90001 a k/k,history=h
        90000 a k/k,history=h
        20 a k/k,history=h
        19 removed k/k,history=h
        18 a k/k,history=h
        17 a k/k,history=h""", ""));
  }

  @Test
  void snapshotFromTheFutureHidesNoGap() throws IOException {
    String snapshots = """
        90000 a k/k,history=h%s
        20 a k/k,history=h%s
        6 a k/k,history=h""";
    String gap = ",gap=" + Snapshots.day(6);
    assertEquals(List.of(), expired(snapshots.formatted("", gap), ""));
    assertEquals(List.of(), expired(snapshots.formatted(gap, ""), ""));
  }

  private static List<String> expired(String snapshots, String setting) throws IOException {
    PropertyTree tree =
        PropertyTree.parse("cluster=k/k\nkeepHours=48\nbroker/a=true\nbroker/b=true\n" + setting);
    return new Expiry(Snapshots.parse(snapshots), new Settings(tree, Map.of()))
        .expiredSnapshots().stream().map(Snapshot::id).toList();
  }
}
