package io.github.kafkak3s.compiler.previous;

import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;
import io.github.kafkak3s.compiler.render.MembershipAnnotations;
import io.github.kafkak3s.compiler.version.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.BundledProgram.Jar;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.ProgramVersion;
import io.github.kafkak3s.compiler.version.ReleasedJars;
import io.github.kafkak3s.compiler.version.ReleasedProgram;
import io.github.kafkak3s.compiler.version.Upgrades;
import io.github.kafkak3s.compiler.version.VolumeVersion;
import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the versions of a bundle's parts. */
public final class VersionReader {
  private VersionReader() {}

  /** Rejects a bundle that this plugin would downgrade. */
  static void rejectNewerVersions(BundleFiles files) {
    levelsIn(files);
    volumeVersionIn(files);
    for (K8sObject map : files.objectsOfKind("ConfigMap")) {
      readVersion(map, VersionAnnotations.PROGRAM, ProgramVersion.values());
    }
    for (K8sObject policy : files.objectsOfKind(AdmissionPolicyRenderer.POLICY_KIND)) {
      readVersion(policy, VersionAnnotations.POLICY, AdmissionPolicyVersion.values());
    }
  }

  /** Reads the versions. If a merge has left different defaults versions, the oldest applies. */
  static OutputVersions read(
      String cluster,
      BundleFiles files,
      List<K8sObject> sets,
      List<K8sObject> poolConfigMaps,
      ManifestPool pool) {
    Level level = Collections.min(sets.stream().map(VersionReader::levelOf).toList());
    Level initialLevel =
        Collections.min(sets.stream().map(VersionReader::initialLevelOf).toList());
    Map<BundledProgram, ReleasedProgram> programs =
        ReleasedJars.findAmong(readJars(files, pool), level);
    boolean isJob = !Feature.NO_PROVISIONING_JOB.isIn(level)
        && !files.files().containsKey(cluster + "-provision-deployment.yaml");
    AdmissionPolicyVersion policy =
        files.objectsIn(cluster + "-validatingadmissionpolicy.yaml").stream()
            .map(VersionReader::policyVersionOf)
            .max(Comparator.naturalOrder())
            .orElse(Upgrades.NEWEST.admissionPolicy());
    boolean hasEarlyFormatGuard = Feature.FORMAT_GUARD.isIn(level)
        || poolConfigMaps.stream().noneMatch(map -> map.node().at("data", "format.policy") != null)
        || poolConfigMaps.stream().anyMatch(map -> map.node().at("binaryData", "node.jar") != null);
    return new OutputVersions(
        level,
        initialLevel,
        isJob ? ProgramVersion.JOB : deploymentVersionOf(programs),
        policy,
        volumeVersionIn(files),
        programs,
        hasEarlyFormatGuard,
        sets.stream().anyMatch(VersionReader::hasAgent));
  }

  /** Returns whether a StatefulSet was generated with the agent. A patch can still remove it. */
  public static boolean hasAgent(K8sObject set) {
    return BundleFiles.annotationOf(set, VersionAnnotations.AGENT).isEmpty();
  }

  /** Returns the defaults version of each StatefulSet. */
  public static List<Level> levelsIn(BundleFiles files) {
    return files.objectsOfKind("StatefulSet").stream()
        .map(VersionReader::levelOf)
        .toList();
  }

  public static Level levelOf(K8sObject set) {
    return readVersion(set, VersionAnnotations.DEFAULTS, Level.values()).orElse(Level.INITIAL);
  }

  private static Level initialLevelOf(K8sObject set) {
    return readVersion(set, VersionAnnotations.FORMED_WITH, Level.values()).orElse(levelOf(set));
  }

  /**
   * Recognizes the version of a policy by its content, because the first three have no annotation.
   */
  public static AdmissionPolicyVersion policyVersionOf(K8sObject policy) {
    if (policy.node().at("metadata", "finalizers") == null) {
      return AdmissionPolicyVersion.FIRST;
    }
    boolean readsDrain = policy.node().scalarsAt("spec").stream()
        .anyMatch(expression -> expression.text().contains(MembershipAnnotations.DRAINING));
    return readsDrain ? AdmissionPolicyVersion.THIRD : AdmissionPolicyVersion.SECOND;
  }

  private static VolumeVersion volumeVersionIn(BundleFiles files) {
    return files.objectsOfKind("PersistentVolume").stream()
        .filter(volume -> volume.labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL))
        .map(volume -> readVersion(volume, VersionAnnotations.VOLUME, VolumeVersion.values())
            .orElse(VolumeVersion.FIRST))
        .max(Comparator.naturalOrder())
        .orElse(Upgrades.NEWEST.volumes());
  }

  private static ProgramVersion deploymentVersionOf(Map<BundledProgram, ReleasedProgram> programs) {
    // A released bundle can have backups without a provisioner.
    ReleasedProgram program =
        programs.getOrDefault(BundledProgram.PROVISION, programs.get(BundledProgram.BACKUP));
    if (program == null) {
      return Upgrades.NEWEST.provisioner();
    }
    // The backup program can have changed in a later release than the provisioner.
    if (Upgrades.NEWEST.provisioner().isBefore(program.version())) {
      return Upgrades.NEWEST.provisioner();
    }
    return program.version() == ProgramVersion.JOB
        ? ProgramVersion.INIT_CONTAINER
        : program.version();
  }

  /** Returns the jars that may belong to an earlier release. */
  private static List<Jar> readJars(BundleFiles files, ManifestPool pool) {
    List<Jar> jars = new ArrayList<>();
    for (K8sObject map : files.objectsOfKind("ConfigMap")) {
      BundleFiles.stringsAt(map, "binaryData").forEach((name, value) -> {
        if (ReleasedJars.mayBeOlderJar(name, value.text())) {
          jars.add(pool.decode(name, value.text())
              .orElseThrow(
                  () -> BundleFiles.unreadable(value.location(), name + " is not valid Base64")));
        }
      });
    }
    return jars;
  }

  private static <T> Optional<T> readVersion(K8sObject object, String key, T[] known) {
    return BundleFiles.annotationOf(object, key).map(value -> {
      int number = Digits.parseOrMinusOne(value.text(), 9);
      if (number < 1) {
        throw BundleFiles.unreadable(value.location(), key + " is not a version number");
      }
      if (number > known.length) {
        throw new UnusableBundleException(
            new Finding(
                InputRules.UNSUPPORTED_VERSION,
                Severity.ERROR,
                value.location(),
                "a newer plugin generated this bundle, and this plugin would downgrade it. %s is %s, but this plugin supports at most %s"
                    .formatted(key, number, known.length),
                "update kafka-k3s-maven-plugin. To go back to this plugin, revert the commit that upgraded the bundle"));
      }
      return known[number - 1];
    });
  }
}
