package io.github.kafkak3s.brokers.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads parts of log files that processes may still be writing to. */
public final class LogText {
  private static final int MAX_BYTES = 1 << 20;
  private static final Pattern ERROR_LINE =
      Pattern.compile("(^|[\\s\\[])(ERROR|FATAL)[\\s\\]].*|Exception in thread .*|Error: .*");

  /** Matches the exception line of a stack trace, such as {@code java.io.IOException: full}. */
  private static final Pattern EXCEPTION_LINE =
      Pattern.compile("(Caused by: )?([\\w$]+\\.)+[\\w$]+(: .*)?");

  private static final Pattern STACK_FRAME =
      Pattern.compile("\\s+(at [\\w.$/<>]+\\(.*\\)|\\.{3} \\d+ more)");

  private LogText() {}

  /**
   * Returns the end of a log file, or an empty string if the file is missing or unreadable.
   *
   * @param maxBytes the maximum length in bytes
   */
  public static String readTail(Path log, int maxBytes) {
    try {
      return Files.isRegularFile(log)
          ? readFromOffset(log, Math.max(0, Files.size(log) - maxBytes))
          : "";
    } catch (IOException e) {
      return "";
    }
  }

  /** Removes stack trace frames, such as {@code at a.B.c(B.java:3)}, from a text. */
  static String withoutFrames(String text) {
    return text.lines()
        .filter(line -> !STACK_FRAME.matcher(line).matches())
        .collect(Collectors.joining("\n"))
        .strip();
  }

  /** Returns the errors in a log, each joined with its exceptions on a single line. */
  static List<String> extractErrors(String log) {
    List<String> errors = new ArrayList<>();
    boolean isOfError = false;
    for (String line : withoutFrames(log).split("\\R")) {
      int last = errors.size() - 1;
      if (isOfError && EXCEPTION_LINE.matcher(line).matches()) {
        errors.set(last, errors.get(last) + ": " + line);
      } else {
        isOfError = ERROR_LINE.matcher(line).find();
        if (isOfError) {
          errors.add(line);
        }
      }
    }
    return errors;
  }

  /** Reads up to 1 MiB of a log, starting at the given offset. */
  static String readFromOffset(Path log, long offset) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(log.toFile(), "r")) {
      byte[] bytes = new byte[(int) Math.min(MAX_BYTES, in.length() - offset)];
      in.seek(offset);
      in.readFully(bytes);
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }
}
