package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SecretMask;
import io.github.kafkak3s.core.kafka.JsonLog;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the cause of a failure in a container log. The cause is rarely the last line, because Kafka
 * logs follow-up errors during its orderly shutdown.
 */
public final class FailureLog {
  /** Matches Kafka's log format: {@code [date] ERROR text (logger)}. */
  private static final Pattern LOG_ENTRY =
      Pattern.compile("\\[?[0-9]{4}-[0-9]{2}-[0-9]{2}[^A-Z]*\\]? *([A-Z]{4,5})\\b *(.*)");

  private static final Pattern TIME = Pattern.compile("\\[?([0-9-]{10}) ([0-9:]{8})");
  private static final Pattern LOGGER_NAME_SUFFIX = Pattern.compile(" \\([\\w.$]+\\)$");
  private static final Pattern STACK_FRAME =
      Pattern.compile("\\s+(at [^ ]+\\(.*\\)|\\.{3} [0-9]+ (more|common frames omitted))");
  private static final Pattern EXCEPTION_LINE =
      Pattern.compile("(?:Caused by: |Exception in thread \"[^\"]*\" |Suppressed: )?"
          + "((?:[a-z_][\\w$]*\\.)+[\\w$]*(?:Exception|Error|Failure))(?:: (.*))?");

  private static final Pattern KAFKA_EXCEPTION =
      Pattern.compile("(Caused by: )?org\\.apache\\.kafka\\.[\\w.$]+: .+");

  /** Matches generic exception classes, whose names add no information. */
  private static final Pattern GENERIC_EXCEPTION = Pattern.compile(
      "(Runtime|Config|Kafka|IllegalArgument|IllegalState|IO|Execution|Completion)Exception");

  /** Kafka logs this message only if it fails before or during its startup. */
  private static final String FAILED_START = "Exiting Kafka due to fatal exception";

  /** Messages that mark a fatal error, most specific first. */
  private static final List<String> FATAL_MESSAGES = List.of(
      "Terminating due to java.lang.OutOfMemoryError",
      FAILED_START,
      "Fatal error during",
      "Encountered fatal fault",
      "Exception in thread \"main\"",
      "Received a fatal error",
      "Shutting down because",
      "Shutdown broker because",
      "Native memory allocation (");

  /** Matches Kafka's last message after an I/O exception has taken a log directory offline. */
  private static final Pattern LOG_DIRECTORY_FAILURE =
      Pattern.compile("(Shutdown broker|Shutting down) because .*log dir");

  /** Matches the entry with the exception that takes a log directory offline. */
  private static final Pattern LOG_DIRECTORY_ERROR =
      Pattern.compile("LogDirFailureChannel|Error while .* in dir |Failed to create or validate");

  /** Matches the errors of a failing disk or file system. */
  public static final Pattern IO_ERROR = Pattern.compile(String.join(
      "|", SystemError.IO.regex(), SystemError.DAMAGED_FILE_SYSTEM.regex(), "Stale file handle"));

  /** Matches the faults that Kafka raises if it cannot replay its metadata log or a snapshot. */
  public static final Pattern METADATA_FAULT =
      Pattern.compile("Error loading metadata log record|Error generating new metadata image"
          + "|Unhandled fault in MetadataLoader|Unable to apply \\w+ record");

  /** The time before the end of a process in which an error can have caused that end. */
  private static final Duration FINAL_PERIOD = Duration.ofSeconds(30);

  /** Errors after this message are consequences of the signal. */
  private static final String SIGNAL = "Terminating process due to signal";

  /**
   * Matches error messages that the JVM, the shell or a start script prints before Kafka starts.
   */
  private static final Pattern STARTUP_ERROR = Pattern.compile(
      "exec format error|Error: (?!Server)|Error occurred during initialization|Unrecognized (VM )?option|Invalid maximum"
          + "|Conflicting collector|[Nn]o such file or directory|Permission denied|Read-only file system"
          + "|: not found|is required|not set|FAILED|No space left|OutOfMemoryError|[Cc]annot |must not|"
          + SystemError.NO_MEMORY.regex() + "|" + SystemError.ADDRESS_NOT_AVAILABLE.regex());

