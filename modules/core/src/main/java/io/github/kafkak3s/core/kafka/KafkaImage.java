package io.github.kafkak3s.core.kafka;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The built-in behaviour of a Kafka container image, as described in {@code images.txt}. There is
 * one instance per entry in that file. An image is identified by the end of its repository name,
 * regardless of the registry. Methods return empty values if the entry lacks the information.
 */
public final class KafkaImage {
  private static final List<KafkaImage> ALL =
      ImageTableEntry.readAllByName().values().stream().map(KafkaImage::new).toList();

  /** Any image that is not listed, whose behaviour is unknown. */
  public static final KafkaImage UNKNOWN = ALL.get(0);

  public static final KafkaImage APACHE = of("apache/kafka");
  public static final KafkaImage CONFLUENT = of("confluentinc/cp-kafka");
  public static final KafkaImage BITNAMI = of("bitnami/kafka");

  private static final Pattern MINOR_VERSION = Pattern.compile("v?([0-9]+\\.[0-9]+)(?![0-9]).*");

  private static final Pattern FULL_VERSION =
      Pattern.compile("v?([0-9]+\\.[0-9]+\\.[0-9]+)(?![.0-9]).*");

  private final ImageTableEntry block;
  private final List<String> names;
  private final String prefix;

  private KafkaImage(ImageTableEntry block) {
    this.block = block;
    this.names = block.valuesOf("names");
    this.prefix = block.firstValueOf("prefix").orElse("");
  }

  public static List<KafkaImage> all() {
    return ALL;
  }

  /**
   * Returns the image for a repository such as {@code harbor.lan/hub/apache/kafka}, or
   * {@link #UNKNOWN}.
   */
  public static KafkaImage of(String repository) {
    for (KafkaImage image : ALL) {
      for (String name : image.names) {
        if (repository.equals(name) || repository.endsWith("/" + name)) {
          return image;
        }
      }
    }
    return UNKNOWN;
  }

  /**
   * Returns the image if kafka.yaml supports it. Supported images are JVM-based, maintained and
   * free to use with several brokers.
   */
  public static Optional<KafkaImage> findIfSupported(String repository) {
    KafkaImage image = of(repository);
    return image == APACHE || image == CONFLUENT && repository.endsWith("cp-kafka")
        ? Optional.of(image)
        : Optional.empty();
  }

  /** Returns the canonical repository name, or an empty string for an unknown image. */
  public String displayName() {
    return hasKnownEntrypoint() ? block.name() : "";
  }

  /** Returns whether the image's entrypoint behaviour is known. */
  public boolean hasKnownEntrypoint() {
    return this != UNKNOWN;
  }

  /**
   * Returns whether the entrypoint generates the whole properties file from all {@code KAFKA_}
   * environment variables.
   */
  public boolean mapsAllKafkaVariables() {
    return prefix.equals("KAFKA_");
  }

  public boolean isApache() {
    return block.rowContains("maker", "apache");
  }

  public boolean isConfluent() {
    return block.rowContains("maker", "confluent");
  }

  /**
   * Returns whether Kafka runs on a JVM started by Kafka's scripts. Assumed true for unknown
   * images.
   */
  public boolean hasJava() {
    return !hasKnownEntrypoint() || block.firstValueOf("java").isPresent();
  }

  /** Returns the directory of Kafka's scripts. */
  public String toolDirectory() {
    return block.firstValueOf("tools").orElse("");
  }

  /**
   * Returns the absolute path of one of Kafka's scripts, given a name such as
   * {@code kafka-storage}.
   */
  public String toolPath(String name) {
    return hasKnownEntrypoint()
        ? toolDirectory() + name + (block.rowContains("tools", ".sh") ? ".sh" : "")
        : APACHE.toolPath(name);
  }

  /** Returns whether Kafka's scripts are on the {@code PATH}. */
  public boolean hasToolsOnPath() {
    return block.rowContains("tools-on-path", "yes");
  }

  /** Returns the directory of the entrypoint's scripts and templates. */
  public String entrypointDirectory() {
    return block.firstValueOf("entrypoint").orElse("");
  }

  /** Returns the image's ENTRYPOINT and CMD, or an empty list for an unknown image. */
  public List<String> startCommand() {
    return block.valuesOf("command");
  }

