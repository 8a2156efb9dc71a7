package io.github.kafkak3s.node.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.format.FormatPermission.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests reading and writing the {@code may-format} file, using file contents that released versions
 * of the plugin have written.
 */
class FormatPermissionTest {
  private static final String WITH_IDENTITY =
      "the other controllers run and have all metadata\nid\n0@kafka-0:9093:directory\n";

  @TempDir
  Path disk;

  @Test
  void readsPermissionForNewCluster() throws IOException {
    FormatPermission permission =
        permissionWithContent("all controllers have empty disks: this is a new cluster\n");
    assertTrue(permission.hasReason(Reason.NEW_CLUSTER));
    assertFalse(permission.isBlank());
    assertEquals(Optional.empty(), permission.identity());
  }

  @Test
  void readsVoterIdentity() throws IOException {
    FormatPermission permission = permissionWithContent(WITH_IDENTITY);
    assertFalse(permission.hasReason(Reason.NEW_CLUSTER));
    assertEquals("id", permission.identity().orElseThrow().clusterId());
    assertEquals("0@kafka-0:9093:directory", permission.identity().orElseThrow().voters());
  }

  @Test
  void grantOverwritesBlankFileCreatedByAdministrator() throws IOException {
    FormatPermission permission = permissionWithContent("");
    assertTrue(permission.isBlank());
    permission.grant(
        Reason.QUORUM_CAUGHT_UP, Optional.of(new VoterIdentity("id", "0@kafka-0:9093:directory")));
    assertEquals(WITH_IDENTITY.lines().toList(), Files.readAllLines(disk.resolve("may-format")));
  }

  private FormatPermission permissionWithContent(String content) throws IOException {
    Files.writeString(disk.resolve("may-format"), content);
    return new FormatPermission(disk);
  }
}
