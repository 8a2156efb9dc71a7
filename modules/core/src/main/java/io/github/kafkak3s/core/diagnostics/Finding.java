package io.github.kafkak3s.core.diagnostics;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An error, warning or note at a source location.
 *
 * @param rule the rule that reported it
 * @param severity the severity, usually the rule's default
 * @param impact the impact in this case, usually the rule's default
 * @param location the source location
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
    SourceLocation location,
    String message,
    String consequence,
    String help,
    List<RelatedLocation> related,
    String cause,
    Optional<Fix> fix,
    Identity identity,
    boolean isInSharedLine)
    implements Comparable<Finding> {
  private static final Comparator<Finding> ORDER = Comparator.comparing(
          (Finding each) -> each.location.file())
      .thenComparingInt(each -> each.location.line())
      .thenComparingInt(each -> each.location.column())
      .thenComparing(each -> each.rule.id())
      .thenComparing(each -> each.location)
      .thenComparing(each -> each.severity)
      .thenComparing(each -> each.message);

  /**
   * Identifies a finding across runs.
   *
   * @param object the Kubernetes object, such as {@code apps StatefulSet kafka/kafka}, or the file
   *     if there is no object
   * @param pointer the JSON pointer in the object; empty for the object itself
   * @param fingerprint 32 hexadecimal digits, unique in a run and stable when lines move
   * @param isInSecret whether the finding is in a Secret or in a patch of a Secret, so that source
   *     excerpts must be masked
   */
  public record Identity(String object, String pointer, String fingerprint, boolean isInSecret) {
    /** The identity of a finding that the linter has not processed. */
    public static final Identity UNKNOWN = new Identity("", "", "", false);
  }

  public Finding {
    related = List.copyOf(related);
  }

  /** Creates a finding without related locations, using the rule's default severity. */
  public Finding(Rule rule, SourceLocation location, String message, String help) {
    this(rule, rule.severity(), location, message, help);
  }

  /** Creates a finding without related locations. */
  public Finding(
      Rule rule, Severity severity, SourceLocation location, String message, String help) {
    this(
        rule,
        severity,
        rule.impact(),
        location,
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
    return copy(draft -> draft.severity = newSeverity);
  }

  public Finding withImpact(Impact newImpact) {
    return copy(draft -> draft.impact = newImpact);
  }

  public Finding withMessage(String newMessage) {
    return copy(draft -> draft.message = newMessage);
  }

  /** Returns a copy with the given location and related locations. */
  public Finding withLocations(SourceLocation newLocation, List<RelatedLocation> newRelated) {
    return copy(draft -> {
      draft.location = newLocation;
      draft.related = newRelated;
    });
  }

  public Finding withConsequence(String newConsequence) {
    return copy(draft -> draft.consequence = newConsequence);
  }

  public Finding withHelp(String newHelp) {
    return copy(draft -> draft.help = newHelp);
  }

  /** Returns a copy marked as caused by the given rule. An empty id marks it as a root cause. */
  public Finding causedBy(String ruleId) {
    return copy(draft -> draft.cause = ruleId);
  }

  public Finding withFix(Optional<Fix> edit) {
    return copy(draft -> draft.fix = edit);
  }

  /** Returns a copy for which {@link #isInSharedLine} is true. */
  Finding markedAsInSharedLine() {
    return copy(draft -> draft.isInSharedLine = true);
  }

  public Finding withIdentity(Identity newIdentity) {
    return copy(draft -> draft.identity = newIdentity);
  }

  private Finding copy(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return draft.toFinding();
  }

  /** A mutable copy of this finding's fields. */
  private final class Draft {
    Severity severity = Finding.this.severity;
    Impact impact = Finding.this.impact;
    SourceLocation location = Finding.this.location;
    String message = Finding.this.message;
    String consequence = Finding.this.consequence;
    String help = Finding.this.help;
    List<RelatedLocation> related = Finding.this.related;
    String cause = Finding.this.cause;
    Optional<Fix> fix = Finding.this.fix;
    Identity identity = Finding.this.identity;
    boolean isInSharedLine = Finding.this.isInSharedLine;

    Finding toFinding() {
      return new Finding(
          rule,
          severity,
          impact,
          location,
          message,
          consequence,
          help,
          related,
          cause,
          fix,
          identity,
          isInSharedLine);
    }
  }

  /** Orders findings by file, line and column. */
  @Override
  public int compareTo(Finding other) {
    return ORDER.compare(this, other);
  }

  /** Formats the finding for consoles and editors: {@code location: severity id slug: message}. */
  @Override
  public String toString() {
    return location + ": " + severity.label() + " " + rule.id() + " " + rule.slug() + ": "
        + message();
  }
}
