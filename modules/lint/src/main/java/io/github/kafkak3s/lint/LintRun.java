package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.EnvironmentAdvice;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.scope.KafkaScope;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziTopic;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A lint run over a sequence of bundles. It counts all findings but keeps only the most severe.
 * This class is not thread-safe.
 */
public final class LintRun {
  /**
   * The maximum number of findings to keep in a report. It matches the 5,000 results that GitHub
   * shows at most.
   */
  public static final int MAX_FINDINGS = 5_000;

  /** The maximum number of fault-tolerance proofs in a report. */
  public static final int MAX_PROOFS = 100;

  private static final int MAX_AFFECTED_ENVIRONMENTS = 10;

  private final List<Rule> rules;
  private final Map<String, GeneratedOutputPolicy> inKafkaYaml;
  private final Linter linter;
  private final LocalDate today;
  private final Baseline baseline;
  private final boolean keepsAll;
  private final Suppressions outside;
  private final RuleOverrides decisions = new RuleOverrides();
  private final Map<String, Integer> fingerprints = new HashMap<>();
  private final Map<Severity, List<Finding>> kept = new EnumMap<>(Severity.class);
  private final Map<Severity, Integer> counts = new EnumMap<>(Severity.class);
  private final Map<String, String> firstTopicByKey = new HashMap<>();
  private final Set<String> traced = new HashSet<>();
  private final Set<String> reportedByCompiler = new HashSet<>();
  private final Map<String, AffectedEnvironments> affected = new HashMap<>();
  private final List<Finding> uncounted = new ArrayList<>();
  private final List<Proof> proofs = new ArrayList<>();
  private int causes;
  private int suppressed;
  private int baselined;
  private int files;
  private int objectsLeftOut;
  private boolean isFailure;
  private EnvironmentAdvice advice = EnvironmentAdvice.NONE;

  /**
   * Whether the finding limit has been reached, so that further findings are only counted. The
   * field is volatile because the threads that check bundles read it.
   */
  private volatile boolean onlyCounts;

  /**
   * Starts a run.
   *
   * @param rules the rules to run
   * @param today the current date, which determines whether a suppression with {@code until=} has
   *     expired
   * @param baseline the known findings to hide
   * @param keepsAll whether to keep every finding, which is necessary for writing a baseline
   */
  public LintRun(
      Collection<RegisteredRule> rules, LocalDate today, Baseline baseline, boolean keepsAll) {
    List<Rule> declared = new ArrayList<>();
    Map<String, GeneratedOutputPolicy> compiled = new HashMap<>();
    for (RegisteredRule rule : rules) {
      declared.add(rule.rule());
      compiled.put(rule.rule().id(), rule.generatedOutputPolicy());
    }
    this.rules = List.copyOf(declared);
    this.inKafkaYaml = Map.copyOf(compiled);
    this.linter = new Linter(rules);
    this.today = today;
    this.baseline = baseline;
    this.keepsAll = keepsAll;
    this.outside = new Suppressions(today);
  }

  /**
   * Adds the suppression comments of files outside the bundles.
   *
   * @param texts the file contents, keyed by file name
   */
  public void addSuppressionComments(Map<String, String> texts) {
    outside.addComments(texts);
  }

  /** The environments affected by a finding on a line that all environments share. */
  private static final class AffectedEnvironments {
    private final Set<String> first = new LinkedHashSet<>();
    private String last = "";
    private int count;

    void add(String environment) {
      if (!environment.equals(last)) {
        last = environment;
        count++;
        if (first.size() < MAX_AFFECTED_ENVIRONMENTS) {
          first.add(environment);
        }
      }
    }
  }

  /**
   * Sets the advice for environment-specific findings. A bundle's environment is named after its
   * directory.
   */
  public void setEnvironmentAdvice(EnvironmentAdvice newAdvice) {
    advice = newAdvice;
  }

  /**
   * Adds fault-tolerance proofs for a bundle's clusters, unless the report already has the maximum
   * number.
   */
  public void addProofs(BundleFindings bundleFindings) {
    if (proofs.size() < MAX_PROOFS) {
      proofs.addAll(
          Proof.of(bundleFindings.input().bundle(), new StartBlockers(bundleFindings)::findDoubts));
    }
  }

