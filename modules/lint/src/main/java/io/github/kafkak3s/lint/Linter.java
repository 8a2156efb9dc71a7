package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.scope.KafkaScope;
import io.github.kafkak3s.lint.scope.TreeUsage;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.SiblingBundles;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Runs all rules on a bundle and post-processes the findings. It drops findings superseded by a
 * more specific rule, merges findings of the same rule and object, and links findings to their
 * causes.
 */
final class Linter {
  private static final int MAX_RELATED_LOCATIONS = 20;

  private static final Comparator<ObjectFinding> BY_FINDING =
      Comparator.comparing(ObjectFinding::finding);

  private static final Comparator<ObjectFinding> WORST_FIRST = Comparator.comparing(
      ObjectFinding::finding,
      Comparator.comparing(Finding::severity).thenComparing(Finding::impact));

  /** The rules, ordered so that each comes before the rules it supersedes. */
  private final List<RegisteredRule> rules;

  private final OptionCatalogues catalogues = new OptionCatalogues();
  private final Map<SiblingBundles, TreeUsage> trees = new ConcurrentHashMap<>();

  Linter(Collection<? extends RegisteredRule> rules) {
    Map<String, RegisteredRule> byId = new LinkedHashMap<>();
    rules.forEach(rule -> byId.put(rule.rule().id(), rule));
    Deque<RegisteredRule> ordered = new ArrayDeque<>();
    while (!byId.isEmpty()) {
      addBeforeSupersededRules(byId.keySet().iterator().next(), byId, ordered);
    }
    this.rules = List.copyOf(ordered);
  }

  /**
   * Adds a rule to the front of the ordered list, so that it comes before the rules that it
   * supersedes.
   */
  private static void addBeforeSupersededRules(
      String id, Map<String, RegisteredRule> remainingRules, Deque<RegisteredRule> ordered) {
    RegisteredRule rule = remainingRules.remove(id);
    if (rule != null) {
      rule.supersededRules()
          .forEach(other -> addBeforeSupersededRules(other.ruleId(), remainingRules, ordered));
      ordered.addFirst(rule);
    }
  }

  KafkaScope scopeOf(ManifestModel bundle) {
    return new KafkaScope(
        bundle,
        () -> trees.computeIfAbsent(
            bundle.set().siblings(), tree -> new TreeUsage(tree, catalogues)));
  }

  /**
   * Returns the findings of one bundle, ordered by file, line, column and rule ID.
   *
   * @param superseded receives the findings that are out of scope or hidden by a more specific
   *     finding
   */
  List<ObjectFinding> check(
      LintInput input, KafkaScope scope, Collection<? super ObjectFinding> superseded) {
    ScopeFilter filter = new ScopeFilter(input.bundle(), scope);
    HelpVariableRewriter names = new HelpVariableRewriter(input.bundle());
    Map<String, List<ObjectFinding>> byRule = new LinkedHashMap<>();
    for (Finding error : input.parseErrors()) {
      ObjectFinding found = filter.locate(error, "", null);
      if (filter.reportsSyncFailure(found)) {
        findingsOfRule(error.rule(), byRule).add(found);
      } else {
        superseded.add(found);
      }
    }
    Map<Class<?>, Object> analyses = new HashMap<>();
    for (RegisteredRule rule : rules) {
      Reporter reporter = new Reporter(rule, input, analyses);
      rule.check().check(input.bundle(), reporter);
      if (!reporter.builders().isEmpty()) {
        findingsOfRule(rule.rule(), byRule)
            .addAll(buildObjectFindings(reporter.builders(), filter, names, superseded));
      }
    }
    removeSuperseded(input, byRule, superseded);
    UnreadSettings unread = new UnreadSettings(input.bundle());
    byRule.values().forEach(findings -> findings.replaceAll(unread::deferIfUnread));
    UncertainInputs uncertain = new UncertainInputs(input.bundle());
    byRule.values().forEach(findings -> findings.replaceAll(uncertain::lowerIfUncertain));
    for (RegisteredRule rule : rules) {
      List<ObjectFinding> findings = byRule.get(rule.rule().id());
      if (findings != null && findings.size() > 1 && !rule.isPerValue()) {
        byRule.put(rule.rule().id(), mergePerObject(findings));
      }
    }
    List<ObjectFinding> all = linkToCauses(byRule);
    all.replaceAll(each -> filter.blocksOnlyOtherPrograms(each)
        ? each.withFinding(each.finding().withImpact(Impact.OTHER_PROGRAM))
        : each);
    if (input.bundle().hasOnlySingleNodeClusters()) {
      all.replaceAll(Linter::adjustForSingleNode);
    }
    all.sort(BY_FINDING);
    return input.bundle().set().findModifyingKustomization().isPresent()
        ? markKustomizeFindings(input, all)
        : all;
  }

