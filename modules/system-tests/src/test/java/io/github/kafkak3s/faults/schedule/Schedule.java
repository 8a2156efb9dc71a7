package io.github.kafkak3s.faults.schedule;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.faults.checker.Rule;
import io.github.kafkak3s.faults.checker.Violation;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sequence of faults, repairs and commits.
 *
 * @param cluster the name of the cluster to deploy
 * @param variants the differences of that cluster from the checklist
 * @param hasDefaultClients whether the workload ignores the manual's recipe for clients
 * @param expected the violations that a known bug causes
 */
public record Schedule(
    String name,
    String text,
    String cluster,
    Set<Variant> variants,
    boolean hasDefaultClients,
    List<Expected> expected,
    List<Step> steps) {
  public static final Path DIRECTORY = Path.of("src/test/resources/faults/schedules");

  /** The name of the default cluster, which is the one in docs/production.md. */
  public static final String CHECKLIST = "checklist";

  /** The name of the cluster that the goal init writes. */
  public static final String STARTER = "init";

  private static final String WITHOUT_AGENT = "+no-agent";
  private static final Pattern CONDITIONAL_LINE = Pattern.compile("\\[(agent|no-agent)] (.+)");
  private static final Pattern EXPECT = Pattern.compile("(expect|allow) ([a-z]+) ~ (.+)");

  /**
   * The rule of an expected violation, and a regular expression for its message.
   *
   * @param isRequired whether the run fails without such a violation
   */
  public record Expected(Rule rule, String message, boolean isRequired) {
    boolean matches(Violation violation) {
      return violation.rule() == rule
          && Pattern.compile(message).matcher(violation.message()).find();
    }
  }

  /** Returns the violations that no header of the schedule describes. */
  public List<Violation> unexpected(List<Violation> violations) {
    return violations.stream()
        .filter(violation -> expected.stream().noneMatch(each -> each.matches(violation)))
        .toList();
  }

  /** Returns the required violations that have not occurred. */
  public List<Expected> missing(List<Violation> violations) {
    return expected.stream()
        .filter(each -> each.isRequired() && violations.stream().noneMatch(each::matches))
        .toList();
  }

  /** Returns the topics that the workload must create. */
  public List<WorkloadTopic> topics() {
    return variants.contains(Variant.TWO_REPLICAS)
        ? List.of(WorkloadTopic.values())
        : WorkloadTopic.STANDARD;
  }

  /** Returns the names of all named schedules, in alphabetical order. */
  public static List<String> names() throws IOException {
    return CaseFiles.readFiles(DIRECTORY).keySet().stream()
        .map(file -> file.replace(".txt", ""))
        .toList();
  }

  /**
   * Loads a schedule by its name, by a seed such as {@code seed-7}, or by the path of a file. After
   * a name or a path, {@code +no-agent} adds that variant.
   */
  public static Schedule load(String name) throws IOException {
    Optional<Seed> seed = Seed.parse(name);
    if (seed.isPresent()) {
      return parse(name, "# " + name + "\n" + RandomSchedule.generate(seed.get()));
    }
    if (name.endsWith(WITHOUT_AGENT)) {
      Schedule base = load(name.substring(0, name.length() - WITHOUT_AGENT.length()));
      return parse(base.name() + WITHOUT_AGENT, "variant no-agent\n" + base.text());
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

  /** Removes the prefix of a conditional line, or empties the line if it does not apply. */
  private static String resolveCondition(String line, Set<Variant> variants) {
    Matcher conditional = CONDITIONAL_LINE.matcher(line);
    if (!conditional.matches()) {
      return line;
    }
    String mode = variants.contains(Variant.NO_AGENT) ? "no-agent" : "agent";
    return conditional.group(1).equals(mode) ? conditional.group(2) : "";
  }

  public static Schedule parse(String name, String text) {
    String cluster = CHECKLIST;
    Set<Variant> variants = EnumSet.noneOf(Variant.class);
    boolean hasDefaultClients = false;
    List<Expected> expected = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    for (String written : text.replace("\uFEFF", "").lines().map(String::strip).toList()) {
      String line = resolveCondition(written, variants);
      Matcher expect = EXPECT.matcher(line);
      if (line.startsWith("cluster ")) {
        cluster = line.substring("cluster ".length()).strip();
      } else if (line.startsWith("variant ")) {
        variants.add(Variant.parse(line.substring("variant ".length()).strip()));
      } else if (line.equals("default-clients")) {
        hasDefaultClients = true;
      } else if (expect.matches()) {
        Rule rule = Rule.valueOf(expect.group(2).toUpperCase(Locale.ROOT));
        expected.add(new Expected(rule, expect.group(3), expect.group(1).equals("expect")));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        steps.add(Step.parse(line));
      }
    }
    if (steps.isEmpty() || steps.get(steps.size() - 1).verb() != Action.VERIFY) {
      throw new IllegalArgumentException("The last step of " + name + " must be verify");
    }
    if (variants.contains(Variant.AGED)
        != steps.stream().anyMatch(step -> step.verb() == Action.PASS_YEAR)) {
      throw new IllegalArgumentException(
          name + " must have both the variant aged and the step pass-year, or neither");
    }
    if (variants.stream().anyMatch(variant -> variant != Variant.AGED)
        && !cluster.equals(CHECKLIST)) {
      throw new IllegalArgumentException(
          name + " has both a cluster and a variant of the checklist");
    }
    return new Schedule(
        name,
        text,
        cluster,
        variants,
        hasDefaultClients,
        List.copyOf(expected),
        List.copyOf(steps));
  }
}