  /**
   * Matches the generic lines that a JVM prints next to the actual cause when it fails to start.
   */
  private static final Pattern GENERIC_JVM_ERROR =
      Pattern.compile("Error occurred during initialization of VM|Error: (Could not create the"
          + " Java Virtual Machine|A fatal exception has).*|agent library failed to init.*"
          + "|^FATAL ERROR in native.*");

  private static final Pattern VOTERS = Pattern.compile("\\bvoters=\\[([0-9, ]+)]");

  private static final Pattern RAFT_TRANSITION =
      Pattern.compile("Completed transition to (\\w+)\\(");
  private static final Pattern TLS_ERROR = Pattern.compile("ertificate|SSL|PEM|[Kk]eystore");

  private static final String REJECTED_REGISTRATION =
      "returned error DUPLICATE_BROKER_REGISTRATION";

  /**
   * The maximum number of rejected broker registrations that is considered normal. After a crash,
   * the broker's old session blocks registration for 9 seconds, and the broker retries every 2
   * seconds.
   */
  private static final int MAX_REJECTED_REGISTRATIONS = 7;

  private static final int RECENT_LINES = 400;

  private static final String STARTED = "Kafka Server started";

  /**
   * Matches errors that do not go away by themselves: a mismatched cluster id or a duplicate node
   * id. Kafka logs some of them at INFO level.
   */
  private static final Pattern ID_CONFLICT =
      Pattern.compile("INCONSISTENT_CLUSTER_ID|doesn't match the local key");

  private static final int MIN_REPEATS = 3;

  /** The time in which a warning must occur {@link #MIN_REPEATS} times. */
  private static final Duration REPEAT_PERIOD = Duration.ofMinutes(10);

  /**
   * Matches the entries that neither stop Kafka nor make it unready: the failure of a single
   * request, such as a write that the space guard rejects, a slow controller event, and retention
   * or compaction that skips a partition.
   */
  private static final Pattern SURVIVABLE = Pattern.compile(
      "Error processing append operation|Unexpected error handling request|Error when handling request"
          + "|Exceptionally slow controller event|contains future timestamp|as uncleanable");

  /** A warning of log recovery, which cuts the segment off and continues. */
  private static final String RECOVERED_SEGMENT = "Found invalid messages in log segment";

  /** Matches the API server's response when no log is available. */
  private static final Pattern LOG_UNAVAILABLE_MESSAGE =
      Pattern.compile("Error from server.*|unable to retrieve container logs .*");

  /** A pattern match in a log line, with the line's timestamp. */
  public record TimedMatch(Instant time, MatchResult match) {
    /** Returns a group that consists of at most 18 digits. */
    public long number(int group) {
      return Long.parseLong(match.group(group));
    }
  }

  private final List<String> lines;

  /** Parses a log. Secrets are masked in the error messages that this class returns. */
  public FailureLog(String text) {
    this.lines = withoutRecoveredSegments(JsonLog.toText(text)
        .lines()
        .filter(line -> !LOG_UNAVAILABLE_MESSAGE.matcher(line).matches())
        .toList());
  }

  /**
   * Drops the warnings of log recovery, with their exceptions. These are normal after a crash, but
   * a read of a damaged segment throws the same exceptions.
   */
  private static List<String> withoutRecoveredSegments(List<String> all) {
    List<String> kept = new ArrayList<>();
    boolean isRecovery = false;
    for (String line : all) {
      isRecovery = line.contains(RECOVERED_SEGMENT) || (isRecovery && isPartOfStackTrace(line));
      if (!isRecovery) {
        kept.add(line);
      }
    }
    return List.copyOf(kept);
  }

  private static boolean isPartOfStackTrace(String line) {
    return !line.startsWith("Exception in thread")
        && (EXCEPTION_LINE.matcher(line).matches() || STACK_FRAME.matcher(line).matches());
  }