  /**
   * Checks a bundle without modifying this run, so bundles can be checked concurrently.
   *
   * @return the findings, to be passed to {@link #add(BundleFindings, LintSettings)} in bundle
   *     order
   */
  public BundleFindings checkBundle(LintInput input, Origin origin) {
    Suppressions suppressions = new Suppressions(today);
    suppressions.addAll(input.bundle().set());
    List<ObjectFinding> findings = new ArrayList<>();
    List<ObjectFinding> suppressedThere = new ArrayList<>();
    List<ObjectFinding> superseded = new ArrayList<>();
    KafkaScope scope = linter.scopeOf(input.bundle());
    for (ObjectFinding each : linter.check(input, scope, superseded)) {
      ObjectFinding found = traceToSource(each, origin);
      if (suppressions.matchAndMarkUsed(found)) {
        suppressedThere.add(found);
      } else {
        findings.add(onlyCounts ? found : found.withFingerprintKey());
      }
    }
    superseded.replaceAll(each -> traceToSource(each, origin).withFingerprintKey());
    superseded.forEach(suppressions::matchAndMarkUsed);
    List<Finding> faults = suppressions.invalidOrUnusedSuppressionFindings();
    if (!faults.isEmpty()) {
      ScopeFilter filter = new ScopeFilter(input.bundle(), scope);
      faults.stream()
          .map(each -> filter.locate(each, "", null))
          .filter(filter::isChecked)
          .forEach(each -> findings.add(traceToSource(each, origin).withFingerprintKey()));
    }
    return new BundleFindings(
        input, findings, suppressedThere, superseded, scope.countObjectsLeftOut());
  }

  /**
   * Registers the compiler's findings about the next bundle, so that no rule repeats them. The
   * compiler does not print those that the settings turn off, so they are counted here.
   */
  public void registerCompilerFindings(List<Finding> findings, LintSettings settings) {
    for (Finding finding : findings) {
      reportedByCompiler.add(ruleAndFieldKey(finding));
      if (decisions
          .findAndMarkUsed(finding.rule(), settings)
          .filter(override -> override.severity().isEmpty())
          .isPresent()) {
        suppressed++;
      }
    }
  }

  private static String ruleAndFieldKey(Finding finding) {
    SourceLocation location = finding.location();
    return String.join(
        "\n", finding.rule().id(), finding.severity().label(), location.file(), location.pointer());
  }

  /** Adds the findings of a bundle. */
  public void add(BundleFindings bundleFindings, LintSettings settings) {
    ManifestModel bundle = bundleFindings.input().bundle();
    files += bundle.set().texts().size();
    objectsLeftOut += bundleFindings.objectsLeftOut();
    countRootCauses();
    // Forget the finding keys of earlier bundles. A key includes its bundle's directory, so those
    // keys cannot occur again.
    fingerprints.clear();
    for (ObjectFinding each : bundleFindings.suppressed()) {
      // The finding is already suppressed, but this call is still needed to mark any matching
      // suppression comment outside the bundle as used.
      outside.matchAndMarkUsed(each);
      suppressed++;
    }
    for (ObjectFinding each : bundleFindings.superseded()) {
      outside.matchAndMarkUsed(each);
      baseline.matchAndMarkUsed(each.key());
    }
    String directory = bundle.set().directory();
    for (ObjectFinding each : bundleFindings.findings()) {
      if (reportedByCompiler.contains(ruleAndFieldKey(each.finding()))) {
        baseline.matchAndMarkUsed(each.key());
        continue;
      }
      if (advice.isInMultiEnvironmentFile(each.finding())) {
        affected
            .computeIfAbsent(ruleAndLocationKey(each.finding()), any -> new AffectedEnvironments())
            .add(directory.substring(directory.lastIndexOf('/') + 1));
      }
      if (outside.matchAndMarkUsed(each)) {
        suppressed++;
      } else if (!isDuplicate(each, bundle)) {
        add(each, settings);
      }
    }
    reportedByCompiler.clear();
    countRootCauses();
  }

  /** Returns the number of objects so far that do not concern Kafka. */
  public int objectsLeftOut() {
    return objectsLeftOut;
  }

  private static String ruleAndLocationKey(Finding finding) {
    return finding.rule().id() + "\n" + finding.location();
  }

  private Finding withEnvironmentAdvice(Finding finding) {
    AffectedEnvironments some = affected.get(ruleAndLocationKey(finding));
    return some == null ? finding : advice.limitHelpToEnvironments(finding, some.first, some.count);
  }

