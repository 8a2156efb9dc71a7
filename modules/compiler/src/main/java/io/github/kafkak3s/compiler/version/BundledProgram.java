package io.github.kafkak3s.compiler.version;

import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.jar.JarInputStream;
import java.util.stream.Stream;

/**
 * The programs that bundles contain as jars. The build compiles each program from one package in
 * the module {@code runtime} or {@code agent}.
 */
public enum BundledProgram {
  NODE("node", Part.NODE_JAR, "runs in Kafka's pods, with access to their disks"),

  PROVISION(
      "provision",
      Part.PROVISIONER,
      "is the provisioner, with full access to Kafka's Admin API",
      "create, change and delete topics, users, ACLs, quotas and group settings",
      "move replicas and leaders, and unregister removed brokers",
      "add controllers to the quorum, and set feature versions"),

  BACKUP(
      "backup",
      Part.BACKUP,
      "runs in the backup and restore Jobs, with access to Kafka and to the brokers' disks",
      "copy records to the backup repository with restic",
      "verify backups, and delete expired backups",
      "restore topics and consumer offsets, and delete an empty topic to restore it"),

  RESTARTER("restarter", Part.RESTARTER, "calls the Kubernetes API, and has no Kafka credentials");

  /**
   * A jar, as it is written to a ConfigMap.
   *
   * @param fileName the file name, which is also the ConfigMap key
   * @param sha256 the digest of the decoded bytes, in hex
   */
  public record Jar(String fileName, String base64, String sha256) {
    /** Returns the jar in a ConfigMap entry, or empty if the value is not Base64. */
    public static Optional<Jar> decode(String fileName, String base64) {
      try {
        return Optional.of(of(fileName, Base64.getDecoder().decode(base64)));
      } catch (IllegalArgumentException notBase64) {
        return Optional.empty();
      }
    }

    public static Jar of(String fileName, byte[] bytes) {
      return new Jar(
          fileName,
          Base64.getEncoder().encodeToString(bytes),
          HexFormat.of().formatHex(Checksum.of(bytes)));
    }
  }

  /**
   * Caches the jars so that each is read only once, although every environment of a kafka.yaml
   * needs the same jars.
   */
  private static final Map<BundledProgram, List<Jar>> JARS = new ConcurrentHashMap<>();

  /** Reads the jar on first use, because only the oldest bundles need it. */
  private static final class EmbeddedNode {
    static final Jar JAR = Jar.of(
        NODE.fileName(),
        Resources.readBytes(BundledProgram.class, "/io/github/kafkak3s/node/embedded-node.jar"));
  }

  private final String packageName;
  private final Part part;
  private final String access;
  private final String abilities;

  BundledProgram(String packageName, Part part, String access, String... abilities) {
    this.packageName = packageName;
    this.part = part;
    this.access = access;
    this.abilities = String.join("\n", abilities);
  }

  public Part part() {
    return part;
  }

  /**
   * Returns the version of the {@link #jars}: the version in which they were released, or else the
   * newest version.
   */
  ProgramVersion builtVersion() {
    return ReleasedJars.releasedVersionOf(this, jar()).orElseGet(Upgrades::newestProgramVersion);
  }

  public String packageName() {
    return packageName;
  }

  /** Returns the file name of the first jar. */
  public String fileName() {
    return packageName + ".jar";
  }

  /** Returns a verb phrase that states where the program runs and what it can access. */
  public String access() {
    return access;
  }

  /**
   * Returns the actions of the current program with the given Kafka nodes, each to follow "can".
   */
  public List<String> abilitiesOn(Collection<KafkaNode> nodes) {
    return abilities(
        ability -> nodes.stream().map(KafkaNode::agent).anyMatch(ability::isPossibleFor));
  }

  /** Returns all actions of the current program, each to follow "can". */
  public List<String> abilities() {
    return abilities(ability -> true);
  }

  private List<String> abilities(Predicate<NodeAbility> filter) {
    return switch (this) {
      case NODE ->
        Stream.of(NodeAbility.values()).filter(filter).map(NodeAbility::text).toList();
      case RESTARTER ->
        Stream.of(RestarterAbility.values()).map(RestarterAbility::text).toList();
      case PROVISION, BACKUP -> abilities.lines().toList();
    };
  }

  /** Returns the first of the {@link #jars}. Its digest identifies the whole program. */
  public Jar jar() {
    return jars().get(0);
  }

  /**
   * Returns the jars that were built with this version of the plugin. The manifest of each jar
   * names the next jar.
   */
  public List<Jar> jars() {
    return JARS.computeIfAbsent(this, BundledProgram::readJars);
  }

  /**
   * Returns the smaller {@code node.jar} for bundles without {@link Feature#PROGRAM_CONFIG_MAPS},
   * which embed it in the ConfigMap of each pool.
   */
  public static Jar embeddedNodeJar() {
    return EmbeddedNode.JAR;
  }

  /** Returns the plugin's own jar with the given name and content, without computing a digest. */
  public static Optional<Jar> findJar(String fileName, String base64) {
    return Stream.of(values())
        .filter(program -> fileName.startsWith(program.packageName))
        .flatMap(program -> program.jars().stream())
        .filter(jar -> jar.fileName().equals(fileName) && jar.base64().equals(base64))
        .findFirst();
  }

  private List<Jar> readJars() {
    List<Jar> jars = new ArrayList<>();
    String name = fileName();
    while (name != null) {
      byte[] bytes = Resources.readBytes(
          BundledProgram.class, "/io/github/kafkak3s/" + packageName + "/" + name);
      jars.add(Jar.of(name, bytes));
      try (JarInputStream jar = new JarInputStream(new ByteArrayInputStream(bytes), false)) {
        name = jar.getManifest().getMainAttributes().getValue("Class-Path");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return List.copyOf(jars);
  }
}
