package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.OptionStatus.Status;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The config properties of one exact Kafka release, extracted from Kafka by
 * {@code tools/catalogue}. Each patch release has its own catalogue. Instances are immutable and
 * take a few milliseconds to load, so reuse them.
 */
public final class OptionCatalogue {
  private final KafkaRelease release;

  /**
   * The unparsed definition of each property, by kind and name. Definitions are parsed lazily,
   * because most are never used.
   */
  private final Map<OptionScope, Map<String, String>> lines = new EnumMap<>(OptionScope.class);

  /** The definitions parsed so far, by kind and name. */
  private final Map<OptionScope, Map<String, KafkaOption>> parsed =
      new EnumMap<>(OptionScope.class);

  /**
   * The history of properties across releases. It is loaded when the first unknown property name is
   * looked up, and then cached.
   */
  private volatile OptionHistory history;

  private OptionCatalogue(KafkaRelease release) {
    this.release = release;
    for (OptionScope kind : OptionScope.values()) {
      lines.put(kind, new LinkedHashMap<>());
      parsed.put(kind, new ConcurrentHashMap<>());
    }
  }

  /** Loads the catalogue for a release from {@link KafkaReleases}. */
  public static OptionCatalogue of(KafkaRelease release) {
    OptionCatalogue catalogue = new OptionCatalogue(release);
    Map<String, Boolean> included = new HashMap<>();
    OptionScope kind = OptionScope.BROKER;
    for (String line : Resources.readLines(OptionCatalogue.class, "options.tsv")) {
      if (line.endsWith("\t") || appliesToRelease(line, release, included)) {
        if (line.charAt(0) != OptionRowParser.kindLetter(kind)) {
          kind = kindOf(line);
        }
        catalogue.lines.get(kind).put(OptionRowParser.parseName(line), line);
      }
    }
    return catalogue;
  }

  /**
   * Returns whether a property definition applies to the release. Results are cached, because many
   * definitions have the same release range.
   */
  private static boolean appliesToRelease(
      String line, KafkaRelease release, Map<String, Boolean> included) {
    return included.computeIfAbsent(
        OptionRowParser.parseReleaseRanges(line),
        releases -> OptionRowParser.rangesInclude(releases, release.catalogueVersion()));
  }

  private static OptionScope kindOf(String line) {
    for (OptionScope kind : OptionScope.values()) {
      if (OptionRowParser.kindLetter(kind) == line.charAt(0)) {
        return kind;
      }
    }
    throw new IllegalStateException(line);
  }

  /** Returns the history of properties across releases. */
  OptionHistory history() {
    OptionHistory read = history;
    if (read == null) {
      read = new OptionHistory();
      history = read;
    }
    return read;
  }

  public KafkaRelease release() {
    return release;
  }

  /**
   * Returns a broker or controller property by name. For names that start with
   * {@code listener.name.}, use {@link #status} instead.
   */
  public Optional<KafkaOption> findBrokerProperty(String name) {
    return findProperty(OptionScope.BROKER, name);
  }

  /** Returns Kafka's default for a broker property, or an empty string if it has none. */
  public String defaultOf(String name) {
    return findBrokerProperty(name).flatMap(KafkaOption::defaultValue).orElse("");
  }

  public Optional<KafkaOption> findProperty(OptionScope kind, String name) {
    return Optional.ofNullable(lines.get(kind).get(name))
        .map(line ->
            parsed.get(kind).computeIfAbsent(name, unparsed -> OptionRowParser.parse(line)));
  }

  /** Returns all properties in the given scope, sorted by name. */
  public List<KafkaOption> options(OptionScope kind) {
    return lines.get(kind).values().stream().map(OptionRowParser::parse).toList();
  }

  public Collection<String> names(OptionScope kind) {
    return Collections.unmodifiableSet(lines.get(kind).keySet());
  }

  /**
   * Returns whether this release recognizes a property name.
   *
   * @param kind the scope in which the property is set
   * @param file the node's complete config, used to allow the properties of configured plugins
   */
  public OptionStatus status(OptionScope kind, String name, Map<String, String> file) {
    Optional<KafkaOption> option = findProperty(kind, name);
    if (option.isPresent()) {
      boolean isIdle = kind == OptionScope.BROKER
          && !release.isAtLeast(Threshold.KRAFT_ONLY)
          && RetiredOptions.isZooKeeperOnly(name);
      return isIdle ? zooKeeperOnlyStatus(option.get()) : OptionStatus.defined(option.get());
    }
    OptionStatus status = kind == OptionScope.BROKER
        ? statusOfUndefinedProperty(name, file)
        : new UndefinedOptionClassifier(this, kind, name).classify();
    return mayExistInNewerPatch(kind, name, status) ? OptionStatus.readByPlugin() : status;
  }

  /**
   * Returns whether the property could have been added or backported in a patch release that is
   * newer than the plugin.
   */
  private boolean mayExistInNewerPatch(OptionScope kind, String name, OptionStatus status) {
    return !release.hasExactCatalogue()
        && (status.status() == Status.LATER
            || status.status() == Status.UNKNOWN && !isMisspelt(kind, name));
  }

  private static OptionStatus zooKeeperOnlyStatus(KafkaOption option) {
    return RetiredOptions.status(
        Status.WITHOUT_EFFECT,
        Optional.of(option),
        option.name(),
        option.name() + " is for clusters with ZooKeeper and has no effect in a KRaft cluster");
  }

  private OptionStatus statusOfUndefinedProperty(String name, Map<String, String> file) {
    PluginOptions foreign = new PluginOptions(this, file);
    if (foreign.isReadByBuiltInPlugin(name) || foreign.isBitnamiLogsDir(name)) {
      return OptionStatus.readByPlugin();
    }
    Optional<ListenerOption> listenerOption = ListenerOption.parse(name);
    if (listenerOption.isPresent()) {
      return listenerOption.get().status(this);
    }
    OptionStatus status = new UndefinedOptionClassifier(this, OptionScope.BROKER, name).classify();
    boolean mayBePlugIns = status.status() == Status.UNKNOWN
        && !isMisspelt(OptionScope.BROKER, name)
        && foreign.hasThirdPartyPlugin();
    return mayBePlugIns ? OptionStatus.readByPlugin() : status;
  }

  // A name counts as misspelled if it is close to a Kafka property and has the same first segment.
  // Plugin properties usually start with a different segment.
  private boolean isMisspelt(OptionScope kind, String name) {
    int dot = name.indexOf('.');
    String head = dot < 0 ? name : name.substring(0, dot + 1);
    return NearestName.findAmong(name, names(kind))
        .filter(near -> near.startsWith(head))
        .isPresent();
  }
}