  /**
   * Counts the root causes among a bundle's errors. An error whose cause was suppressed counts as a
   * root cause.
   */
  private void countRootCauses() {
    Set<String> ids = new HashSet<>();
    for (Finding error : uncounted) {
      ids.add(error.rule().id());
    }
    for (Finding error : uncounted) {
      if (!ids.contains(error.cause())) {
        causes++;
      }
    }
    uncounted.clear();
  }

  /**
   * Returns whether a finding was already reported. Duplicates occur because one line of kafka.yaml
   * may affect many objects, and many overlays may share one base.
   */
  private boolean isDuplicate(ObjectFinding objectFinding, ManifestModel bundle) {
    Finding finding = objectFinding.finding();
    boolean isTraced = !objectFinding.location().equals(finding.location());
    String file = finding.location().file();
    String directory = bundle.set().directory();
    // Treat a directory without workloads as shared, because several bundles may include it.
    boolean isShared = bundle.workloads().isEmpty()
        || bundle.set().siblings().mayHaveSeveralForms(bundle.set())
        || bundle.set().importedFiles().containsKey(file)
        || !directory.isEmpty() && !file.startsWith(directory + "/");
    return (isTraced || isShared)
        && !traced.add(
            isTraced
                ? ruleAndLocationKey(finding) + "\n" + finding.message()
                : objectFinding.keyIgnoringRenames() + "\n" + topicNameOf(objectFinding));
  }

  /**
   * Returns the topic name for an error or a warning about a KafkaTopic. An overlay that renames it
   * creates another topic.
   */
  private static String topicNameOf(ObjectFinding found) {
    return found
        .object()
        .filter(
            object -> StrimziCluster.isTopic(object) && found.finding().severity() != Severity.INFO)
        .map(topic -> new StrimziTopic(topic).name())
        .orElse("");
  }

  private ObjectFinding traceToSource(ObjectFinding objectFinding, Origin origin) {
    if (origin == Origin.HAND_WRITTEN || objectFinding.object().isEmpty()) {
      return objectFinding;
    }
    GeneratedOutputPolicy compiled = generatedOutputPolicyOf(objectFinding.finding());
    String pointer = Fingerprint.relativePointerOf(objectFinding);
    Optional<Origin.Source> source = origin.sourceOf(new Origin.Value(
        compiled.field(),
        objectFinding.valueName(),
        objectFinding.object().get(),
        pointer,
        objectFinding.location(),
        Fingerprint.valueTextOf(objectFinding, pointer)));
    if (source.isEmpty()) {
      return objectFinding;
    }
    List<RelatedLocation> related = new ArrayList<>();
    related.add(new RelatedLocation(
        objectFinding.location(),
        "the generated manifest for this line",
        RelatedLocation.Kind.GENERATED));
    related.addAll(objectFinding.finding().related());
    Finding finding = objectFinding.finding().withLocations(source.get().location(), related);
    boolean hasOwnHelp = source.get().isKafkaYaml() && !compiled.help().isEmpty();
    return objectFinding.withFinding(hasOwnHelp ? finding.withHelp(compiled.help()) : finding);
  }

  private GeneratedOutputPolicy generatedOutputPolicyOf(Finding finding) {
    return inKafkaYaml.getOrDefault(finding.rule().id(), GeneratedOutputPolicy.DEFAULT);
  }

  /** Adds a finding that does not belong to a bundle. */
  public void add(Finding finding, LintSettings settings) {
    add(
        new ObjectFinding(finding, "", Optional.empty(), Optional.empty()).withFingerprintKey(),
        settings);
  }