  /**
   * Appends "as built by" and the kustomization's directory to the message of each finding that
   * exists only in the Kustomize output, and not in the source files.
   */
  private List<ObjectFinding> markKustomizeFindings(LintInput input, List<ObjectFinding> findings) {
    Set<String> ids = new HashSet<>();
    findings.stream()
        .filter(ObjectFinding::isInObjectSourceFile)
        .forEach(each -> ids.add(each.ruleId()));
    List<RegisteredRule> again =
        rules.stream().filter(rule -> ids.contains(rule.rule().id())).toList();
    ManifestModel built = input.bundle();
    ManifestModel files =
        ManifestModel.of(built.set().withoutKustomizeChanges(), built.context(), catalogues);
    Set<String> known = new HashSet<>();
    new Linter(again)
        .check(new LintInput(files, input.parseErrors()), scopeOf(files), new ArrayList<>())
        .forEach(each -> known.add(each.keyIgnoringRenames()));
    String directory = built.set().directory();
    String builder =
        directory.isEmpty() ? "the kustomization" : "the kustomization in " + directory;
    String patches = built.set().deployers().stream()
        .flatMap(deployer -> deployer.inlinePatches().stream())
        .map(entry -> ", with the patches in " + entry.keyLocation().file())
        .findFirst()
        .orElse("");
    List<ObjectFinding> named = new ArrayList<>();
    for (ObjectFinding each : findings) {
      named.add(
          each.isInObjectSourceFile()
                  && !FileNames.isKustomization(each.location().file())
                  && !known.contains(each.keyIgnoringRenames())
              ? each.withKustomizationNote(builder + patches)
              : each);
    }
    return named;
  }

  /**
   * Lowers the impact of availability warnings for a single-node cluster, where every restart
   * causes downtime anyway.
   */
  private static ObjectFinding adjustForSingleNode(ObjectFinding objectFinding) {
    Finding finding = objectFinding.finding();
    return finding.impact() == Impact.UNAVAILABLE && finding.severity() == Severity.WARNING
        ? objectFinding.withFinding(finding.withImpact(Impact.IN_PRODUCTION))
        : objectFinding;
  }

  private static List<ObjectFinding> findingsOfRule(
      Rule rule, Map<String, List<ObjectFinding>> byRule) {
    return byRule.computeIfAbsent(rule.id(), id -> new ArrayList<>());
  }

  private static List<ObjectFinding> buildObjectFindings(
      List<Reporter.FindingBuilder> builders,
      ScopeFilter filter,
      HelpVariableRewriter names,
      Collection<? super ObjectFinding> outOfScope) {
    Set<ObjectFinding> distinct = new LinkedHashSet<>();
    for (Reporter.FindingBuilder each : builders) {
      ObjectFinding found = each.build(filter, names);
      boolean isInScope = each.isMarkedAsFailingSync()
          ? filter.reportsSyncFailure(found)
          : filter.concernsKafka(found);
      if (isInScope || each.isMarkedAsAffectingKafka()) {
        distinct.add(found);
      } else {
        outOfScope.add(found);
      }
    }
    List<ObjectFinding> findings = new ArrayList<>(distinct);
    findings.sort(BY_FINDING);
    return findings;
  }

  /**
   * Removes each finding that overlaps with a finding of a more specific rule. A removed finding
   * does not hide other findings.
   */
  private void removeSuperseded(
      LintInput input,
      Map<String, List<ObjectFinding>> byRule,
      Collection<? super ObjectFinding> superseded) {
    for (RegisteredRule rule : rules) {
      List<ObjectFinding> findings = byRule.getOrDefault(rule.rule().id(), List.of());
      for (Precedence precedence : rule.supersededRules()) {
        List<ObjectFinding> others = byRule.getOrDefault(precedence.ruleId(), List.of());
        if (!others.isEmpty() && !findings.isEmpty()) {
          Set<ObjectFinding> met = findOverlapping(others, findings, precedence.scope(), input);
          others.removeAll(met);
          superseded.addAll(met);
        }
      }
    }
  }