  /**
   * Returns the error with which a process has ended itself, with its cause. Without a fatal
   * message, that is the first error of the log's final seconds that Kafka is not known to survive.
   */
  public Optional<String> findFailureReason() {
    return findFatalError().or(() -> {
      List<Integer> last = finalLinesBefore(endOfOwnRun());
      return firstOf(last, line -> parseLogLevel(line).matches("ERROR|FATAL"))
          .map(this::errorMessageAt)
          .or(() -> firstOf(last, line -> GENERIC_JVM_ERROR.matcher(line).find())
              .map(this::jvmStartupCause))
          .or(() -> firstOf(last, FailureLog::isPlainError).map(this::errorMessageAt));
    });
  }

  /** Returns the cause of a message that always ends the process. */
  public Optional<String> findFatalError() {
    List<Integer> own = IntStream.range(0, endOfOwnRun()).boxed().toList();
    return FATAL_MESSAGES.stream()
        .flatMap(sign -> firstOf(own, line -> line.contains(sign)).stream())
        .findFirst()
        .map(fatal -> fatalMessageAt(findDiskErrorBefore(fatal, own).orElse(fatal)));
  }

  /** Any exception can follow a metadata fault, so the message keeps the name of the fault. */
  private String fatalMessageAt(int index) {
    String message = errorMessageAt(index);
    Matcher fault = METADATA_FAULT.matcher(lines.get(index));
    return fault.find() && !message.contains(fault.group())
        ? fault.group() + ": " + message
        : message;
  }

  /**
   * Finds the error of the disk that has led to a fatal message. The message itself only says that
   * a log directory has failed, or that a file is missing or damaged.
   */
  private Optional<Integer> findDiskErrorBefore(int fatal, List<Integer> own) {
    return firstOf(own, line -> LOG_DIRECTORY_FAILURE.matcher(line).find())
        .flatMap(
            failure -> firstOf(finalLinesBefore(failure + 1), LOG_DIRECTORY_ERROR.asPredicate()))
        .or(() -> firstOf(finalLinesBefore(fatal + 1), FailureLog::isIoError));
  }

  /** Returns the agent's message that it cannot write to the disk, or else the first I/O error. */
  public Optional<String> findDiskError() {
    return lines.stream()
        .filter(ReleasedMessage.DISK_UNWRITABLE::appearsIn)
        .findFirst()
        .or(() -> lines.stream().filter(FailureLog::isIoError).findFirst())
        .map(line -> maskedMessage(parseExceptionMessage(line)));
  }

  public static boolean isIoError(String message) {
    return IO_ERROR.matcher(message).find();
  }

  private static boolean isPlainError(String line) {
    return !LOG_ENTRY.matcher(line).matches()
        && (EXCEPTION_LINE.matcher(line).matches()
            || STARTUP_ERROR.matcher(line).find());
  }

  /** Returns the number of lines that were logged before any signal. */
  private int endOfOwnRun() {
    return (int) lines.stream().takeWhile(line -> !line.contains(SIGNAL)).count();
  }

  /**
   * Returns the indexes of the lines before an index that were logged in the {@link #FINAL_PERIOD},
   * and after Kafka had started. Leaves out the entries that Kafka survives.
   */
  private List<Integer> finalLinesBefore(int end) {
    Instant start = lastTimestamp(lines.subList(0, end))
        .map(time -> time.minus(FINAL_PERIOD))
        .orElse(Instant.MIN);
    List<Integer> indexes = new ArrayList<>();
    boolean isSurvived = false;
    for (int i = 0; i < end; i++) {
      String line = lines.get(i);
      if (line.contains(STARTED)) {
        indexes.clear();
      }
      if (parseTimestamp(line).filter(start::isAfter).isPresent()) {
        indexes.clear();
        isSurvived = true;
      } else if (!isPartOfStackTrace(line)) {
        isSurvived = SURVIVABLE.matcher(line).find();
      }
      if (!isSurvived) {
        indexes.add(i);
      }
    }
    return indexes;
  }

