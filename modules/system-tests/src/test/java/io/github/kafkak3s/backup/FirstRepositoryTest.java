package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.cluster.FirstRepository;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.RepositoryException;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.Restic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the nightly Jobs of a cluster whose repository is not found. */
@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("slow")
@Tag("long")
class FirstRepositoryTest {
  private static final List<String> NIGHTLY_COMMANDS = List.of("prune", "verify");

  @TempDir
  Path directory;

  @Test
  void nightlyJobsCreateOnlyTheFirstRepository() throws Exception {
    try (InProcessBackups cluster = new InProcessBackups()) {
      cluster.startBrokers(1);
      assertUnusableAddressFails(cluster);

      assertContains("Creating the repository", cluster.run(0, "verify", at(directory, "other")));
      assertContains("Creating the repository", cluster.run(0, "prune"));
      assertContains("no backups of a lost cluster", cluster.run(0, "check"));

      assertWrongPasswordFails(cluster);
      assertMissingRepositoryFails(cluster, cluster.repository("mistyped"));
      Files.move(cluster.repository("repository"), cluster.repository("hidden"));
      assertMissingRepositoryFails(cluster, cluster.repository("repository"));

      Files.move(cluster.repository("hidden"), cluster.repository("repository"));
      assertContains("The expired backups are deleted", cluster.run(0, "prune"));
    }
  }

  @Test
  void needsKafkaOnlyIfRepositoryIsNotFound() throws Exception {
    PropertyTree tree = PropertyTree.parse(at(directory, "repository"));
    tree.put("restic", ResticScript.write(directory));
    Settings withoutBrokers = new Settings(tree, Map.of());
    Report report = new Report(directory.resolve("report"), "", System.out);
    Restic restic = new Restic(withoutBrokers, Restic.SpaceCheck.NONE, report);

    RepositoryException failure = assertThrows(
        RepositoryException.class,
        () -> FirstRepository.createIfNeeded(withoutBrokers, restic, report, Duration.ZERO));
    assertContains("it is unknown whether the cluster had one", failure.getMessage());
    assertFalse(Files.exists(directory.resolve("repository")));

    String id = restic.createRepository();
    FirstRepository.createIfNeeded(withoutBrokers, restic, report, Duration.ZERO);
    assertEquals(id, restic.requireRepository());
  }

  /** Below a dangling link, a repository is not found and cannot be created. */
  private void assertUnusableAddressFails(InProcessBackups cluster) throws Exception {
    Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("no/disk"));
    for (String command : NIGHTLY_COMMANDS) {
      String log = cluster.run(1, command, at(link, "repository"));
      assertContains("Creating the repository", log);
      assertContains("Cannot open the repository", log);
    }
  }

  private void assertWrongPasswordFails(InProcessBackups cluster) throws Exception {
    Path restic = ResticScript.write(directory);
    Files.writeString(
        restic, Files.readString(restic).replace("RESTIC_PASSWORD=", "RESTIC_PASSWORD=wrong"));
    for (String command : NIGHTLY_COMMANDS) {
      assertContains("The password does not open", cluster.run(2, command, "restic=" + restic));
    }
  }

  private static void assertMissingRepositoryFails(InProcessBackups cluster, Path repository)
      throws Exception {
    for (String command : NIGHTLY_COMMANDS) {
      assertContains("There is no repository", cluster.run(2, command, "repository=" + repository));
      assertFalse(Files.exists(repository));
    }
  }

  private static String at(Path parent, String name) {
    return "repository=" + parent.resolve(name);
  }
}
