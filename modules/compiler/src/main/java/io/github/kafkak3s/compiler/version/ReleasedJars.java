package io.github.kafkak3s.compiler.version;

import io.github.kafkak3s.compiler.version.BundledProgram.Jar;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes the jars of released plugin versions by the digests in {@code released-jars.txt}. A
 * bundle keeps only those jars, so {@code check} fails if a jar was modified.
 */
public final class ReleasedJars {
  record Release(BundledProgram program, ProgramVersion version, Level newestLevel) {}

  /** The digests of each release's jars by file name, with the first jar first. */
  static final Map<Release, Map<String, String>> DIGESTS = readDigests();

  private ReleasedJars() {}

  private static Map<Release, Map<String, String>> readDigests() {
    Map<Release, Map<String, String>> digests = new LinkedHashMap<>();
    for (String line :
        Resources.readText(ReleasedJars.class, "released-jars.txt").lines().toList()) {
      if (!line.startsWith("#")) {
        String[] cells = line.split(" +");
        Release release = new Release(
            BundledProgram.valueOf(cells[0]),
            ProgramVersion.valueOf(cells[1]),
            Level.valueOf(cells[2]));
        digests.computeIfAbsent(release, any -> new LinkedHashMap<>()).put(cells[3], cells[4]);
      }
    }
    return digests;
  }

  /** Returns whether a ConfigMap entry may be an older jar, without computing its digest. */
  public static boolean mayBeOlderJar(String fileName, String base64) {
    return DIGESTS.keySet().stream()
        .anyMatch(release -> DIGESTS.get(release).containsKey(fileName)
            && release.version() != release.program().builtVersion()
            && !release.program().jar().base64().equals(base64));
  }

  /** Returns the complete programs among the jars that are older than the plugin's own. */
  public static Map<BundledProgram, ReleasedProgram> findAmong(List<Jar> committed, Level level) {
    Map<BundledProgram, ReleasedProgram> programs = new EnumMap<>(BundledProgram.class);
    DIGESTS.forEach((release, digests) -> {
      List<Jar> jars = new ArrayList<>();
      digests.forEach((name, sha256) -> committed.stream()
          .filter(jar -> jar.fileName().equals(name) && jar.sha256().equals(sha256))
          .findFirst()
          .ifPresent(jars::add));
      if (jars.size() == digests.size()
          && level.compareTo(release.newestLevel()) <= 0
          && release.version() != release.program().builtVersion()) {
        programs.put(release.program(), new ReleasedProgram(release.version(), jars));
      }
    });
    return programs;
  }

  /** Returns the version of one of a program's jars, or empty if it is modified or unknown. */
  public static Optional<ProgramVersion> versionOf(BundledProgram program, Jar jar) {
    boolean isEmbeddedNodeJar =
        program == BundledProgram.NODE && jar.equals(BundledProgram.embeddedNodeJar());
    if (program.jars().contains(jar) || isEmbeddedNodeJar) {
      return Optional.of(program.builtVersion());
    }
    return releasedVersionOf(program, jar);
  }

  /** Returns the first version in which a jar was released, or empty if it is unreleased. */
  static Optional<ProgramVersion> releasedVersionOf(BundledProgram program, Jar jar) {
    return DIGESTS.keySet().stream()
        .filter(release -> release.program() == program)
        .filter(release -> jar.sha256().equals(DIGESTS.get(release).get(jar.fileName())))
        .map(Release::version)
        .findFirst();
  }

  /**
   * Returns whether a jar is named like a part of a program, but is neither released nor the
   * plugin's own.
   */
  public static boolean isUnknown(Jar jar) {
    return Stream.of(BundledProgram.values())
        .filter(
            program -> jar.fileName().matches(program.packageName() + "(-[0-9]+-[0-9a-f]+)?\\.jar"))
        .anyMatch(program -> versionOf(program, jar).isEmpty());
  }
}
