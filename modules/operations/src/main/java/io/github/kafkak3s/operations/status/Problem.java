package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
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
  private static final int MAX_LENGTH = 400;

  /**
   * The machine-readable part of a problem.
   *
   * @param quotedValues the names, values and third-party messages that appear in the problem's
   *     cause
   * @param drift the differences from the committed manifests that the problem already explains
   */
  record Facts(Set<Trait> traits, List<String> quotedValues, List<FieldDifference> drift) {
    static final Facts NONE = new Facts(Set.of(), List.of(), List.of());
  }

  public Problem {
    pods = List.copyOf(pods);
    evidence = List.copyOf(evidence);
  }

  static Problem error(String cause) {
    return new Problem(Severity.ERROR, cause, List.of(), "", List.of(), "", "", Facts.NONE);
  }

  static Problem warning(String cause) {
    return error(cause).withSeverity(Severity.WARNING);
  }

  boolean isError() {
    return severity == Severity.ERROR;
  }

  boolean isInfo() {
    return severity == Severity.INFO;
  }

  boolean isAsSevereAs(Severity other) {
    return severity.compareTo(other) <= 0;
  }

  Problem withSeverity(Severity newSeverity) {
    return new Problem(newSeverity, cause, pods, effect, evidence, help, rule, facts);
  }

  /** Returns a copy with the given affected pods and their effect, such as {@code cannot start}. */
  Problem withPods(List<String> names, String newEffect) {
    return new Problem(severity, cause, names, newEffect, evidence, help, rule, facts);
  }

  Problem withPods(List<String> names) {
    return withPods(names, effect);
  }

  Problem withEffect(String newEffect) {
    return withPods(pods, newEffect);
  }

  Problem withEvidence(Event event) {
    return withEvidence(event.time(), event.message());
  }

  /** Returns a copy with a timestamped message added as evidence. */
  Problem withEvidence(Instant time, String message) {
    return time.equals(Instant.MIN) || message.isBlank()
        ? withEvidence(message)
        : withEvidence(Timestamps.format(time) + ": " + message.strip());
  }

  /**
   * Returns a copy with a Kubernetes or Kafka message added as evidence, unless the cause already
   * quotes it.
   */
  Problem withEvidence(String message) {
    List<String> more = new ArrayList<>(evidence);
    for (String line : message.strip().split("\\R")) {
      String shown = escapeAndTruncate(line);
      if (!shown.isEmpty() && !more.contains(shown) && !cause.contains(shown)) {
        more.add(shown);
      }
    }
    return new Problem(severity, cause, pods, effect, more, help, rule, facts);
  }

  Problem withEvidence(Stream<String> messages) {
    return withEvidence(String.join("\n", messages.toList()));
  }

  Problem withHelp(String newHelp) {
    return new Problem(severity, cause, pods, effect, evidence, newHelp, rule, facts);
  }

  /** Returns a copy with further lines at the end of the help. */
  Problem withMoreHelp(String lines) {
    return withHelp(Help.lines(help, lines));
  }

  Problem withRule(String id) {
    return new Problem(severity, cause, pods, effect, evidence, help, id, facts);
  }

  boolean hasTrait(Trait trait) {
    return facts.traits().contains(trait);
  }

  Problem withTraits(Stream<Trait> additionalTraits) {
    Set<Trait> traits =
        Stream.concat(facts.traits().stream(), additionalTraits).collect(Collectors.toSet());
    return withFacts(new Facts(traits, facts.quotedValues(), facts.drift()));
  }

  Problem withTrait(Trait trait) {
    return withTraits(Stream.of(trait));
  }

  private Problem withFacts(Facts newFacts) {
    return new Problem(severity, cause, pods, effect, evidence, help, rule, newFacts);
  }

  Problem withQuotedValues(List<String> values) {
    return withFacts(new Facts(facts.traits(), values, facts.drift()));
  }

  /**
   * Returns a copy that is marked as explaining one difference from the committed manifests, so
   * that the difference is not reported again as drift.
   *
   * @param field the path of the field; empty for an object that does not exist
   */
  Problem withExplainedDifference(String kind, String name, String field) {
    return withFacts(new Facts(
        facts.traits(),
        facts.quotedValues(),
        List.of(new FieldDifference(kind, name, field, "", ""))));
  }

  boolean explains(FieldDifference difference) {
    return facts.drift().stream().anyMatch(difference::isSameField);
  }

  /** Makes a line safe to print by escaping control characters and truncating it. */
  static String escapeAndTruncate(String line) {
    String visible = Texts.escapeInvisible(line.strip());
    return visible.codePointCount(0, visible.length()) <= MAX_LENGTH
        ? visible
        : visible.substring(0, visible.offsetByCodePoints(0, MAX_LENGTH)) + "…";
  }

  /**
   * Merges two reports of the same problem, combining their pods and keeping the higher severity.
   */
  Problem merge(Problem duplicate) {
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
}
