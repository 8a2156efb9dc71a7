package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.backup.InProcessBackups.records;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("slow")
class VanishedRecordsTest {
  private static final int RECORDS = 3;

  @Test
  void keepsLastBackupOfRecordsThatVanishBeforeTheirRetention() throws Exception {
    try (InProcessBackups cluster = new InProcessBackups()) {
      cluster.startBrokers(1);
      cluster.createTopic(new NewTopic("early", Map.of(0, List.of(0))), RECORDS);
      cluster.backUp(0);
      cluster
          .admin()
          .deleteRecords(
              Map.of(new TopicPartition("early", 0), RecordsToDelete.beforeOffset(RECORDS)))
          .all()
          .get();

      String log = cluster.backUp(0);

      assertContains("Topic early: It was created again or has lost records", log);
      String point = log.replaceFirst("(?s).*restore point with them is (\\S+Z).*", "$1");
      assertContains(point, cluster.run(0, "prune", "keepHours=0"));
      cluster.restore("restore/topic/early=recovered", "restore/before=" + point);
      assertEquals(records(RECORDS), cluster.read("recovered", 0));
    }
  }
}
