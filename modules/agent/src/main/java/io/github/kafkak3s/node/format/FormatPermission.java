package io.github.kafkak3s.node.format;

import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The file {@code may-format}, which records that a controller may format its disk.
 *
 * <p>The file survives restarts and is deleted once the disk is formatted. It does not expire,
 * because an unformatted controller neither votes nor acknowledges records. Its first line is the
 * reason. In a dynamic quorum, the next two lines are the cluster id and the voters. An
 * administrator grants permission by creating an empty file.
 */
public final class FormatPermission {
  /**
   * The reasons why a controller may format its disk. The text of each reason is stored on disk and
   * must not change.
   */
  public enum Reason {
    NEW_CLUSTER("all controllers have empty disks: this is a new cluster"),
    QUORUM_CAUGHT_UP("the other controllers run and have all metadata"),
    ADMINISTRATOR("a person has allowed it");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  private final Path file;

  public FormatPermission(Path metadataDirectory) {
    this.file = metadataDirectory.resolve("may-format");
  }

  boolean exists() {
    return Files.exists(file);
  }

  /** Returns whether the file exists but is blank, which means that an administrator created it. */
  boolean isBlank() throws IOException {
    return exists() && Files.size(file) == 0;
  }

  boolean hasReason(Reason reason) throws IOException {
    return Files.readAllLines(file).contains(reason.text);
  }

  Optional<VoterIdentity> identity() throws IOException {
    List<String> lines = Files.readAllLines(file);
    return lines.size() < 3
        ? Optional.empty()
        : Optional.of(new VoterIdentity(lines.get(1), lines.get(2)));
  }

  /** Writes the file atomically. */
  public void grant(Reason reason, Optional<VoterIdentity> identity) throws IOException {
    List<String> lines = new ArrayList<>(List.of(reason.text));
    identity.ifPresent(voter -> lines.addAll(List.of(voter.clusterId(), voter.voters())));
    SyncedFiles.write(file, String.join("\n", lines) + "\n");
  }

  void delete() throws IOException {
    SyncedFiles.deleteIfExists(file);
  }
}
