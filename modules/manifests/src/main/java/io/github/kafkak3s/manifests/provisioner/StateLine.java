package io.github.kafkak3s.manifests.provisioner;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringTokenizer;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One line of the provisioner's state file, such as {@code topic orders partitions=12}.
 *
 * @param kind the first token
 * @param arguments the remaining tokens; never empty
 * @param location the source location of the line
 */
public record StateLine(Kind kind, List<String> arguments, SourceLocation location) {
  /** The kinds of lines. In the file, a kind is written in lower case. */
  public enum Kind {
    /** {@code default min.insync.replicas=2}: a cluster-wide dynamic config. */
    DEFAULT,
    /** {@code feature metadata.version=27}: a feature level. */
    FEATURE,
    /** {@code controller 1}, with optional endpoints: a voter of a dynamic quorum. */
    CONTROLLER,
    /** {@code replicate * replicas=3}: the replication factor of undeclared topics. */
    REPLICATE,
    /** {@code factor 3}: the least replication factor of the declared topics that set none. */
    FACTOR,
    /** {@code rack 3 zone-a}: the zone of a broker, if existing replicas are spread over zones. */
    RACK,
    /** {@code unguaranteed cache rebuilt+nightly}: an exempt topic, with the URL-encoded reason. */
    UNGUARANTEED,
    /** {@code backup enabled}: the cluster has backups. */
    BACKUP,
    /** {@code history guarded}: a new cluster waits for the check of the backup repository. */
    HISTORY,
    /** {@code restore <id>}: a restore that must complete first. */
    RESTORE,
    /**
     * {@code restoring orders}: a topic that the restore creates, unless it restores all topics.
     */
    RESTORING,
    /** {@code added 3}: a broker that joined the running cluster. */
    ADDED,
    /** {@code drain 3}: a broker whose replicas move away. */
    DRAIN,
    /** {@code removed 3}: a broker that has left the cluster. */
    REMOVED,
    /** {@code shrink orders from=3}: a topic whose replication factor was lowered. */
    SHRINK,
    /** {@code throttle 52428800}: the replication throttle in bytes per second. */
    THROTTLE,
    /** {@code topic orders partitions=12 replicas=3 retention.ms=1000}: a declared topic. */
    TOPIC,
    /** {@code inherited brokers=0,1,2 retention.ms=604800000}: the declared retention defaults. */
    INHERITED,
    /** {@code replaces orders time=-1 id=3fa9c1d2e4b5}: a request to lower a retention limit. */
    REPLACES,
    /** {@code group workers share.auto.offset.reset=earliest}: the config overrides of a group. */
    GROUP,
    /** {@code quota producer_byte_rate=1048576}: a default quota of all users. */
    QUOTA,
    /** {@code unthrottled CN%3Dkafka}: a user that default quotas do not limit, URL-encoded. */
    UNTHROTTLED,
    /** {@code login scram-sha-512}: the users' authentication method. */
    LOGIN,
    /** {@code undeclared revoke}: undeclared users lose their access. */
    UNDECLARED,
    /** {@code exempt legacy-*}: an undeclared user or a prefix that is left alone, URL-encoded. */
    EXEMPT,
    /** {@code corrections paused}: differences are only reported. */
    CORRECTIONS,
    /** {@code user shop}, with optional quotas: a declared user. */
    USER,
    /** {@code allow shop write topic orders}: an ACL that allows an operation. */
    ALLOW,
    /** {@code deny shop write topic orders}: an ACL that denies an operation. */
    DENY;

    private static final Map<String, Kind> BY_TOKEN =
        Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Kind::token, kind -> kind));

    /** Returns the kind as it is written in the file. */
    public String token() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The setting of a topic line that holds the partition count. */
  public static final String PARTITIONS = "partitions";

  /** The setting of a topic or replicate line that holds the replication factor. */
  public static final String REPLICAS = "replicas";

  /**
   * Marks a request or a deletion that was written for a provisioner that remembers its topics. If
   * Kafka has lost that memory, the line counts as already applied.
   */
  public static final String GUARDED = "guarded";

  /** The id of a deletion that a revert has brought back. The provisioner does not carry it out. */
  public static final String REVERTED_ID = "reverted";

  private static final int MAX_DIGITS = 9;

  /** Parses a line. Returns empty for a blank line, a comment, or a line of an unknown kind. */
  public static Optional<StateLine> parse(String text, SourceLocation location) {
    StringTokenizer tokens = new StringTokenizer(text);
    Kind kind = tokens.hasMoreTokens() ? Kind.BY_TOKEN.get(tokens.nextToken()) : null;
    if (kind == null || !tokens.hasMoreTokens()) {
      return Optional.empty();
    }
    List<String> arguments = new ArrayList<>();
    while (tokens.hasMoreTokens()) {
      arguments.add(tokens.nextToken());
    }
    return Optional.of(new StateLine(kind, List.copyOf(arguments), location));
  }

  /**
   * Returns the topic, user or node id that the line is about. For a default or a feature, returns
   * the name of the setting.
   */
  public String name() {
    String first = arguments.get(0);
    int equals = first.indexOf('=');
    return equals < 0 ? first : first.substring(0, equals);
  }

  /** Returns whether the topic or user is to be deleted. */
  public boolean isAbsent() {
    return arguments.size() > 1 && arguments.get(1).equals("absent");
  }

  /** Returns whether the line has the token {@link #GUARDED} after its name. */
  public boolean isGuarded() {
    return arguments.lastIndexOf(GUARDED) > 0;
  }

  /** Returns the id of a request or a deletion. */
  public Optional<String> id() {
    return Optional.ofNullable(settings().get("id"));
  }

  /** Returns a new sorted map of the {@code name=value} arguments. */
  public Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      if (equals > 0) {
        settings.put(argument.substring(0, equals), argument.substring(equals + 1));
      }
    }
    return settings;
  }

  /** Returns the config properties of a topic line. */
  public Map<String, String> topicConfig() {
    Map<String, String> config = settings();
    config.remove(PARTITIONS);
    config.remove(REPLICAS);
    return config;
  }

  /** Returns the value of a setting, or empty if it is missing or is not a non-negative int. */
  public OptionalInt number(String setting) {
    return parseNumber(settings().getOrDefault(setting, ""));
  }

  /** Returns the node id that the line is about, or empty if its name is not a number. */
  public OptionalInt nodeId() {
    return parseNumber(name());
  }

  /** Returns a copy in which an existing setting has the given value. */
  public StateLine withSetting(String setting, String value) {
    String prefix = setting + "=";
    return new StateLine(
        kind,
        arguments.stream()
            .map(each -> each.startsWith(prefix) ? prefix + value : each)
            .toList(),
        location);
  }

  /** Returns the line as it is written in the file. */
  public String text() {
    return kind.token() + " " + String.join(" ", arguments);
  }

  private static OptionalInt parseNumber(String text) {
    int number = Digits.parseOrMinusOne(text, MAX_DIGITS);
    return number < 0 ? OptionalInt.empty() : OptionalInt.of(number);
  }
}