  /** Returns the programs that the entrypoint needs to start Kafka. */
  public List<String> entrypointPrograms() {
    return block.valuesOf("starts");
  }

  /**
   * Returns the scripts and classes of the entrypoint that write {@link #generatedPropertiesFile}.
   * A start script may call them without the rest of the entrypoint.
   */
  public List<String> configuringSteps() {
    return block.valuesOf("configures");
  }

  /** Returns whether only some users may write to the image's config and log directories. */
  public boolean restrictsWriteAccess(String tag) {
    return block.valuesOf("writable-by", tag).contains("owner");
  }

  /** Returns whether members of group 0 may write to the image's config and log directories. */
  public boolean isWritableByRootGroup(String tag) {
    return block.valuesOf("writable-by", tag).contains("group-0");
  }

  /**
   * Returns whether a user other than root may be able to write to an absolute path, or to create
   * it, without a volume. Returns true for an unknown image.
   */
  public boolean mayBeWritable(String path) {
    List<String> own = block.valuesOf("writable");
    return own.isEmpty()
        || Stream.concat(own.stream(), Stream.of("/tmp", "/var/tmp", "/dev/shm", "/run"))
            .anyMatch(directory -> (path + "/").startsWith(directory + "/"));
  }

  /** Returns the path prefixes of programs that are specific to this image. */
  public List<String> imageSpecificPaths() {
    return block.valuesOf("own-paths");
  }

  /** Returns the directory that the entrypoint needs write access to. */
  public Optional<String> configDirectory() {
    return block.firstValueOf("config");
  }

  /** Returns the properties file that the entrypoint writes at each start. */
  public Optional<String> generatedPropertiesFile() {
    return block.firstValueOf("writes");
  }

  /** Returns the mounted properties files that the entrypoint looks for, in order of precedence. */
  public List<String> mountedPropertiesFiles() {
    return block.valuesOf("reads");
  }

  /** Returns the directories that the Dockerfile declares as VOLUME. */
  public List<String> volumes() {
    return block.valuesOf("volumes");
  }

  /** Returns the default directory for JVM and Kafka log files. */
  public Optional<String> logDirectory() {
    return block.firstValueOf("logs");
  }

  /** Returns the environment variables that set the cluster id, in order of precedence. */
  public List<String> clusterIdVariables() {
    return block.valuesOf("cluster-id");
  }

  /** Returns the cluster id that the entrypoint uses if none is set. */
  public Optional<String> defaultClusterId() {
    return block.firstValueOf("default-cluster-id");
  }

  /** Returns the user id of the newest tags, or 0 if unknown. */
  public long userId() {
    return Long.parseLong(userId("latest").orElse("0"));
  }

  /** Returns the user id that the given tag runs as. */
  public Optional<String> userId(String tag) {
    return block.valuesOf("user", tag).stream().findFirst();
  }

  /** Returns the shell behind {@code /bin/sh}: ash, bash or dash. */
  public String shell(String tag) {
    return String.join("", block.valuesOf("shell", tag));
  }

  /** Returns whether the tag's C library is musl, as in Alpine, rather than glibc. */
  public boolean usesMusl(String tag) {
    return block.valuesOf("libc", tag).contains("musl");
  }

  /** Returns the oldest Java release that the tag may contain, or 0 if it has no Java. */
  public int oldestJavaVersion(String tag) {
    return block.valuesOf("java", tag).stream()
        .mapToInt(Integer::parseInt)
        .findFirst()
        .orElse(0);
  }

  /** Returns the CPU architectures of a tag, using Kubernetes names. */
  public Set<String> architectures(String tag) {
    return Set.copyOf(block.valuesOf("architectures", tag));
  }

  /**
   * Returns whether the image itself may contain the file. Files in scratch directories are never
   * part of an image.
   */
  public boolean mayContainFile(String path) {
    return !startsWithAny(path, List.of("/tmp/", "/run/"))
        && (!hasKnownEntrypoint() || startsWithAny(path, block.valuesOf("holds")));
  }

  /** Returns whether the published image may contain a jar at the given absolute path. */
  public boolean mayContainJar(String path) {
    return startsWithAny(path, block.valuesOf("jars"));
  }