  /**
   * Returns the findings that overlap with any of the more specific findings in
   * {@code specificFindings}.
   */
  private static Set<ObjectFinding> findOverlapping(
      List<ObjectFinding> findings,
      List<ObjectFinding> specificFindings,
      Precedence.Scope scope,
      LintInput input) {
    Function<ObjectFinding, Object> key = switch (scope) {
      case VALUE -> ObjectFinding::valueKey;
      case OBJECT -> ObjectFinding::objectKey;
      case SERVICE -> ObjectFinding::serviceKey;
      case CLUSTER -> {
        ClusterMembership parts = new ClusterMembership(input.bundle());
        yield found -> parts.clusterIndexOf(found.object());
      }
    };
    Map<Object, List<ObjectFinding>> near = new HashMap<>();
    for (ObjectFinding found : specificFindings) {
      near.computeIfAbsent(key.apply(found), each -> new ArrayList<>()).add(found);
    }
    near.remove("");
    Set<ObjectFinding> met = new HashSet<>();
    for (ObjectFinding found : findings) {
      for (ObjectFinding other : near.getOrDefault(key.apply(found), List.of())) {
        if (scope != Precedence.Scope.VALUE || other.mayReferToSameValue(found)) {
          met.add(found);
          break;
        }
      }
    }
    return met;
  }

  /** Keeps the worst finding per object and attaches the others as related locations. */
  private static List<ObjectFinding> mergePerObject(List<ObjectFinding> findings) {
    Map<Object, List<ObjectFinding>> byObject = new LinkedHashMap<>();
    for (ObjectFinding found : findings) {
      // Each line of the provisioner's state comes from another entry of kafka.yaml or a team file.
      boolean isStateLine = found.location().pointer().endsWith("/" + StateFile.KEY);
      Object group = isStateLine ? found.location() : found.objectKey();
      byObject.computeIfAbsent(group, key -> new ArrayList<>()).add(found);
    }
    List<ObjectFinding> merged = new ArrayList<>();
    for (List<ObjectFinding> same : byObject.values()) {
      merged.add(mergeIntoWorst(same));
    }
    return merged;
  }

  private static ObjectFinding mergeIntoWorst(List<ObjectFinding> findings) {
    ObjectFinding worst = findings.get(0);
    if (findings.size() == 1) {
      return worst;
    }
    ObjectFinding first = worst.canonical();
    for (ObjectFinding found : findings) {
      first = BY_FINDING.compare(found.canonical(), first) < 0 ? found.canonical() : first;
      worst = WORST_FIRST.compare(found, worst) < 0 ? found : worst;
    }
    List<RelatedLocation> related = new ArrayList<>(worst.finding().related());
    for (ObjectFinding other : findings) {
      if (other != worst && related.size() < MAX_RELATED_LOCATIONS) {
        related.add(new RelatedLocation(
            other.finding().location(),
            other.finding().message(),
            RelatedLocation.Kind.MERGED_FINDING));
      }
    }
    Finding finding = worst.finding();
    return worst
        .withFinding(finding.withLocations(finding.location(), related))
        .withCanonicalFinding(first);
  }

  /**
   * Returns all findings, each linked to the rule that causes it if that rule also reported a
   * finding.
   */
  private List<ObjectFinding> linkToCauses(Map<String, List<ObjectFinding>> byRule) {
    byRule.values().removeIf(List::isEmpty);
    Map<String, String> causes = new HashMap<>();
    for (RegisteredRule rule : rules) {
      for (String cause : rule.causes()) {
        if (byRule.containsKey(cause)) {
          causes.putIfAbsent(rule.rule().id(), cause);
        }
      }
    }
    List<ObjectFinding> all = new ArrayList<>();
    for (List<ObjectFinding> findings : byRule.values()) {
      for (ObjectFinding found : findings) {
        String said = found.finding().cause();
        String cause = byRule.containsKey(said) ? said : causes.getOrDefault(found.ruleId(), "");
        all.add(cause.equals(said) ? found : found.withFinding(found.finding().causedBy(cause)));
      }
    }
    return all;
  }
}
