package io.github.kafkak3s.node.evidence;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A broker's statement about its defaults and its replicas, at an offset of the metadata log. The
 * text is a stored format, such as {@code 4711 true 2 in_sync orders-0=lagging stamps:0,1}. It has
 * the offset, the two defaults, the state of most replicas, the replicas that have another state,
 * and the log directories that have the report's {@linkplain ReportStamps stamp}. Agents up to
 * defaults version 13 neither write nor read the last part.
 */
public final class ReplicaReport {
  /** The state of a replica. A replica may always be reported with a later constant. */
  public enum State {
    /** The replica is in the ISR of an online partition. If its topic syncs, it is all on disk. */
    IN_SYNC("in_sync"),
    /** The replica has been in sync, and its directory has not been replaced since. */
    LAGGING("lagging"),
    /** The replica's directory is not known to have been in sync. */
    NEW("new");

    private final String token;

    State(String token) {
      this.token = token;
    }

    private static State ofToken(String token) {
      return Stream.of(values())
          .filter(each -> each.token.equals(token))
          .findAny()
          .orElse(NEW);
    }
  }

  /** Keeps the text below Kafka's limit of 32,767 bytes for a string, also if it is escaped. */
  private static final int MAX_EXCEPTION_CHARACTERS = 16_000;

  private static final Pattern TEXT =
      Pattern.compile("([0-9]{1,18}) (true|false) ([0-9]{1,9}) ([a-z_]+)(.*)");
  private static final Pattern EXCEPTION = Pattern.compile(" ([^ =]+)=([a-z_]+)");
  private static final Pattern STAMPS = Pattern.compile(" stamps:([0-9,]*)");
  private static final Pattern INDEX = Pattern.compile("[0-9]{1,9}");

  private final long offset;
  private final Durability defaults;
  private final State usualState;
  private final Map<String, State> exceptions;
  private final Set<Integer> stampedDirectories;

  private ReplicaReport(
      long offset,
      Durability defaults,
      State usualState,
      Map<String, State> exceptions,
      Set<Integer> stampedDirectories) {
    this.offset = offset;
    this.defaults = defaults;
    this.usualState = usualState;
    this.exceptions = exceptions;
    this.stampedDirectories = new TreeSet<>(stampedDirectories);
  }

  /**
   * Creates a report. If too many replicas differ from the rest, it understates their states.
   *
   * @param offset an offset that the broker had applied before it examined its replicas
   * @param replicas the state of each replica of the broker, by the name of its partition
   */
  public static ReplicaReport of(long offset, Durability defaults, Map<String, State> replicas) {
    Set<State> states = new TreeSet<>(replicas.values());
    for (State usual : states) {
      Map<String, State> exceptions = new TreeMap<>(replicas);
      exceptions.values().removeIf(state -> state.compareTo(usual) <= 0);
      if (format(exceptions).length() <= MAX_EXCEPTION_CHARACTERS) {
        return new ReplicaReport(offset, defaults, usual, exceptions, Set.of());
      }
    }
    return new ReplicaReport(offset, defaults, State.IN_SYNC, Map.of(), Set.of());
  }

  /** Parses a report. The result is empty for any other text. */
  static Optional<ReplicaReport> parse(String text) {
    Matcher fields = TEXT.matcher(text);
    if (!fields.matches()) {
      return Optional.empty();
    }
    Map<String, State> exceptions = new TreeMap<>();
    EXCEPTION
        .matcher(fields.group(5))
        .results()
        .forEach(each -> exceptions.put(each.group(1), State.ofToken(each.group(2))));
    Matcher stamps = STAMPS.matcher(fields.group(5));
    Set<Integer> stamped = INDEX
        .matcher(stamps.find() ? stamps.group(1) : "")
        .results()
        .map(each -> Integer.valueOf(each.group()))
        .collect(Collectors.toSet());
    return Optional.of(new ReplicaReport(
        Long.parseLong(fields.group(1)),
        new Durability(Boolean.parseBoolean(fields.group(2)), Integer.parseInt(fields.group(3))),
        State.ofToken(fields.group(4)),
        exceptions,
        stamped));
  }

  /** Returns a copy that vouches for the stamps of the log directories with the given indexes. */
  public ReplicaReport withStamps(Set<Integer> directories) {
    return new ReplicaReport(offset, defaults, usualState, exceptions, directories);
  }

  /**
   * Returns whether a log directory has gone back in time. A directory that could not be stamped,
   * or whose agent wrote no stamps, proves nothing.
   */
  public boolean showsOldDisk(int directory, long stamp) {
    return stampedDirectories.contains(directory) && stamp < offset;
  }

  long offset() {
    return offset;
  }

  Durability defaults() {
    return defaults;
  }

  State usualState() {
    return usualState;
  }

  Map<String, State> exceptions() {
    return exceptions;
  }

  boolean isAllInSync() {
    return usualState == State.IN_SYNC && exceptions.isEmpty();
  }

  boolean hasSameStatesAs(ReplicaReport other) {
    return usualState == other.usualState && exceptions.equals(other.exceptions);
  }

  /** Returns the stored format. */
  public String text() {
    String stamps =
        stampedDirectories.stream().map(String::valueOf).collect(Collectors.joining(","));
    return offset + " " + defaults.syncsEveryAppend() + " " + defaults.minIsr() + " "
        + usualState.token + format(exceptions) + (stamps.isEmpty() ? "" : " stamps:" + stamps);
  }

  private static String format(Map<String, State> exceptions) {
    return exceptions.entrySet().stream()
        .map(each -> " " + each.getKey() + "=" + each.getValue().token)
        .collect(Collectors.joining());
  }
}
