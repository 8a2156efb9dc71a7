package io.github.kafkak3s.core.diagnostics;

import java.util.List;
import java.util.Optional;

/**
 * An error, warning or note at a source location.
 *
 * @param rule the rule that reported it
 * @param severity the severity, usually the rule's default
 * @param impact the impact in this case, usually the rule's default
 * @param place the source location
 * @param message a one-line description without a final period. Control characters from the input
 *     are shown as escapes
 * @param consequence the expected effect; empty if the message covers it
 * @param help how to fix it; empty if the message covers it
 * @param related other relevant locations, the most important first
 * @param cause the id of the rule that reported the root cause; empty if this is the root cause
 * @param fix the automatic edit of kafka.yaml, if the fix is unambiguous
 * @param identity the stable identity, assigned by the linter
 * @param isInSharedLine whether the source line also applies to environments that do not have this
 *     finding
 */
public record Finding(
    Rule rule,
    Severity severity,
    Impact impact,
    Place place,
    String message,
    String consequence,
    String help,
    List<RelatedLocation> related,
    String cause,
    Optional<Fix> fix,
    Identity identity,
    boolean isInSharedLine)
    implements Comparable<Finding> {
  /**
   * Identifies a finding across runs.
   *
   * @param object the Kubernetes object, such as {@code apps StatefulSet kafka/kafka}, or the file
   *     if there is no object
   * @param pointer the JSON pointer in the object; empty for the object itself
   * @param fingerprint 32 hexadecimal digits, unique in a run and stable when lines move
   */
  public record Identity(String object, String pointer, String fingerprint) {
    /** The identity of a finding that the linter has not processed. */
    public static final Identity UNKNOWN = new Identity("", "", "");
  }

  public Finding {
    related = List.copyOf(related);
  }

  /** Creates a finding without related locations, using the rule's default severity. */
  public Finding(Rule rule, Place place, String message, String help) {
    this(rule, rule.severity(), place, message, help);
  }

  /** Creates a finding without related locations. */
  public Finding(Rule rule, Severity severity, Place place, String message, String help) {
    this(
        rule,
        severity,
        rule.impact(),
        place,
        message,
        "",
        help,
        List.of(),
        "",
        Optional.empty(),
        Identity.UNKNOWN,
        false);
  }

  // The accessors below escape control characters lazily, because in runs with thousands of
  // findings most are counted but never printed.

  /** Returns the message on one line, with control characters escaped. */
  @Override
  public String message() {
    return Texts.escapeInvisible(message);
  }

  /** Returns the consequence on one line, with control characters escaped. */
  @Override
  public String consequence() {
    return Texts.escapeInvisible(consequence);
  }

  /** Returns the help text on one line, with control characters escaped. */
  @Override
  public String help() {
    return Texts.escapeInvisible(help);
  }

  public Finding withSeverity(Severity newSeverity) {
    return new Finding(
        rule,
        newSeverity,
        impact,
        place,
        message,
        consequence,
        help,
        related,
        cause,
        fix,
        identity,
        isInSharedLine);
  }

  public Finding withImpact(Impact newImpact) {
    return new Finding(
        rule,
        severity,
        newImpact,
        place,
        message,
        consequence,
        help,
        related,
        cause,
        fix,
        identity,
        isInSharedLine);
  }

  public Finding withMessage(String newMessage) {
    return new Finding(
        rule,
        severity,
        impact,
        place,
        newMessage,
        consequence,
        help,
        related,
        cause,
        fix,
        identity,
        isInSharedLine);
  }

  /** Returns a copy with the given location and related locations. */
  public Finding withLocations(Place newPlace, List<RelatedLocation> newRelated) {
    return new Finding(
        rule,
        severity,
        impact,
        newPlace,
        message,
        consequence,
        help,
        newRelated,
        cause,
        fix,
        identity,
        isInSharedLine);
  }

  public Finding withConsequence(String newConsequence) {
    return new Finding(
        rule,
        severity,
        impact,
        place,
        message,
        newConsequence,
        help,
        related,
        cause,
        fix,
        identity,
        isInSharedLine);
  }

  public Finding withHelp(String newHelp) {
    return new Finding(
        rule,
        severity,
        impact,
        place,
        message,
        consequence,
        newHelp,
        related,
        cause,
        fix,
        identity,
        isInSharedLine);
  }

  /** Returns a copy marked as caused by the given rule. An empty id marks it as a root cause. */
  public Finding causedBy(String ruleId) {
    return new Finding(
        rule,
        severity,
        impact,
        place,
        message,
        consequence,
        help,
        related,
        ruleId,
        fix,
        identity,
        isInSharedLine);
  }

  public Finding withFix(Optional<Fix> edit) {
    return new Finding(
        rule,
        severity,
        impact,
        place,
        message,
        consequence,
        help,
        related,
        cause,
        edit,
        identity,
        isInSharedLine);
  }

  /** Returns a copy for which {@link #isInSharedLine} is true. */
  Finding markedAsInSharedLine() {
    return new Finding(
        rule,
        severity,
        impact,
        place,
        message,
        consequence,
        help,
        related,
        cause,
        fix,
        identity,
        true);
  }

  public Finding withIdentity(Identity newIdentity) {
    return new Finding(
        rule,
        severity,
        impact,
        place,
        message,
        consequence,
        help,
        related,
        cause,
        fix,
        newIdentity,
        isInSharedLine);
  }

  /** Orders findings by file, line and column. */
  @Override
  public int compareTo(Finding other) {
    int order = place.file().compareTo(other.place.file());
    if (order == 0) {
      order = Integer.compare(place.line(), other.place.line());
    }
    if (order == 0) {
      order = Integer.compare(place.column(), other.place.column());
    }
    if (order == 0) {
      order = rule.id().compareTo(other.rule.id());
    }
    if (order == 0) {
      order = place.compareTo(other.place);
    }
    if (order == 0) {
      order = severity.compareTo(other.severity);
    }
    return order == 0 ? message.compareTo(other.message) : order;
  }

  /** Formats the finding for consoles and editors: {@code place: severity id slug: message}. */
  @Override
  public String toString() {
    return place + ": " + severity.label() + " " + rule.id() + " " + rule.slug() + ": " + message();
  }
}
