package io.github.kafkak3s.sequences;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.backup.EmptyRepository;
import io.github.kafkak3s.brokers.local.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.stream.Collectors;

/** The share with the restic repository, and the restic executable that the pods use. */
final class BackupStorage {
  private final Path restic;
  private final Path share;
  private final Path hidden;
  private final Path spare;

  /** Prepares an empty share below the directory that replaces the pods' root directory. */
  BackupStorage(Path root) throws IOException, GeneralSecurityException {
    share = Files.createDirectories(root.resolve("var/lib/kafka-k3s-repository"));
    hidden = root.resolve("hidden-repository");
    spare = root.resolve("spare-repository");
    EmptyRepository.write(spare);
    restic = Files.createDirectories(root.resolve("opt/kafka-k3s")).resolve("restic");
    // restic rejects a period of zero, which the pruning Job gets to let time pass.
    Files.writeString(restic, """
        #!/bin/sh
        for argument; do
          shift
          [ "$argument" != init ] || exec mv -T '%s' '%s'
          [ "$argument" != --keep-within=0h ] || argument=--keep-last=1
          set -- "$@" "$argument"
        done
        RESTIC_PASSWORD=%s GOMAXPROCS=1 exec restic --no-cache "$@"
        """.formatted(spare, share, EmptyRepository.PASSWORD));
    Files.setPosixFilePermissions(restic, PosixFilePermissions.fromString("rwx------"));
  }

  boolean isHidden() {
    return Files.exists(hidden);
  }

  void hide() throws IOException, GeneralSecurityException {
    if (isHidden()) {
      return;
    }
    Files.move(share, hidden);
    Files.createDirectory(share);
    if (!Files.exists(spare)) {
      EmptyRepository.write(spare);
    }
  }

  /** Brings the repository back. Anything that was written in its place disappears. */
  void reveal() throws IOException {
    if (isHidden()) {
      RunDirectory.deleteRecursively(share);
      Files.move(hidden, share);
    }
  }

  /** Returns the restore points on the share, each of which is the second after its snapshot. */
  Set<Instant> restorePoints() throws IOException, InterruptedException {
    if (!Files.exists(share.resolve("config"))) {
      return Set.of();
    }
    Process process = new ProcessBuilder(
            restic.toString(),
            "--repo=" + share,
            "snapshots",
            "--json",
            "--no-lock",
            "--host=kafka-0")
        .redirectErrorStream(true)
        .start();
    String json = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), json);
    return Namespace.parse(json).itemsAt().stream()
        .map(snapshot -> OffsetDateTime.parse(snapshot.textAt("time")).toInstant())
        .map(time -> time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1))
        .collect(Collectors.toSet());
  }
}
