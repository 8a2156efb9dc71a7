package io.github.kafkak3s.compiler.legacy;

import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Defaults.Level;
import io.github.kafkak3s.compiler.cluster.Defaults.ProvisionerVersion;
import java.util.Base64;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes the jars of released plugin versions in committed bundles.
 *
 * <p>The plugin contains only their digests. A committed jar is kept if its digest is listed here.
 * Any other jar is replaced with the current jar, so {@code check} fails if a jar was modified.
 */
public final class ReleasedJars {
  /**
   * The digest of a released jar, and the newest defaults version that the jar is compatible with.
   */
  private record ReleasedJar(BundledProgram program, Level newestLevel, String sha256) {}

  private static final String FIRST_MOVER_SHA256 =
      "466e668cbaea27f38cfa0261888198d1efc22fb18b73d0cdbf4c0353f17d1972";

  private static final String ONE_PASS_SHA256 =
      "654925b29f0d8d15d635167d865d41592cc41dace833276a9284a97186b7c859";

  private static final List<ReleasedJar> RELEASED_JARS = List.of(
      new ReleasedJar(
          BundledProgram.NODE,
          Level.READINESS_AGENT,
          "a4dad8030ede2a713f204afecd9edb5be7522e743ef32fb032efa0925e113e1b"),
      new ReleasedJar(
          BundledProgram.NODE,
          Level.CERTIFICATE_RELOAD,
          "479b7065bed14802408250e03904ee8a9c5ab1f5c0710d52806810f86c378048"),
      new ReleasedJar(
          BundledProgram.PROVISION,
          Level.SAFER_STARTUP,
          "33bc96f7fcc7c6aedbc71d383298fddd560d249986fd23969d9f644c4dece26e"),
      new ReleasedJar(
          BundledProgram.PROVISION,
          Level.IN_SYNC_READINESS,
          "4aad627f54efae5c46164508e5b7b55a3e2c455fcc375d761fa21e2219d12e08"),
      new ReleasedJar(
          BundledProgram.PROVISION,
          Level.CERTIFICATE_RELOAD,
          "049f51145bbd5c6af2367ed951a77f1b5a6dfb68ed3174030f0036838c5717c2"),
      new ReleasedJar(
          BundledProgram.NODE,
          Level.PROGRAM_CONFIG_MAPS,
          "6f8ec952bf063fbd94bc360d47fd754808a4ce5861db8ead5b21edfbc7bd3588"),
      new ReleasedJar(BundledProgram.PROVISION, Level.PROGRAM_CONFIG_MAPS, FIRST_MOVER_SHA256),
      new ReleasedJar(
          BundledProgram.BACKUP,
          Level.PROGRAM_CONFIG_MAPS,
          "41ea3a36e4045fd30fa1af8c07432dce18b731487645b72dd2bd984e0be51e93"),
      new ReleasedJar(BundledProgram.PROVISION, Level.LIVE_READINESS, ONE_PASS_SHA256),
      new ReleasedJar(
          BundledProgram.BACKUP,
          Level.LIVE_READINESS,
          "cb14bf41ce8e3a03ebb4270f534302a892045f34f453d178194a44e011c44f31"),
      new ReleasedJar(
          BundledProgram.PLACEMENT,
          Level.LIVE_READINESS,
          "bf0ac85db780d34f07d779317cb351d68690f869792d7fdbd5f1619d8c79a2da"),
      new ReleasedJar(
          BundledProgram.RESTARTER,
          Level.LIVE_READINESS,
          "913f8e4a4f19100e08401bbb0e7cc8e382b46b659595728951514d6816d00a9e"));

  private ReleasedJars() {}

  /**
   * Returns defaults that keep the released programs of a committed bundle.
   *
   * @param configMaps the text of the bundle's ConfigMaps
   * @param provisioner the text of the provisioner's Job or Deployment; empty if there is neither
   */
  public static Defaults keepIn(
      Defaults defaults, Collection<String> configMaps, String provisioner) {
    Map<BundledProgram, BundledProgram.Jar> jars = findInConfigMaps(configMaps, defaults.level());
    boolean isJob = defaults.hasProvisionJob() && !provisioner.contains("\nkind: Deployment\n");
    return defaults.withProvisionerAndJars(
        isJob ? ProvisionerVersion.JOB : provisionerVersionOf(jars), jars);
  }

  /**
   * Returns the released jars in a bundle.
   *
   * @param configMaps the text of the bundle's committed ConfigMaps
   */
  public static Map<BundledProgram, BundledProgram.Jar> findInConfigMaps(
      Collection<String> configMaps, Level level) {
    Map<BundledProgram, BundledProgram.Jar> jars = new EnumMap<>(BundledProgram.class);
    for (BundledProgram program : BundledProgram.values()) {
      Set<String> digests = RELEASED_JARS.stream()
          .filter(release ->
              release.program() == program && level.compareTo(release.newestLevel()) <= 0)
          .map(ReleasedJar::sha256)
          .collect(Collectors.toSet());
      if (!digests.isEmpty()) {
        configMaps.stream()
            .flatMap(text -> extractJar(text, program).stream())
            .filter(jar -> digests.contains(jar.sha256()))
            .findFirst()
            .ifPresent(jar -> jars.put(program, jar));
      }
    }
    return jars;
  }

  /**
   * Returns the version of a provisioner Deployment.
   *
   * @param jars the released jars that the bundle keeps
   */
  public static ProvisionerVersion provisionerVersionOf(
      Map<BundledProgram, BundledProgram.Jar> jars) {
    BundledProgram.Jar jar = jars.get(BundledProgram.PROVISION);
    if (jar == null) {
      // A released bundle can have backups without a provisioner.
      return jars.containsKey(BundledProgram.BACKUP)
          ? ProvisionerVersion.ONE_PASS
          : ProvisionerVersion.CURRENT;
    }
    return switch (jar.sha256()) {
      case ONE_PASS_SHA256 -> ProvisionerVersion.ONE_PASS;
      case FIRST_MOVER_SHA256 -> ProvisionerVersion.FIRST_MOVER;
      default -> ProvisionerVersion.INIT_CONTAINER;
    };
  }

  /**
   * Extracts a jar from a ConfigMap's text. It searches for the line instead of parsing YAML, so
   * that it also works on files with merge conflict markers.
   */
  private static Optional<BundledProgram.Jar> extractJar(String configMap, BundledProgram program) {
    String key = "\n  " + program.fileName() + ": ";
    int start = configMap.indexOf(key);
    if (start < 0) {
      return Optional.empty();
    }
    int end = configMap.indexOf('\n', start + 1);
    String base64 = configMap.substring(start + key.length(), end < 0 ? configMap.length() : end);
    try {
      return Optional.of(BundledProgram.Jar.of(Base64.getDecoder().decode(base64)));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }
}
