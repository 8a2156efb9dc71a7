package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Collects the findings of one rule in one bundle. */
public final class Reporter {
  /** The end of every help text that changes where Kafka keeps its data. */
  static final String MOVE_WARNING =
      ". Warning: Kafka does not move existing records to the new location. Before you change a running cluster, run mvn kafka-k3s:explain -Drule=KK6008 to see how to keep them";

  private final RegisteredRule asked;
  private final LintInput subject;
  private final Map<Class<?>, Object> analyses;
  private final List<FindingBuilder> builders = new ArrayList<>();

  private K8sObject object;

  Reporter(RegisteredRule asked, LintInput subject, Map<Class<?>, Object> analyses) {
    this.analyses = analyses;
    this.asked = asked;
    this.subject = subject;
  }

  /**
   * Sets the object being checked. A finding's location alone may not identify the object, because
   * one line of a patch can change several objects.
   */
  public Reporter forObject(K8sObject checkedObject) {
    object = checkedObject;
    return this;
  }

  public ManifestModel bundle() {
    return subject.bundle();
  }

  /** Returns an analysis of the bundle that several rules need. It runs only once per bundle. */
  public <T> T sharedAnalysis(Class<T> type, Function<ManifestModel, T> analysis) {
    return type.cast(analyses.computeIfAbsent(type, key -> analysis.apply(bundle())));
  }

  /**
   * Returns whether all objects of a kind are known. If not, a remote resource, a Helm chart or an
   * unreadable file may define more objects.
   */
  public boolean hasAllObjectsOfKind(String kind) {
    return subject.hasAllObjectsOfKind(kind);
  }

  /**
   * Reports a finding with the rule's default severity. Add details through the returned builder.
   *
   * @param location the source location of the problem. For a missing field, pass the location of
   *     the key of the map that should contain the field
   * @param message a description of the problem, including any conflicting values, without a final
   *     period
   */
  public FindingBuilder at(SourceLocation location, String message) {
    return at(object, location, message);
  }

  /**
   * Reports a finding about the given object. If one line of a patch changes several objects, the
   * finding is attributed to {@code checkedObject}. If that is null, objects related to Kafka are
   * preferred. A finding about a Strimzi resource in another directory is left to that directory.
   */
  public FindingBuilder at(K8sObject checkedObject, SourceLocation location, String message) {
    FindingBuilder report = new FindingBuilder(checkedObject, location, message);
    if (checkedObject == null || !bundle().set().strimziSiblings().contains(checkedObject)) {
      builders.add(report);
    }
    return report;
  }

  List<FindingBuilder> builders() {
    return builders;
  }

  /** A builder for the details of one finding. */
  public final class FindingBuilder {
    private final K8sObject checked;
    private final List<RelatedLocation> related = new ArrayList<>();
    private final Set<ImmutableField> immutableFields = EnumSet.noneOf(ImmutableField.class);
    private Finding finding;
    private String help = "";
    private String about = "";
    private String host = "";
    private boolean affectsKafka;
    private boolean failsSync;
    private boolean movesData;

    private FindingBuilder(K8sObject checked, SourceLocation location, String message) {
      this.checked = checked;
      this.finding = new Finding(asked.rule(), location, message, "");
    }

    /**
     * Overrides the rule's default severity for this finding.
     *
     * @throws IllegalArgumentException if the severity exceeds the rule's maximum in the rule table
     */
    public FindingBuilder severity(Severity newSeverity) {
      if (newSeverity.compareTo(asked.maxSeverity()) < 0) {
        throw new IllegalArgumentException(finding.rule().id() + " does not allow this severity");
      }
      return with(finding.withSeverity(newSeverity));
    }

    /**
     * Marks the problem as one that causes harm only after a trigger, such as a node drain. Such a
     * finding is a warning in hand-written manifests. In generated manifests it is an error,
     * because they should never have the problem.
     */
    public FindingBuilder markLatent() {
      return severity(bundle().context().isGenerated() ? Severity.ERROR : Severity.WARNING);
    }

