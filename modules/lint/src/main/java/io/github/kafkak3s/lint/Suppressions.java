package io.github.kafkak3s.lint;

import static io.github.kafkak3s.core.diagnostics.InputRules.UNUSED_SUPPRESSION;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The suppressions in YAML comments and object annotations. Tracks which suppressions match a
 * finding, and reports the unused ones as KK0009.
 */
final class Suppressions {
  static final String ANNOTATION = "kafka-k3s/ignore";

  private final LocalDate today;
  private final Findings faults = new Findings();
  private final List<Entry> entries = new ArrayList<>();
  private final Map<RuleInScope, List<Entry>> bySubject = new HashMap<>();
  private final Set<String> shared = new HashSet<>();
  private final Set<SourceLocation> expired = new HashSet<>();

  /**
   * A rule ID and the scope in which the rule is suppressed. The scope is either a {@link Line} or
   * the YAML node of an object.
   */
  private record RuleInScope(String ruleId, Object scope) {}

  private record Line(String file, int number) {
    static Line of(SourceLocation location) {
      return new Line(location.file(), location.line());
    }
  }

  /** A single rule listed in a suppression. */
  private static final class Entry {
    private final Suppression suppression;
    private final String ruleId;
    private boolean used;

    Entry(String ruleId, Suppression suppression) {
      this.ruleId = ruleId;
      this.suppression = suppression;
    }
  }

  Suppressions(LocalDate today) {
    this.today = today;
  }

  /** Adds the suppressions of a bundle. */
  void addAll(ManifestSet set) {
    addComments(set.texts());
    addComments(set.importedFiles());
    // Never report a suppression in a shared file as unused, because another bundle may need it.
    shared.addAll(set.importedFiles().keySet());
    if (set.workloads().isEmpty()) {
      shared.addAll(set.texts().keySet());
    }
    // Files that no kustomization lists are not linted, so their suppressions must not be reported
    // as unused.
    set.kustomizeOutcome().unlistedObjects().forEach(object -> shared.add(object.file()));
    for (K8sObject object : set.objectsIncludingUnlisted()) {
      addAnnotation(object);
    }
  }

  /** Adds the suppression comments in the given file contents, keyed by file name. */
  void addComments(Map<String, String> texts) {
    List<IgnoreComment> comments = new ArrayList<>();
    for (Map.Entry<String, String> text : texts.entrySet()) {
      IgnoreComment.collect(text.getKey(), text.getValue(), comments);
    }
    for (IgnoreComment comment : comments) {
      SourceLocation location =
          new SourceLocation(comment.file(), comment.line(), comment.column(), "");
      List<Line> lines = List.of(Line.of(location), new Line(comment.file(), comment.targetLine()));
      add(Suppression.parse(location, comment.text()), new HashSet<>(lines));
    }
  }

  private void addAnnotation(K8sObject object) {
    if (object.node().at("metadata", "annotations", ANNOTATION) instanceof YamlScalar scalar) {
      SourceLocation location = object.keyLocationOf("metadata", "annotations", ANNOTATION);
      for (String part : scalar.text().split("[;\n]")) {
        if (!part.isBlank()) {
          add(Suppression.parse(location, part), Set.of(object.node()));
        }
      }
    }
  }

  private void add(Suppression suppression, Set<?> scopes) {
    Optional<String> fault = validationError(suppression);
    if (fault.isPresent()) {
      reportInvalid(suppression.location(), fault.get(), "");
      return;
    }
    for (String name : suppression.rules()) {
      Optional<RuleTable.Row> row = RuleTable.find(name);
      if (row.isEmpty()) {
        String hint = NearestName.didYouMeanHint(name, RuleTable.slugs());
        reportInvalid(suppression.location(), "no rule is named " + name, hint);
        continue;
      }
      String ruleId = row.get().currentRule().id();
      Entry entry = new Entry(ruleId, suppression);
      // Do not report suppressions of retired rules as unused.
      entry.used = row.get().isRetired();
      entries.add(entry);
      scopes.forEach(subject -> bySubject
          .computeIfAbsent(new RuleInScope(ruleId, subject), key -> new ArrayList<>())
          .add(entry));
    }
  }

  private Optional<String> validationError(Suppression suppression) {
    if (suppression.rules().isEmpty()) {
      return Optional.of("this suppression has no effect, because it names no rule");
    }
    String names = String.join(", ", suppression.rules());
    if (suppression.reason().isEmpty()) {
      return Optional.of("the suppression of " + names + " is ignored, because it gives no reason");
    }
    if (suppression.until().isPresent()) {
      String until = suppression.until().get();
      try {
        if (LocalDate.parse(until).isBefore(today)) {
          expired.add(suppression.location());
          return Optional.of("the suppression of " + names + " expired on " + until);
        }
      } catch (DateTimeException e) {
        return Optional.of("until=" + until + " is not a date. Use the format 2027-01-31");
      }
    }
    return Optional.empty();
  }

  private void reportInvalid(SourceLocation location, String message, String hint) {
    String help = hint.isEmpty()
        ? "write # kafka-k3s:ignore <rule> [until=<date>] <reason>, or remove the suppression"
        : hint;
    faults.add(UNUSED_SUPPRESSION, location, message, help);
  }

  /** Returns whether a finding is suppressed, and marks the matching suppressions as used. */
  boolean matchAndMarkUsed(ObjectFinding found) {
    if (bySubject.isEmpty()) {
      return false;
    }
    Set<Object> subjects = new HashSet<>();
    // When a manifest is copied into the bundle, its suppression comments are in the copy but its
    // findings point to the original file, so check both locations.
    subjects.add(Line.of(found.finding().location()));
    subjects.add(Line.of(found.location()));
    if (found.canonicalFinding().isPresent()) {
      subjects.add(Line.of(found.canonicalFinding().get().location()));
    }
    found.object().ifPresent(object -> subjects.add(object.node()));
    boolean covered = false;
    for (Object subject : subjects) {
      List<Entry> about =
          bySubject.getOrDefault(new RuleInScope(found.ruleId(), subject), List.of());
      about.forEach(entry -> entry.used = true);
      covered |= !about.isEmpty();
    }
    return covered;
  }

  /**
   * Returns the locations of suppressions that have expired or match no finding. Call this method
   * after all findings have been processed.
   */
  Set<SourceLocation> unusedLocations() {
    Set<SourceLocation> unneeded = new HashSet<>(expired);
    Map<SourceLocation, List<Entry>> byLocation =
        entries.stream().collect(Collectors.groupingBy(entry -> entry.suppression.location()));
    byLocation.forEach((location, of) -> {
      boolean isWhole = of.size() == of.get(0).suppression.rules().size();
      if (isWhole && of.stream().noneMatch(entry -> entry.used)) {
        unneeded.add(location);
      }
    });
    return unneeded;
  }

  /**
   * Returns findings for invalid and unused suppressions. Call this method after all findings have
   * been processed.
   */
  List<Finding> invalidOrUnusedSuppressionFindings() {
    for (Entry entry : entries) {
      if (!entry.used && !shared.contains(entry.suppression.location().file())) {
        faults.add(
            UNUSED_SUPPRESSION,
            entry.suppression.location(),
            "this suppression has no effect, because there is no finding here of " + entry.ruleId,
            "remove the suppression");
      }
    }
    return faults.sorted();
  }
}
