package io.github.kafkak3s.compiler.legacy;

import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Defaults.Level;
import io.github.kafkak3s.compiler.cluster.ProgramVersion;
import io.github.kafkak3s.compiler.cluster.ReleasedProgram;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Recognizes the jars of released plugin versions in committed bundles.
 *
 * <p>The plugin contains only their digests. A committed jar is kept if its digest is listed here.
 * Any other jar is replaced with the current jar, so {@code check} fails if a jar was modified.
 */
public final class ReleasedJars {
  /**
   * One released version of a program.
   *
   * @param newestLevel the newest defaults version that the program is compatible with
   */
  private record Release(
      BundledProgram program, ProgramVersion version, Level newestLevel, List<ReleasedJar> jars) {
    Release(BundledProgram program, ProgramVersion version, Level newestLevel, String sha256) {
      this(program, version, newestLevel, List.of(new ReleasedJar(program.fileName(), sha256)));
    }

    /** Returns whether the program has not changed since this release. */
    boolean isCurrent() {
      return jars.get(0).matches(program.jar());
    }
  }

  private record ReleasedJar(String fileName, String sha256) {
    boolean matches(BundledProgram.Jar jar) {
      return jar.fileName().equals(fileName) && jar.sha256().equals(sha256);
    }
  }

  private static final List<Release> RELEASES = List.of(
      new Release(
          BundledProgram.PROVISION,
          ProgramVersion.JOB,
          Level.SAFER_STARTUP,
          "33bc96f7fcc7c6aedbc71d383298fddd560d249986fd23969d9f644c4dece26e"),
      new Release(
          BundledProgram.PROVISION,
          ProgramVersion.INIT_CONTAINER,
          Level.IN_SYNC_READINESS,
          "4aad627f54efae5c46164508e5b7b55a3e2c455fcc375d761fa21e2219d12e08"),
      new Release(
          BundledProgram.PROVISION,
          ProgramVersion.INIT_CONTAINER,
          Level.CERTIFICATE_RELOAD,
          "049f51145bbd5c6af2367ed951a77f1b5a6dfb68ed3174030f0036838c5717c2"),
      new Release(
          BundledProgram.NODE,
          ProgramVersion.INIT_CONTAINER,
          Level.READINESS_AGENT,
          "a4dad8030ede2a713f204afecd9edb5be7522e743ef32fb032efa0925e113e1b"),
      new Release(
          BundledProgram.NODE,
          ProgramVersion.INIT_CONTAINER,
          Level.CERTIFICATE_RELOAD,
          "479b7065bed14802408250e03904ee8a9c5ab1f5c0710d52806810f86c378048"),
      new Release(
          BundledProgram.NODE,
          ProgramVersion.FIRST_MOVER,
          Level.PROGRAM_CONFIG_MAPS,
          "6f8ec952bf063fbd94bc360d47fd754808a4ce5861db8ead5b21edfbc7bd3588"),
      new Release(
          BundledProgram.PROVISION,
          ProgramVersion.FIRST_MOVER,
          Level.PROGRAM_CONFIG_MAPS,
          "466e668cbaea27f38cfa0261888198d1efc22fb18b73d0cdbf4c0353f17d1972"),
      new Release(
          BundledProgram.BACKUP,
          ProgramVersion.FIRST_MOVER,
          Level.PROGRAM_CONFIG_MAPS,
          "41ea3a36e4045fd30fa1af8c07432dce18b731487645b72dd2bd984e0be51e93"),
      new Release(
          BundledProgram.PROVISION,
          ProgramVersion.ONE_PASS,
          Level.LIVE_READINESS,
          "654925b29f0d8d15d635167d865d41592cc41dace833276a9284a97186b7c859"),
      new Release(
          BundledProgram.BACKUP,
          ProgramVersion.ONE_PASS,
          Level.LIVE_READINESS,
          List.of(
              new ReleasedJar(
                  "backup.jar", "cb14bf41ce8e3a03ebb4270f534302a892045f34f453d178194a44e011c44f31"),
              new ReleasedJar(
                  ReleasedProgram.PLACEMENT_JAR,
                  "bf0ac85db780d34f07d779317cb351d68690f869792d7fdbd5f1619d8c79a2da"))),
      new Release(
          BundledProgram.RESTARTER,
          ProgramVersion.ONE_PASS,
          Level.LIVE_READINESS,
          "913f8e4a4f19100e08401bbb0e7cc8e382b46b659595728951514d6816d00a9e"),
      new Release(
          BundledProgram.PROVISION,
          ProgramVersion.FIRST_WATCHER,
          Level.LIVE_READINESS,
          "dd6707c6b0750a1e6d2f4c555a00fea79fc5014b8ab25b8947c749e42a8e8904"),
      new Release(
          BundledProgram.BACKUP,
          ProgramVersion.FIRST_WATCHER,
          Level.LIVE_READINESS,
          List.of(
              new ReleasedJar(
                  "backup.jar", "3bb975af490f51abf9f06486e2bd815f2edbfa77ba62616756a6a29a606bf933"),
              new ReleasedJar(
                  ReleasedProgram.PLACEMENT_JAR,
                  "37f00879baeed14db5bca4d43b7c4246ed7a789019ed3b54af753f9a748ede2d"))),
      new Release(
          BundledProgram.RESTARTER,
          ProgramVersion.FIRST_WATCHER,
          Level.LIVE_READINESS,
          "fb8ca102934a779f4c4d4b258a1364a29f5a0cbe9534c554e1cc4c3e2b562010"));