    /** Overrides the rule's default impact for this finding. */
    public FindingBuilder impact(Impact newImpact) {
      return with(finding.withImpact(newImpact));
    }

    /** Describes the observed run-time effect of the problem, in the present tense. */
    public FindingBuilder consequence(String text) {
      return with(finding.withConsequence(text));
    }

    /** Sets the advice on how to fix the problem. */
    public FindingBuilder help(String text) {
      help = text;
      return this;
    }

    /**
     * Marks the advice as one that points Kafka to another directory or volume. The help then warns
     * that existing records do not move with it.
     */
    public FindingBuilder movesData() {
      return movesDataIf(true);
    }

    /** Calls {@link #movesData} if the condition holds. */
    public FindingBuilder movesDataIf(boolean condition) {
      movesData = condition;
      return this;
    }

    /** Marks the advice as one that edits immutable fields, so that the help explains how. */
    public FindingBuilder edits(ImmutableField... fields) {
      immutableFields.addAll(List.of(fields));
      return this;
    }

    /** Calls {@link #edits} if the condition holds. */
    public FindingBuilder editsIf(boolean condition, ImmutableField field) {
      return condition ? edits(field) : this;
    }

    /** Sets the automatic fix for kafka.yaml. Use only if there is exactly one correct edit. */
    public FindingBuilder fix(Fix edit) {
      return with(finding.withFix(Optional.of(edit)));
    }

    public FindingBuilder related(SourceLocation location, String text) {
      related.add(new RelatedLocation(location, text));
      return this;
    }

    /** Sets the rule whose finding causes this finding. */
    public FindingBuilder causedBy(String ruleId) {
      return with(finding.causedBy(ruleId));
    }

    /**
     * Names the affected value, such as a Kafka config property. The name distinguishes values that
     * share a source location, such as several properties inside one quoted string.
     */
    public FindingBuilder about(String name) {
      about = name;
      return this;
    }

    /**
     * Names the host that the finding is about, so that findings about other hosts do not hide it.
     */
    public FindingBuilder host(String name) {
      host = name.toLowerCase(Locale.ROOT);
      return this;
    }

    /**
     * Reports the finding whichever object it is in. Use this only if the rule has shown that the
     * problem affects Kafka or a client's connection to Kafka.
     */
    public FindingBuilder affectsKafka() {
      affectsKafka = true;
      return this;
    }

    /**
     * Marks the problem as one that keeps the object from being applied. It is then also reported
     * for a client, and for any object that is synced together with Kafka.
     */
    public FindingBuilder failsSync() {
      failsSync = true;
      return this;
    }

    private FindingBuilder with(Finding newFinding) {
      finding = newFinding;
      return this;
    }

    /** Returns the finding with its objects and its complete help text. */
    ObjectFinding build(ScopeFilter filter, HelpVariableRewriter names) {
      Finding plain = finding.withLocations(finding.location(), related);
      ObjectFinding found = filter.locate(plain, about, checked).withHost(host);
      // An object that cannot be applied does not exist in this form.
      if (!failsSync) {
        ImmutableField.containing(found).ifPresent(immutableFields::add);
      }
      boolean isStrimzi = checked != null && checked.group().equals(StrimziCluster.API_GROUP);
      String advice = isStrimzi ? help : names.rewriteHelp(help);
      // For kafka.yaml, the compiler checks each change against the committed bundle.
      if (!advice.isEmpty() && !bundle().context().isGenerated()) {
        for (ImmutableField field : immutableFields) {
          advice = field.appendTo(advice);
        }
      }
      return found.withFinding(found.finding().withHelp(advice + (movesData ? MOVE_WARNING : "")));
    }

    boolean isMarkedAsFailingSync() {
      return failsSync;
    }

    boolean isMarkedAsAffectingKafka() {
      return affectsKafka;
    }
  }
}
