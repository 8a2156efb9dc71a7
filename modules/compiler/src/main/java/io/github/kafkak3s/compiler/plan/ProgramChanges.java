package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.render.Labels;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Part;
import io.github.kafkak3s.compiler.version.ProgramVersion;
import io.github.kafkak3s.compiler.version.RestarterAbility;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a new or reverted program by the behavior that users gain or lose. */
public final class ProgramChanges {
  private static final String VERSION = "version";
  private static final String ABILITY = "ability";

  private static final Map<BundledProgram, Subject> SUBJECTS = new EnumMap<>(Map.of(
      BundledProgram.PROVISION, Subject.PROVISIONER,
      BundledProgram.BACKUP, Subject.BACKUPS,
      BundledProgram.RESTARTER, Subject.RESTARTER));

  private final IndexedBundle before;
  private final IndexedBundle after;

  ProgramChanges(IndexedBundle before, IndexedBundle after) {
    this.before = before;
    this.after = after;
  }

  /** Returns the former version of each program that the changes upgrade. */
  public static Map<BundledProgram, ProgramVersion> upgradesIn(List<Change> changes) {
    Map<BundledProgram, ProgramVersion> upgrades = new EnumMap<>(BundledProgram.class);
    SUBJECTS.forEach((program, subject) -> changes.stream()
        .filter(change -> change.subject() == subject)
        .flatMap(change -> change.details().stream())
        .filter(detail -> detail.property().equals(VERSION))
        .forEach(detail -> {
          ProgramVersion from = ProgramVersion.ofNumber(detail.before().orElseThrow());
          if (from.isBefore(ProgramVersion.ofNumber(detail.after().orElseThrow()))) {
            upgrades.put(program, from);
          }
        }));
    return upgrades;
  }

  List<Change> list() {
    List<Change> changes = new ArrayList<>();
    replacements()
        .forEach(replacement -> changes.addAll(
            replacement.from().isBefore(replacement.to())
                ? List.of(upgrade(replacement))
                : revert(replacement)));
    for (BundledProgram program : BundledProgram.values()) {
      if (ProgramReplacement.firstJarOf(program, before).isEmpty()) {
        ProgramReplacement.firstJarOf(program, after)
            .ifPresent(jar -> changes.add(install(program, jar)));
      }
    }
    newRestarterAbilities().ifPresent(changes::add);
    return changes;
  }

  private Change install(BundledProgram program, String base64) {
    List<Detail> details = new ArrayList<>(List.of(Detail.of("access", program.access())));
    // An older or patched jar has other abilities.
    if (program.jar().base64().equals(base64)) {
      List<String> abilities = program == BundledProgram.RESTARTER
          ? restarterAbilitiesIn(after)
          : program.abilitiesOn(after.nodes().values());
      abilities.forEach(ability -> details.add(Detail.of(ABILITY, "can " + ability)));
    }
    return Change.named(Section.CLUSTER, Action.ADD, Subject.PROGRAM, program.fileName(), details);
  }

  /** Lists the abilities that a running restarter gains, for example with TLS or backups. */
  private Optional<Change> newRestarterAbilities() {
    if (ProgramReplacement.firstJarOf(BundledProgram.RESTARTER, before).isEmpty()) {
      return Optional.empty();
    }
    List<String> former = restarterAbilitiesIn(before);
    List<Detail> gained = restarterAbilitiesIn(after).stream()
        .filter(ability -> !former.contains(ability))
        .map(ability -> Detail.of(ABILITY, "can now " + ability))
        .toList();
    return gained.isEmpty()
        ? Optional.empty()
        : Optional.of(Change.unnamed(Section.CLUSTER, Action.CHANGE, Subject.RESTARTER, gained));
  }

  private static List<String> restarterAbilitiesIn(IndexedBundle bundle) {
    Set<String> variables = bundle.objects().values().stream()
        .map(K8sObject::node)
        .filter(object ->
            object.at("spec", "template", "metadata", "labels", Labels.RESTARTER_LABEL) != null)
        .flatMap(object -> object.mapsAt("spec", "template", "spec", "containers").stream())
        .flatMap(container -> container.mapsAt("env").stream())
        .map(variable -> variable.textAt("name"))
        .collect(Collectors.toSet());
    return Stream.of(RestarterAbility.values())
        .filter(ability -> ability.isEnabled(variables, bundle.hasRestarter()))
        .map(RestarterAbility::text)
        .toList();
  }

  /** Returns the programs that change from one known version to another. */
  List<ProgramReplacement> replacements() {
    return SUBJECTS.keySet().stream()
        .flatMap(program -> ProgramReplacement.find(program, before, after).stream())
        .toList();
  }

  private Change upgrade(ProgramReplacement replacement) {
    List<String> gained = featuresOf(replacement).map(Feature::effect).toList();
    Section section =
        replacement.program() == BundledProgram.BACKUP ? Section.BACKUPS : Section.CLUSTER;
    return change(
        section,
        replacement,
        gained.isEmpty() ? "new version" : "new version, which " + Texts.joinWithAnd(gained));
  }

  private List<Change> revert(ProgramReplacement replacement) {
    Map<Section, List<String>> lost = featuresOf(replacement)
        .collect(Collectors.groupingBy(
            ProgramChanges::sectionOfLoss,
            TreeMap::new,
            Collectors.mapping(Feature::effect, Collectors.toList())));
    List<Change> changes = new ArrayList<>();
    lost.forEach((section, texts) -> changes.add(change(
        section,
        replacement,
        "older version, which no longer " + String.join(", and no longer ", texts))));
    return changes.isEmpty()
        ? List.of(change(Section.CLUSTER, replacement, "older version"))
        : changes;
  }

  private Stream<Feature> featuresOf(ProgramReplacement replacement) {
    return Feature.describedBetween(
            replacement.program().part(), replacement.from(), replacement.to())
        .stream()
        .filter(this::isUsed);
  }

  private static Section sectionOfLoss(Feature feature) {
    return switch (feature.concern()) {
      case ACCESS -> Section.ACCESS;
      case RECORDS -> Section.DELETES_RECORDS;
      case AVAILABILITY, OTHER -> feature.part() == Part.BACKUP ? Section.BACKUPS : Section.CLUSTER;
    };
  }

  private boolean isUsed(Feature feature) {
    if (feature == Feature.RENEWAL_RESTARTS || feature == Feature.INDEPENDENT_RENEWALS) {
      String ability = RestarterAbility.RESTART_AFTER_RENEWAL.text();
      return restarterAbilitiesIn(before).contains(ability)
          || restarterAbilitiesIn(after).contains(ability);
    }
    if (feature.part() != Part.PROVISIONER) {
      return ProgramReplacement.firstJarOf(BundledProgram.BACKUP, after).isPresent();
    }
    return switch (feature.concern()) {
      case ACCESS -> !after.desiredState().lines(StateLine.Kind.USER).isEmpty();
      case RECORDS -> !after.desiredState().lines(StateLine.Kind.TOPIC).isEmpty();
      case AVAILABILITY, OTHER -> true;
    };
  }

  private static Change change(Section section, ProgramReplacement replacement, String effect) {
    Detail detail = new Detail(
        VERSION,
        Optional.of(Integer.toString(replacement.from().number())),
        Optional.of(Integer.toString(replacement.to().number())),
        effect);
    return Change.unnamed(
        section, Action.CHANGE, SUBJECTS.get(replacement.program()), List.of(detail));
  }
}
