package io.github.kafkak3s.backup.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.Snapshot;
import io.github.kafkak3s.backup.repository.Snapshots;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      same tag               | 9 a k/k/prod,history=h                         | 9
      abandoned              | 3 a k/k/prod,history=h                         | none
      added environment      | 9 a k/k,history=h                              | 9
      renamed environment    | 9 a k/k/live,history=h                         | 9
      renamed and back       | 9 a k/k/live,history=h; 5 a k/k/prod,history=h | 9
      own tag comes first    | 9 a k/k/live,history=x; 5 a k/k/prod,history=h | 5
      other name             | 9 a k/k2/prod,history=x                        | none
      sibling and its past   | 9 a k/k/dev,history=x; 5 a k/k,history=x       | none
      abandoned but running  | 9 a k/k/live,history=x; 3 a k/k/live,history=x | none
      """)
  void findsBackupsWithTheClustersNamespaceAndName(String name, String snapshots, String expected)
      throws IOException {
    PropertyTree tree =
        PropertyTree.parse("cluster=k/k/prod\nsibling/k/k/dev=true\nstartOver=" + Snapshots.day(3));
    Optional<Snapshot> candidate = History.findCandidate(
        Snapshots.parse(snapshots.replace(';', '\n')), new Settings(tree, Map.of()));
    assertEquals(expected, candidate.map(Snapshot::id).orElse("none"), name);
  }
}
