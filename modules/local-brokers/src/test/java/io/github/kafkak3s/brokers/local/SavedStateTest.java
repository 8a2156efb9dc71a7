package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedStateTest {

  @TempDir
  Path directory;

  private SavedState first;
  private Path disk;

  private SavedState open(String layout) throws IOException, LocalException {
    RunDirectory.acquire(directory).close();
    SavedState state = SavedState.persistent();
    state.open(directory, layout);
    return state;
  }

  @BeforeEach
  void runOnce() throws Exception {
    first = open("one node");
    first.put("password.shop", "secret");
    first.save();
    disk = Files.createDirectories(first.locateDisk(directory.resolve("pods/shop-0/data")));
  }

  @Test
  void nextRunHasSameValuesAndDisks() throws Exception {
    SavedState next = open("one node");
    assertEquals(Optional.of("secret"), next.get("password.shop"));
    assertTrue(next.reusesDisks() && Files.exists(disk));
  }

  @Test
  void resetBeforeTheStartKeepsCredentialsButNotDisks() throws Exception {
    SavedState next = SavedState.persistent();
    next.discardDisks();
    next.open(directory, "one node");
    assertEquals(Optional.of("secret"), next.get("password.shop"));
    assertFalse(next.reusesDisks() || Files.exists(disk));
  }

  @Test
  void otherLayoutKeepsCredentialsAndSetsDisksAside() throws Exception {
    assertEquals(Optional.of("secret"), open("three nodes").get("password.shop"));
    assertFalse(Files.exists(disk));

    assertTrue(open("one node").reusesDisks());
    assertTrue(Files.exists(disk));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "password.shop=other", "a=\\u12"})
  void damagedFileStartsFromScratch(String text) throws Exception {
    Files.writeString(directory.resolve("saved/state.properties"), text);
    assertEquals(Optional.empty(), open("one node").get("password.shop"));
    assertFalse(Files.exists(disk));
  }

  @Test
  void restoresValuesAfterClean() throws Exception {
    RunDirectory.deleteRecursively(directory.resolve("saved"));
    first.open(directory, "one node");
    first.save();
    assertFalse(first.reusesDisks());
    assertEquals(Optional.of("secret"), open("one node").get("password.shop"));
  }

  @Test
  @Requires(Requirement.POSIX)
  void onlyOwnerCanRead() throws IOException {
    assertEquals(
        "rwx------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("saved"))));
  }
}