  private void add(ObjectFinding objectFinding, LintSettings settings) {
    Finding finding = objectFinding.finding();
    Optional<LintSettings.SeverityOverride> decision =
        decisions.findAndMarkUsed(finding.rule(), settings);
    if (decision.isPresent()) {
      if (decision.get().severity().isEmpty()) {
        suppressed++;
        return;
      }
      finding = finding.withSeverity(decision.get().severity().get());
    }
    String key = onlyCounts ? "" : withOccurrenceNumber(keyPerTopic(objectFinding));
    if (canBeBaselined(finding) && baseline.matchAndMarkUsed(key)) {
      baselined++;
      return;
    }
    Severity severity = finding.severity();
    // Drop ignored info findings only after checking suppressions and the baseline, so that
    // matching suppressions and baseline entries still count as used.
    if (severity == Severity.INFO
        && decision.isEmpty()
        && (settings.ignoredInfos().contains(finding.rule().id())
            || settings.isCompiled() && generatedOutputPolicyOf(finding).isIgnored())) {
      return;
    }
    isFailure |= settings.failsBuild(severity);
    counts.put(severity, counts.getOrDefault(severity, 0) + 1);
    if (severity == Severity.ERROR) {
      uncounted.add(finding);
    }
    if (keepsAll || !onlyCounts && remainingCapacity(severity) > 0) {
      kept.computeIfAbsent(severity, any -> new ArrayList<>())
          .add(finding.withIdentity(Fingerprint.identity(objectFinding, key)));
      onlyCounts = !keepsAll && baseline.isEmpty() && remainingCapacity(Severity.ERROR) == 0;
    }
  }

  /** Returns how many more findings of a severity fit into the report. */
  private int remainingCapacity(Severity severity) {
    int free = MAX_FINDINGS;
    for (Map.Entry<Severity, List<Finding>> same : kept.entrySet()) {
      if (same.getKey().compareTo(severity) <= 0) {
        free -= same.getValue().size();
      }
    }
    return free;
  }

  /**
   * Returns whether a finding may be recorded in the baseline. Findings about stale generated
   * output are never recorded, because the checked manifests must match the committed files.
   */
  private static boolean canBeBaselined(Finding finding) {
    return !finding.rule().equals(InputRules.STALE_OUTPUT);
  }

  /**
   * Returns a fingerprint key that differs between the topics that overlays make from one base. The
   * first topic keeps the plain key, which existing baselines contain.
   */
  private String keyPerTopic(ObjectFinding found) {
    String topic = topicNameOf(found);
    boolean isFirst = topic.isEmpty()
        || firstTopicByKey.computeIfAbsent(found.key(), key -> topic).equals(topic);
    return isFirst ? found.key() : found.key() + "\n" + topic;
  }

  private String withOccurrenceNumber(String key) {
    int times = fingerprints.getOrDefault(key, 0) + 1;
    fingerprints.put(key, times);
    return times == 1 ? key : key + "\n" + times;
  }

  /**
   * Returns the content of a baseline file for all findings so far.
   *
   * @param previousText the previous content, or an empty string for a new baseline
   * @param executionId the ID of this lint execution, which is a path that ends with {@code /}
   */
  public String baselineText(String previousText, String executionId) {
    List<Finding> findings = kept.values().stream()
        .flatMap(List::stream)
        .filter(LintRun::canBeBaselined)
        .toList();
    return Baseline.renderUpdatedText(previousText, executionId, findings);
  }

  /**
   * Returns the locations of unused rule overrides and of unused suppression comments outside the
   * bundles. Call this method after all bundles have been checked.
   */
  public Set<SourceLocation> unusedSuppressionLocations() {
    Set<SourceLocation> unneeded = new HashSet<>(outside.unusedLocations());
    unneeded.addAll(decisions.unusedLocations());
    return unneeded;
  }

  /**
   * Ends a run that covered only some bundles. Unused suppressions are not reported, because other
   * bundles may need them.
   */
  public LintReport finishPartialRun() {
    countRootCauses();
    List<Finding> worst = new ArrayList<>();
    for (List<Finding> same : kept.values()) {
      worst.addAll(same.subList(0, Math.min(same.size(), MAX_FINDINGS - worst.size())));
    }
    Collections.sort(worst);
    worst.replaceAll(this::withEnvironmentAdvice);
    return new LintReport(
        worst, counts, causes, suppressed, baselined, rules, files, isFailure, proofs);
  }

  /**
   * Ends the run and returns the report, after adding findings for unused suppressions, baseline
   * entries and overrides.
   *
   * @param settings the settings to apply to the added findings
   */
  public LintReport finish(LintSettings settings) {
    addAll(outside.invalidOrUnusedSuppressionFindings(), settings);
    addAll(baseline.staleEntryFindings(), settings);
    addAll(decisions.invalidOrUnusedOverrideFindings(), settings);
    return finishPartialRun();
  }

  private void addAll(List<Finding> faults, LintSettings settings) {
    for (Finding fault : faults) {
      add(fault, settings);
    }
  }
}