  private static Optional<Instant> lastTimestamp(List<String> lines) {
    return lines.stream()
        .flatMap(line -> parseTimestamp(line).stream())
        .reduce((before, last) -> last);
  }

  /** Returns the actual cause printed next to a generic JVM startup error. */
  private String jvmStartupCause(int generic) {
    String hint = GENERIC_JVM_ERROR.matcher(lines.get(generic)).replaceAll("").strip();
    int after = generic + 1;
    boolean isBefore = generic > 0
        && (after == lines.size() || GENERIC_JVM_ERROR.matcher(lines.get(after)).find());
    String cause =
        maskedMessage(lines.get(isBefore ? generic - 1 : Math.min(after, lines.size() - 1)));
    return hint.startsWith("Did you mean") ? cause + ". " + hint : cause;
  }

  private Optional<Integer> firstOf(List<Integer> indexes, Predicate<String> filter) {
    return indexes.stream().filter(index -> filter.test(lines.get(index))).findFirst();
  }

  public Optional<String> rootCause() {
    List<String> thrown =
        lines.stream().filter(line -> EXCEPTION_LINE.matcher(line).matches()).toList();
    return thrown.stream()
        .filter(line -> line.startsWith("Caused by: "))
        .reduce((before, last) -> last)
        .or(() -> thrown.stream().findFirst())
        .map(FailureLog::parseExceptionMessage);
  }

  /** Returns the voter ids that the Kafka node last logged. */
  public List<Integer> voters() {
    return lastMatchOf(VOTERS).stream()
        .flatMap(voters -> Stream.of(voters.split(", ?")))
        .map(id -> Digits.parseOrMinusOne(id, 9))
        .toList();
  }

  /** Returns the pattern matches in all lines with a timestamp. */
  public List<TimedMatch> matches(Pattern pattern) {
    return matchesSince(Instant.MIN, pattern).toList();
  }

  /** Returns the pattern matches in lines logged after the given time. */
  public Stream<TimedMatch> matchesSince(Instant start, Pattern pattern) {
    return lines.stream().flatMap(line -> matchesSince(start, pattern, line));
  }

  /**
   * Returns the matches in the entries since the given time. The pattern sees the first line of an
   * entry, a line break, and the next line, which holds the entry's exception.
   */
  public Stream<TimedMatch> exceptionMatchesSince(Instant start, Pattern pattern) {
    return IntStream.range(1, lines.size())
        .boxed()
        .filter(next -> EXCEPTION_LINE.matcher(lines.get(next)).matches())
        .flatMap(
            next -> matchesSince(start, pattern, lines.get(next - 1) + "\n" + lines.get(next)));
  }

  private static Stream<TimedMatch> matchesSince(Instant start, Pattern pattern, String entry) {
    return parseTimestamp(entry).filter(start::isBefore).stream()
        .flatMap(
            time -> pattern.matcher(entry).results().map(found -> new TimedMatch(time, found)));
  }

