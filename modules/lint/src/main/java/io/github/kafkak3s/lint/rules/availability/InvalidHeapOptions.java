package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.kafka.HeapSize;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects heap options that every JVM rejects. Kafka's scripts pass the options to the JVM
 * unchanged, so quotes are not removed, and an argument without a leading hyphen is read as the
 * main class.
 */
final class InvalidHeapOptions {
  /**
   * Matches a JVM option that sets a memory size. Values that contain a brace are skipped, because
   * Flux, Helm or envsubst may substitute them.
   */
  private static final Pattern SIZE_OPTION = Pattern.compile(
      "-(?:Xm[sxn]|Xss|XX:(?:\\w*(?:Heap|HeapRegion|Metaspace|DirectMemory|CodeCache|New|Stack)Size|MaxRAM)=)([^{]*)");

  private static final Pattern MALFORMED_PERCENTAGE_OPTION =
      Pattern.compile("-XX:\\w+RAMPercentage=.*[%,].*");
  private static final Pattern VALID_SIZE =
      Pattern.compile("(?:0[xX][0-9a-fA-F]+|[0-9]+)[kKmMgGtT]?");

  private InvalidHeapOptions() {}

  /** Returns an error message for the first size or percentage that Java cannot parse. */
  static Optional<String> findMalformedOption(String options) {
    for (String word : options.strip().split("\\s+")) {
      Matcher size = SIZE_OPTION.matcher(word);
      if (size.matches() && !VALID_SIZE.matcher(size.group(1)).matches()) {
        return Optional.of(word + " is not a valid memory size");
      }
      if (MALFORMED_PERCENTAGE_OPTION.matcher(word).matches()) {
        return Optional.of(word + " is not a number such as 50.0");
      }
    }
    return Optional.empty();
  }

  /** Returns an error message if the JVM would reject the options. */
  static Optional<String> findError(String options) {
    String before = "";
    for (String word : options.strip().split("\\s+")) {
      if (findMalformedOption(word).isPresent()) {
        return findMalformedOption(word);
      }
      // Options such as --add-opens and -cp take their value as a separate argument, which
      // therefore needs no leading hyphen.
      boolean isOfOption = before.startsWith("--") || before.equals("-cp") || before.equals("-p");
      if (!word.isEmpty() && "-@".indexOf(word.charAt(0)) < 0 && !isOfOption) {
        return Optional.of(word + " does not begin with a hyphen, as every JVM option must");
      }
      before = word;
    }
    OptionalLong first = HeapSize.initialHeapMebibytes(options);
    OptionalLong largest = HeapSize.explicitMaxMebibytes(options);
    return first.isPresent() && largest.isPresent() && first.getAsLong() > largest.getAsLong()
        ? Optional.of("the initial heap of %sm is larger than the maximum heap of %sm"
            .formatted(first.getAsLong(), largest.getAsLong()))
        : Optional.empty();
  }
}
