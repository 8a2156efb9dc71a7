package io.github.kafkak3s.faults.schedule;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.faults.checker.Rule;
import io.github.kafkak3s.faults.checker.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sequence of faults, repairs and commits.
 *
 * @param cluster the name of the cluster to deploy
 * @param expected the violation that a known bug causes
 */
public record Schedule(
    String name, String text, String cluster, Optional<Expected> expected, List<Step> steps) {
  public static final Path DIRECTORY = Path.of("src/test/resources/faults/schedules");

  private static final Pattern EXPECT = Pattern.compile("expect ([a-z]+) ~ (.+)");
  private static final Pattern SEED = Pattern.compile("seed-([0-9]{1,18})");

  /** The rule of an expected violation, and a regular expression for its message. */
  public record Expected(Rule rule, String message) {
    public boolean matches(Violation violation) {
      return violation.rule() == rule
          && Pattern.compile(message).matcher(violation.message()).find();
    }
  }

  /** Returns the names of all named schedules, in alphabetical order. */
  public static List<String> names() throws IOException {
    return CaseFiles.readFiles(DIRECTORY).keySet().stream()
        .map(file -> file.replace(".txt", ""))
        .toList();
  }

  /** Loads a schedule by its name, by a seed such as {@code seed-7}, or by the path of a file. */
  public static Schedule load(String name) throws IOException {
    Matcher seed = SEED.matcher(name);
    if (seed.matches()) {
      return parse(name, RandomSchedule.generate(Long.parseLong(seed.group(1))));
    }
    if (names().contains(name)) {
      return parse(name, Files.readString(DIRECTORY.resolve(name + ".txt")));
    }
    Path file = CaseFiles.repositoryRoot().resolve(name);
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException(
          name + " is not a file, a seed such as seed-7, or one of " + names());
    }
    return parse(file.getFileName().toString(), Files.readString(file));
  }

  public static Schedule parse(String name, String text) {
    String cluster = "checklist";
    Optional<Expected> expected = Optional.empty();
    List<Step> steps = new ArrayList<>();
    for (String line : text.replace("\uFEFF", "").lines().map(String::strip).toList()) {
      Matcher expect = EXPECT.matcher(line);
      if (line.startsWith("cluster ")) {
        cluster = line.substring("cluster ".length()).strip();
      } else if (expect.matches()) {
        expected = Optional.of(
            new Expected(Rule.valueOf(expect.group(1).toUpperCase(Locale.ROOT)), expect.group(2)));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        steps.add(Step.parse(line));
      }
    }
    if (steps.isEmpty() || steps.get(steps.size() - 1).verb() != Action.VERIFY) {
      throw new IllegalArgumentException("The last step of " + name + " must be verify");
    }
    return new Schedule(name, text, cluster, expected, List.copyOf(steps));
  }
}