  private ReleasedJars() {}

  /**
   * Returns defaults that keep the released programs of a committed bundle.
   *
   * @param configMaps the text of the bundle's ConfigMaps
   * @param provisioner the text of the provisioner's Job or Deployment; empty if there is neither
   */
  public static Defaults keepIn(
      Defaults defaults, Collection<String> configMaps, String provisioner) {
    Map<BundledProgram, ReleasedProgram> programs = findInConfigMaps(configMaps, defaults.level());
    boolean isJob = defaults.hasProvisionJob() && !provisioner.contains("\nkind: Deployment\n");
    return defaults.withProvisionerAndJars(
        isJob ? ProgramVersion.JOB : deploymentVersionOf(programs), programs);
  }

  /**
   * Returns the version of a program, given its first jar in Base64. Returns empty for a modified
   * jar, and for the jar of a later release.
   */
  public static Optional<ProgramVersion> versionOf(BundledProgram program, String base64) {
    if (program.jar().base64().equals(base64)) {
      return Optional.of(ProgramVersion.CURRENT);
    }
    return decode(program.fileName(), base64)
        .flatMap(jar -> RELEASES.stream()
            .filter(release -> release.jars().get(0).matches(jar))
            .map(Release::version)
            .findFirst());
  }

  private static Map<BundledProgram, ReleasedProgram> findInConfigMaps(
      Collection<String> configMaps, Level level) {
    Map<BundledProgram, ReleasedProgram> programs = new EnumMap<>(BundledProgram.class);
    Map<String, List<BundledProgram.Jar>> committed = new HashMap<>();
    for (Release release : RELEASES) {
      if (level.compareTo(release.newestLevel()) > 0 || release.isCurrent()) {
        continue;
      }
      List<BundledProgram.Jar> jars = new ArrayList<>();
      for (ReleasedJar released : release.jars()) {
        committed
            .computeIfAbsent(released.fileName(), name -> extractJars(configMaps, name))
            .stream()
            .filter(released::matches)
            .findFirst()
            .ifPresent(jars::add);
      }
      if (jars.size() == release.jars().size()) {
        programs.put(release.program(), new ReleasedProgram(release.version(), jars));
      }
    }
    return programs;
  }

  /** Returns the version of the provisioner's Deployment. */
  private static ProgramVersion deploymentVersionOf(Map<BundledProgram, ReleasedProgram> programs) {
    // A released bundle can have backups without a provisioner.
    ReleasedProgram program =
        programs.getOrDefault(BundledProgram.PROVISION, programs.get(BundledProgram.BACKUP));
    if (program == null) {
      return ProgramVersion.CURRENT;
    }
    return program.version() == ProgramVersion.JOB
        ? ProgramVersion.INIT_CONTAINER
        : program.version();
  }

  /**
   * Extracts the jars with a file name from the text of ConfigMaps. It searches for the line
   * instead of parsing YAML, so that it also works on files with merge conflict markers.
   */
  private static List<BundledProgram.Jar> extractJars(
      Collection<String> configMaps, String fileName) {
    String key = "\n  " + fileName + ": ";
    List<BundledProgram.Jar> jars = new ArrayList<>();
    for (String text : configMaps) {
      int start = text.indexOf(key);
      if (start >= 0) {
        int end = text.indexOf('\n', start + 1);
        decode(fileName, text.substring(start + key.length(), end < 0 ? text.length() : end))
            .ifPresent(jars::add);
      }
    }
    return jars;
  }

  private static Optional<BundledProgram.Jar> decode(String fileName, String base64) {
    try {
      return Optional.of(BundledProgram.Jar.of(fileName, Base64.getDecoder().decode(base64)));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }
}