  /**
   * Returns whether the image itself may set the environment variable. Always true for unknown
   * images.
   */
  public boolean maySetVariable(String variable) {
    return !hasKnownEntrypoint() || startsWithAny(variable, UNKNOWN.block.valuesOf("set-by-known"));
  }

  /**
   * Returns the variables that the Dockerfile declares with an empty value. A start script can
   * assign them without {@code export}.
   */
  public List<String> emptyExportedVariables(String tag) {
    return block.valuesOf("exports", tag);
  }

  private static boolean startsWithAny(String text, List<String> prefixes) {
    return prefixes.stream().anyMatch(text::startsWith);
  }

  /** Returns whether only this image reads the environment variable. */
  public boolean isImageSpecificVariable(String variable) {
    return block.rowContains("own-variables", variable);
  }

  /**
   * Some environment variables hold a command that the entrypoint runs. For such a variable,
   * returns the name of the variable that receives the command's output.
   */
  public Optional<String> outputVariableOfCommand(String variable) {
    return Optional.ofNullable(block.parsePairs("commands").get(variable));
  }

  /**
   * Returns the Kafka property that the image derives from an environment variable: the prefix is
   * removed, the name is lower-cased, {@code _} becomes a dot, {@code __} becomes {@code _} and
   * {@code ___} becomes a hyphen.
   */
  public Optional<String> propertyForVariable(String variable) {
    String start = block.rowContains("short-names", variable) ? "KAFKA_" : prefix;
    if (!hasKnownEntrypoint()
        || !variable.startsWith(start)
        || variable.equals(start)
        || block.rowContains("no-options", variable)) {
      return Optional.empty();
    }
    String name = variable.substring(start.length()).toLowerCase(Locale.ROOT);
    name = name.replace('_', '.').replace("...", "-").replace("..", "_");
    for (Map.Entry<String, String> spelling : block.parsePairs("spellings").entrySet()) {
      name = name.replace(spelling.getKey(), spelling.getValue());
    }
    return Optional.of(name);
  }

  /** Returns the environment variable that sets a Kafka property in this image. */
  public Optional<String> variableForProperty(String option) {
    String name =
        option.replace("_", "__").replace("-", "___").replace('.', '_').toUpperCase(Locale.ROOT);
    return hasKnownEntrypoint() ? Optional.of(prefix + name) : Optional.empty();
  }

  /**
   * Returns the properties that the image sets by default, limited to properties that the release
   * defines.
   */
  public Map<String, String> defaultOptions(OptionCatalogue catalogue) {
    Map<String, String> options = block.parsePairs("options");
    options.keySet().removeIf(name -> catalogue.findBrokerProperty(name).isEmpty());
    return options;
  }

  /**
   * Returns the Kafka minor version, such as {@code 4.1}, that the given tag of this image
   * contains; empty if it cannot be determined.
   */
  public Optional<String> kafkaMinorVersion(String tag) {
    Matcher matcher = MINOR_VERSION.matcher(tag);
    return Optional.ofNullable(matcher.matches() ? matcher.group(1) : null)
        .map(line -> isConfluent() ? block.parsePairs("kafka-lines").get(line) : line);
  }

  /**
   * Returns the Kafka release in a tag such as {@code 4.3.2} or {@code 4.3.2-custom}; empty for
   * other tags, including Confluent's.
   */
  public Optional<KafkaRelease> release(String tag) {
    Matcher matcher = FULL_VERSION.matcher(tag);
    return isApache() && matcher.matches()
        ? KafkaReleases.find(matcher.group(1))
        : Optional.empty();
  }

  /**
   * Returns a message such as {@code cp-kafka 8.0.2 is Kafka 4.0, not 4.3.1} if the tag does not
   * match the release.
   */
  public Optional<String> describeVersionMismatch(String tag, KafkaRelease release) {
    String name = block.name().substring(block.name().indexOf('/') + 1);
    return kafkaMinorVersion(tag)
        .filter(line -> !line.equals(release.minorVersion()))
        .map(line -> name + " " + tag + " is Kafka " + line + ", not " + release.version());
  }

  @Override
  public String toString() {
    return block.name();
  }
}
