package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The programs that bundles contain as jars. The build compiles each jar from one package in the
 * module {@code runtime}.
 */
public enum BundledProgram {
  NODE(
      "node",
      "runs in Kafka's pods. It decides whether a controller may format an empty disk, reports",
      "readiness as a Java agent, and replaces Kafka's SSL engine factory to reload certificates."),

  PROVISION(
      "provision",
      "is the provisioner. It applies the topics, users and ACLs of kafka.yaml to the cluster",
      "through Kafka's Admin API."),

  BACKUP(
      "backup",
      "runs in the backup and restore Jobs, on a broker's volumes. It links segment files for",
      "restic, and rebuilds deleted topics from them."),

  PLACEMENT(
      "placement",
      "has the provisioner's classes that backup.jar uses, mainly to place restored replicas.",
      "It is a separate jar because both would not fit into one ConfigMap."),

  RESTARTER(
      "restarter",
      "replaces outdated Kafka pods one at a time, through Kubernetes' Eviction API.",
      "It does not connect to Kafka.");

  /**
   * A jar, as it is written to a ConfigMap.
   *
   * @param sha256 the digest of the decoded bytes, in hex
   */
  public record Jar(String base64, String sha256) {
    public static Jar of(byte[] bytes) {
      return new Jar(
          Base64.getEncoder().encodeToString(bytes), HexFormat.of().formatHex(Checksum.of(bytes)));
    }
  }

  /**
   * Caches the jars so that each is read only once, although every environment of a kafka.yaml
   * needs the same jars.
   */
  private static final Map<BundledProgram, Jar> JARS = new ConcurrentHashMap<>();

  private final String packageName;
  private final String purpose;

  BundledProgram(String packageName, String... purpose) {
    this.packageName = packageName;
    this.purpose = String.join("\n", purpose);
  }

  public String packageName() {
    return packageName;
  }

  /** Returns the file name, which is also the ConfigMap key. */
  public String fileName() {
    return packageName + ".jar";
  }

  /**
   * Returns a description of the program. It starts with the jar's file name and is wrapped into
   * short lines.
   */
  public String description() {
    return fileName() + " " + purpose;
  }

  /** Returns the jar that was built with this version of the plugin. */
  public Jar jar() {
    String resource = "/io/github/kafkak3s/" + packageName + "/" + fileName();
    return JARS.computeIfAbsent(
        this, program -> Jar.of(Resources.readBytes(BundledProgram.class, resource)));
  }
}
