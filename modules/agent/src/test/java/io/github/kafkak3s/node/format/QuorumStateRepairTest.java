package io.github.kafkak3s.node.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumStateRepairTest {
  @TempDir
  private Path disk;

  @Test
  void removesOnlyLeaderIfNoVoterIsKnown() throws IOException {
    assertEquals(
        "{'leaderId':-1,'leaderEpoch':7,'votedId':2,'currentVoters':[],'data_version':0}",
        repair("{'leaderId':0,'leaderEpoch':7,'votedId':2,'currentVoters':[],'data_version':0}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'leaderId':0,'leaderEpoch':7,'currentVoters':[{'voterId':0}],'data_version':0}",
        "{'leaderId':0,'leaderEpoch':7,'votedId':-1,'data_version':1}",
        "{'leaderId': -1, 'leaderEpoch': 7, 'currentVoters': [], 'data_version': 0}",
        ""
      })
  void keepsEveryOtherState(String state) throws IOException {
    assertEquals(state, repair(state));
  }

  private String repair(String state) throws IOException {
    Path file = Files.createDirectory(disk.resolve("__cluster_metadata-0")).resolve("quorum-state");
    Files.writeString(file, state.replace('\'', '"'));
    QuorumStateRepair.forgetLeaderWithoutAddress(disk);
    return Files.readString(file).replace('"', '\'');
  }
}
