package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.version.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/** A bundle as a released plugin generated it: one test case at one defaults version. */
public record ReleasedBundle(String name, Level level) {
  /** The name of the test case that has the first version of the admission policy. */
  static final String ADMISSION_POLICY_CASE = "admission-policy";

  /**
   * The name of the test case in which a patch sets a variable that the container's command also
   * sets.
   */
  static final String PATCHED_VARIABLE_CASE = "patched-variable";

  static final String END_TO_END_CASE = "end-to-end";

  static final String BACKUP_CASE = "backup";

  static final String UNATTENDED_CASE = "unattended";

  static final String SEVERAL_POOLS_CASE = "several-pools";

  static Stream<ReleasedBundle> all() throws IOException {
    return CaseFiles.cases("released").stream()
        .map(directory -> directory.getFileName().toString())
        .flatMap(name -> Stream.of(Level.values())
            .map(level -> new ReleasedBundle(name, level))
            .filter(each -> Files.exists(each.checksumFile()) || each.isStoredInFull()));
  }

  /** Returns one bundle of each defaults version. A bundle that is stored in full is preferred. */
  public static Stream<ReleasedBundle> sample() throws IOException {
    Map<Level, ReleasedBundle> byLevel = new EnumMap<>(Level.class);
    all()
        .filter(ReleasedBundle::isStoredInFull)
        .forEach(each -> byLevel.putIfAbsent(each.level, each));
    all().forEach(each -> byLevel.putIfAbsent(each.level, each));
    return byLevel.values().stream();
  }

  /** Returns the bundles that are not in the {@linkplain #sample sample}, for the slow tests. */
  public static Stream<ReleasedBundle> allExceptSample() throws IOException {
    List<ReleasedBundle> sample = sample().toList();
    return all().filter(each -> !sample.contains(each));
  }

  Path directory() {
    return CaseFiles.groupDirectory("released").resolve(name);
  }

  Path checksumFile() {
    return directory().resolve("level-" + level.number() + ".sha256");
  }

  /**
   * Returns whether the fixture stores the full files for this defaults version, rather than only
   * checksums.
   */
  private boolean isStoredInFull() {
    Level whole = switch (name) {
      case ADMISSION_POLICY_CASE -> Level.IN_SYNC_READINESS;
      case PATCHED_VARIABLE_CASE, "drill" -> Level.READINESS_AGENT;
      case END_TO_END_CASE -> Level.CERTIFICATE_RELOAD;
      case BACKUP_CASE, SEVERAL_POOLS_CASE -> Level.PROGRAM_CONFIG_MAPS;
      case UNATTENDED_CASE, "backup-without-topics", "upgrade", "memory", "overload" ->
        Level.LIVE_READINESS;
      case "limits", "power-cut" -> Level.OVERLOAD_PROTECTION;
      case "lost-server", "synced-restore" -> Level.DISK_FAILURES;
      case "declared-volumes", "dns-outages" -> Level.DNS_OUTAGES;
      case "clock-safe-backups", "partial-failures" -> Level.PARTIAL_FAILURES;
      case "rejected-writes", "space-guard" -> Level.AGENT_HEALTH;
      case "unmodified-kafka", "with-agent", "without-programs" -> Level.OPTIONAL_AGENT;
      case "free-space-check", "readiness-scripts", "stale-dns-answers" -> Level.UNATTENDED_KAFKA;
      default -> Level.INITIAL;
    };
    return level == whole && Files.exists(directory().resolve("deploy/images.txt"));
  }

  public DynamicTest toDynamicTest(Executable test) {
    return dynamicTest(name + " at level " + level.number(), test);
  }
}