  /** Returns whether an entry since the given time has an exception of the given simple name. */
  public boolean hasExceptionSince(Instant start, String exception) {
    boolean isRecent = false;
    for (String line : lines) {
      isRecent = parseTimestamp(line).map(start::isBefore).orElse(isRecent);
      Matcher thrown = EXCEPTION_LINE.matcher(line);
      if (isRecent && thrown.matches() && thrown.group(1).endsWith("." + exception)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the Kafka node is the quorum leader. A leader resigns when it loses its
   * majority.
   */
  boolean isLeader() {
    return lastMatchOf(RAFT_TRANSITION).filter(state -> state.equals("Leader")).isPresent();
  }

  /**
   * Returns whether the Kafka node has logged a Raft state transition, which implies that it has
   * loaded its certificate.
   */
  public boolean hasLoggedRaftTransition() {
    return lastMatchOf(RAFT_TRANSITION).isPresent();
  }

  /** Returns how many elections the Kafka node has started since the given time. */
  public long countElectionsSince(Instant start) {
    return matchesSince(start, RAFT_TRANSITION)
        .filter(line -> line.match().group(1).matches("(Prospective|Candidate)State"))
        .count();
  }

  /** Returns group 1 of the last match of a pattern. */
  private Optional<String> lastMatchOf(Pattern pattern) {
    return lines.stream()
        .flatMap(line -> pattern.matcher(line).results())
        .reduce((before, last) -> last)
        .map(found -> found.group(1));
  }

  /** Returns the timestamp of a log entry, assuming that Kafka logs in UTC. */
  private static Optional<Instant> parseTimestamp(String line) {
    Matcher time = TIME.matcher(line);
    return time.lookingAt()
        ? Timestamps.parse(time.group(1) + "T" + time.group(2) + "Z")
        : Optional.empty();
  }

  /**
   * Returns whether a failure reason is a missing quorum, which is a symptom of another problem.
   */
  public static boolean isQuorumFailure(String reason) {
    return reason.contains("acknowledge that we are caught up")
        || reason.contains("register with the controller quorum");
  }

  /** Returns whether a message is about a TLS handshake, a certificate or a key. */
  public static boolean isTlsError(String message) {
    return TLS_ERROR.matcher(message).find();
  }

  /** Returns the level of a log entry, or an empty string if the line does not start an entry. */
  private static String parseLogLevel(String line) {
    Matcher entry = LOG_ENTRY.matcher(line);
    return entry.matches() ? entry.group(1) : "";
  }

  /** Returns whether any line has Kafka's log format. */
  public boolean hasEntries() {
    return lastTimestamp(lines).isPresent();
  }

  public boolean hasMessage(ReleasedMessage message, String value) {
    return lines.stream().flatMap(line -> message.valueIn(line).stream()).anyMatch(value::equals);
  }

  public boolean hasStarted() {
    return findKafkaStartedLine().isPresent();
  }

  public boolean hasFailedToStart() {
    return lines.stream().anyMatch(line -> line.contains(FAILED_START));
  }

  /** Returns when Kafka finished starting, assuming that it logs in UTC. */
  public Optional<Instant> startTime() {
    return findKafkaStartedLine().flatMap(FailureLog::parseTimestamp);
  }

  private Optional<String> findKafkaStartedLine() {
    return lines.stream().filter(line -> line.contains(STARTED)).findFirst();
  }

  /** Returns the last non-blank line that is not a stack frame. */
  public Optional<String> lastLine() {
    return lines.stream()
        .filter(line -> !line.isBlank()
            && !ReleasedMessage.NOTHING_CHANGED.appearsIn(line)
            && !STACK_FRAME.matcher(line).matches())
        .reduce((before, last) -> last)
        .map(FailureLog::maskedMessage);
  }

  /**
   * Returns the exception that follows a line, or the line's own message if no exception follows.
   */
  private String errorMessageAt(int start) {
    // The JVM prints its crash report as a comment.
    String own = maskedMessage(lines.get(start)).replaceFirst("^# ", "");
    List<String> thrown = new ArrayList<>();
    // Prefer the innermost Kafka exception, because wrappers and JDK exceptions are less specific.
    String ofKafka = "";
    if (EXCEPTION_LINE.matcher(lines.get(start)).matches()) {
      thrown.add(parseExceptionMessage(lines.get(start)));
    }
    for (int i = start + 1; i < lines.size(); i++) {
      String line = lines.get(i);
      if (LOG_ENTRY.matcher(line).matches() || line.startsWith("Exception in thread")) {
        break;
      }
      if (EXCEPTION_LINE.matcher(line).matches()) {
        // The agent's own explanation is more useful than the parser errors that it wraps.
        if (ReleasedMessage.CERTIFICATE_REFUSED.appearsIn(line)) {
          return parseExceptionMessage(line);
        }
        thrown.add(parseExceptionMessage(line));
        ofKafka = KAFKA_EXCEPTION.matcher(line).lookingAt() ? parseExceptionMessage(line) : ofKafka;
      }
    }
    if (thrown.isEmpty()) {
      return own;
    }
    String first = ofKafka.isEmpty() ? thrown.get(0) : ofKafka;
    String last = thrown.get(thrown.size() - 1);
    if (first.contains(last) || last.indexOf(' ') < 0 && !ofKafka.isEmpty()) {
      return first;
    }
    return last.contains(first) ? last : first + ", because of " + last;
  }

  /**
   * Returns the message of an exception, prefixed with its class name unless the class is generic.
   */
  public static String parseExceptionMessage(String line) {
    Matcher thrown = EXCEPTION_LINE.matcher(line);
    if (!thrown.matches()) {
      return line.strip();
    }
    String type = thrown.group(1).substring(thrown.group(1).lastIndexOf('.') + 1);
    String message =
        thrown.group(2) == null ? "" : SecretMask.mask(thrown.group(2).strip(), "", false);
    boolean isGeneral = GENERIC_EXCEPTION.matcher(type).matches();
    return message.isEmpty() ? type : isGeneral ? message : type + ": " + message;
  }

  private static String maskedMessage(String line) {
    Matcher entry = LOG_ENTRY.matcher(line);
    String words = LOGGER_NAME_SUFFIX
        .matcher(entry.matches() ? entry.group(2) : line.strip())
        .replaceFirst("");
    return SecretMask.mask(words, "", false);
  }

  /** Returns the last message about a cluster id or node id conflict. */
  public Optional<String> findIdConflict() {
    List<String> rejected =
        lines.stream().filter(line -> line.contains(REJECTED_REGISTRATION)).toList();
    return Stream.concat(
            lines.stream().filter(line -> ID_CONFLICT.matcher(line).find()),
            rejected.stream().skip(MAX_REJECTED_REGISTRATIONS))
        .reduce((before, last) -> last)
        .map(FailureLog::maskedMessage);
  }

  /**
   * Returns the warnings that still repeat. Such a warning occurs at least three times in the last
   * ten minutes of the log, once in its last minute, and once in the two minutes before
   * {@code now}. The most frequent warning comes first.
   *
   * @param now the time on the pod's clock, or the time at which the process ended
   * @param certificateLoadTime the time at which the pods loaded their current certificates;
   *     earlier TLS errors are ignored, because they concern pods that have since been replaced
   */
  List<String> repeatedWarnings(Instant now, Instant certificateLoadTime) {
    Map<String, List<String>> kinds = new LinkedHashMap<>();
    Map<String, Instant> last = new HashMap<>();
    Instant end = lastTimestamp(lines).orElse(now);
    for (int i = Math.max(0, lines.size() - RECENT_LINES); i < lines.size(); i++) {
      String level = parseLogLevel(lines.get(i));
      Instant time = parseTimestamp(lines.get(i)).orElse(end);
      if (!level.isEmpty()
          && time.plus(REPEAT_PERIOD).isAfter(end)
          && !SURVIVABLE.matcher(lines.get(i)).find()
          && (!level.matches("INFO|DEBUG|TRACE")
              || ID_CONFLICT.matcher(lines.get(i)).find())) {
        String words = errorMessageAt(i);
        String kind = words.replaceAll("[0-9]+", "0");
        if (time.isAfter(certificateLoadTime) || !isTlsError(words)) {
          kinds.computeIfAbsent(kind, each -> new ArrayList<>()).add(words);
          last.put(kind, time);
        }
      }
    }
    return kinds.entrySet().stream()
        .filter(each -> each.getValue().size() >= MIN_REPEATS
            && last.get(each.getKey()).plusSeconds(60).isAfter(end)
            && last.get(each.getKey()).plusSeconds(120).isAfter(now))
        .map(Map.Entry::getValue)
        .sorted(Comparator.comparing(each -> -each.size()))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }
}
