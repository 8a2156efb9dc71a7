package io.github.kafkak3s.operations.status.problem;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.operations.status.model.Event;
import io.github.kafkak3s.operations.status.model.FieldDifference;
import io.github.kafkak3s.operations.status.text.Lines;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A problem in the running cluster.
 *
 * @param cause the cause, as a sentence without a final period; identical for all affected pods
 * @param pods the affected pods
 * @param effect the consequence, as a sentence fragment that follows the pod names
 * @param evidence the Kubernetes or Kafka messages that are evidence of the problem
 * @param help the suggested fix, which may have several lines (see {@link Help})
 * @param rule the id of the lint rule that detects the cause at build time, or empty
 * @param facts the machine-readable details, so that code never has to parse the problem's text
 */
public record Problem(
    Severity severity,
    String cause,
    List<String> pods,
    String effect,
    List<String> evidence,
    String help,
    String rule,
    Facts facts) {
  private static final int MAX_EVIDENCE_SAMPLE = 10;

  /**
   * The machine-readable part of a problem.
   *
   * @param quotedValues the names, values and third-party messages that appear in the problem's
   *     cause
   * @param drift the differences from the committed manifests that the problem already explains
   */
  public record Facts(Set<Trait> traits, List<String> quotedValues, List<FieldDifference> drift) {
    public static final Facts NONE = new Facts(Set.of(), List.of(), List.of());
  }

  public Problem {
    pods = List.copyOf(pods);
    evidence = List.copyOf(evidence);
  }

  public static Problem error(String cause) {
    return new Problem(Severity.ERROR, cause, List.of(), "", List.of(), "", "", Facts.NONE);
  }

  public static Problem warning(String cause) {
    return error(cause).withSeverity(Severity.WARNING);
  }

  /** Creates a problem that resolves by itself, or that needs no action. */
  public static Problem info(String cause) {
    return error(cause).withSeverity(Severity.INFO);
  }

  public boolean isError() {
    return severity == Severity.ERROR;
  }

  public boolean isInfo() {
    return severity == Severity.INFO;
  }

  public boolean isAsSevereAs(Severity other) {
    return severity.compareTo(other) <= 0;
  }

  public Problem withCause(String newCause) {
    return new Problem(severity, newCause, pods, effect, evidence, help, rule, facts);
  }

  public Problem withSeverity(Severity newSeverity) {
    return new Problem(newSeverity, cause, pods, effect, evidence, help, rule, facts);
  }

  /** Returns a copy with the given affected pods and their effect, such as {@code cannot start}. */
  public Problem withPods(List<String> names, String newEffect) {
    return new Problem(severity, cause, names, newEffect, evidence, help, rule, facts);
  }

  public Problem withPods(List<String> names) {
    return withPods(names, effect);
  }

  public Problem withEffect(String newEffect) {
    return withPods(pods, newEffect);
  }

  public Problem withEvidence(Event event) {
    return withEvidence(event.time(), event.message());
  }

  /** Returns a copy with a timestamped message added as evidence. */
  public Problem withEvidence(Instant time, String message) {
    return time.equals(Instant.MIN) || message.isBlank()
        ? withEvidence(message)
        : withEvidence(Timestamps.format(time) + ": " + message.strip());
  }

  /**
   * Returns a copy with a Kubernetes or Kafka message added as evidence, unless the cause already
   * quotes it.
   */
  public Problem withEvidence(String message) {
    List<String> more = new ArrayList<>(evidence);
    for (String line : message.strip().split("\\R")) {
      String shown = Lines.escapeAndTruncate(line);
      if (!shown.isEmpty() && !more.contains(shown) && !cause.contains(shown)) {
        more.add(shown);
      }
    }
    return new Problem(severity, cause, pods, effect, more, help, rule, facts);
  }

  public Problem withEvidence(Stream<String> messages) {
    return withEvidence(String.join("\n", messages.toList()));
  }

  /**
   * Returns a copy with the given help lines, of which empty ones are left out. Put a warning
   * first, and a command at the end of its line.
   */
  public Problem withHelp(String... lines) {
    return new Problem(severity, cause, pods, effect, evidence, Help.lines(lines), rule, facts);
  }

  /** Returns a copy whose help ends in a numbered list. */
  public Problem withSteps(String... steps) {
    return withMoreHelp(Help.steps(List.of(steps)));
  }

  /** Returns a copy with further lines at the end of the help. */
  public Problem withMoreHelp(String lines) {
    return withHelp(Help.lines(help, lines));
  }

  public Problem withRule(String id) {
    return new Problem(severity, cause, pods, effect, evidence, help, id, facts);
  }

  public boolean hasTrait(Trait trait) {
    return facts.traits().contains(trait);
  }

  public Problem withTraits(Trait... additionalTraits) {
    Set<Trait> traits = Stream.concat(facts.traits().stream(), Stream.of(additionalTraits))
        .collect(Collectors.toSet());
    return withFacts(new Facts(traits, facts.quotedValues(), facts.drift()));
  }

  private Problem withFacts(Facts newFacts) {
    return new Problem(severity, cause, pods, effect, evidence, help, rule, newFacts);
  }

  public Problem withQuotedValues(String... values) {
    return withFacts(new Facts(facts.traits(), List.of(values), facts.drift()));
  }

  /**
   * Returns a copy that is marked as explaining one difference from the committed manifests, so
   * that the difference is not reported again as drift.
   *
   * @param field the path of the field; empty for an object that does not exist
   */
  public Problem withExplainedDifference(String kind, String name, String field) {
    return withFacts(new Facts(
        facts.traits(),
        facts.quotedValues(),
        List.of(new FieldDifference(kind, name, field, "", ""))));
  }

  public boolean explains(FieldDifference difference) {
    return facts.drift().stream().anyMatch(difference::isSameField);
  }

  /**
   * Merges two reports of the same problem, combining their pods and keeping the higher severity.
   */
  public Problem merge(Problem duplicate) {
    List<String> all =
        Stream.concat(pods.stream(), duplicate.pods.stream()).distinct().toList();
    return (isAsSevereAs(duplicate.severity) ? this : duplicate).withPods(all, effect);
  }

  public List<String> formatLines() {
    List<String> lines = new ArrayList<>();
    lines.add(Texts.escapeInvisible(cause));
    if (!pods.isEmpty() && !effect.isEmpty()) {
      String names =
          NameLists.joinNames(pods.stream().sorted(NameLists.NATURAL_ORDER).toList());
      lines.add("  happens: " + Texts.escapeInvisible(names + " " + effect));
    }
    evidence.forEach(words -> lines.add("  seen: " + words));
    Help.format(help).map(Texts::escapeInvisible).forEach(lines::add);
    return lines;
  }

  /** Returns whether the cause quotes the name or the live value of a differing field. */
  public boolean mentions(FieldDifference difference) {
    String live = difference.live();
    String field = difference.field();
    return facts.quotedValues().stream()
        .anyMatch(text -> live.length() > 3 && text.contains(live)
            || field.contains(".") && text.contains(field));
  }

  /** Returns a copy with the first few messages of a list that can be long added as evidence. */
  public Problem withEvidenceSample(List<String> messages) {
    Problem problem = withEvidence(messages.stream().limit(MAX_EVIDENCE_SAMPLE));
    int more = messages.size() - MAX_EVIDENCE_SAMPLE;
    return more > 0 ? problem.withEvidence("and " + more + " more") : problem;
  }
}
