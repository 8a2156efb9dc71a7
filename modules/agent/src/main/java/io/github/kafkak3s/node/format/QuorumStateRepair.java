package io.github.kafkak3s.node.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Works around a Kafka bug that affects the new nodes of a scale-up. A node without a voter list
 * that follows a static quorum stores the leader's id, but not its address. After a restart, it
 * exits on the leader's first response with "Expected to be Follower", until the next election.
 *
 * <p>Without the stored id, the node discovers the leader through its bootstrap servers, as it did
 * at its first start. This is safe for Raft, which depends only on the stored epoch and vote.
 */
public final class QuorumStateRepair {
  private static final String LEADER_FIELD = "leaderId";
  private static final int NO_LEADER = -1;

  private QuorumStateRepair() {}

  /** Removes the leader from a quorum state that has no voters. Kafka must not be running. */
  public static void forgetLeaderWithoutAddress(Path metadataDirectory) throws IOException {
    Path file =
        metadataDirectory.resolve(FormatGuard.METADATA_LOG_DIRECTORY).resolve("quorum-state");
    if (!Files.exists(file)) {
      return;
    }
    ObjectMapper json = new ObjectMapper();
    JsonNode state = json.readTree(file.toFile());
    // Only the state of a static quorum has this field.
    JsonNode voters = state.path("currentVoters");
    boolean hasLeader = state.path(LEADER_FIELD).asInt(NO_LEADER) != NO_LEADER;
    if (!hasLeader || !voters.isArray() || !voters.isEmpty()) {
      return;
    }
    ((ObjectNode) state).put(LEADER_FIELD, NO_LEADER);
    SyncedFiles.write(file, json.writeValueAsString(state));
    System.out.println("Removed the leader from " + file + ", because its address is unknown.");
  }
}
