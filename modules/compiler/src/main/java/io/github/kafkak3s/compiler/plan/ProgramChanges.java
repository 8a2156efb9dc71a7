package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.ProgramVersion;
import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a new or reverted program by the behavior that users gain or lose. */
public final class ProgramChanges {
  private static final String VERSION = "version";

  private static final Map<BundledProgram, Subject> SUBJECTS = new EnumMap<>(Map.of(
      BundledProgram.PROVISION, Subject.PROVISIONER,
      BundledProgram.BACKUP, Subject.BACKUPS,
      BundledProgram.RESTARTER, Subject.RESTARTER));

  /**
   * A behavior that a version of a program has introduced.
   *
   * @param section the section that lists the loss of this behavior
   */
  private record Feature(
      BundledProgram program, ProgramVersion since, Section section, String text) {}

  private static final List<Feature> FEATURES = List.of(
      new Feature(
          BundledProgram.PROVISION,
          ProgramVersion.FIRST_MOVER,
          Section.CLUSTER,
          "moves replicas when brokers change"),
      new Feature(
          BundledProgram.PROVISION,
          ProgramVersion.FIRST_WATCHER,
          Section.ACCESS,
          "removes surplus permissions every minute"),
      new Feature(
          BundledProgram.PROVISION,
          ProgramVersion.FIRST_WATCHER,
          Section.DELETES_RECORDS,
          "lowers retention only on request"),
      new Feature(
          BundledProgram.PROVISION,
          ProgramVersion.CURRENT,
          Section.ACCESS,
          "keeps manual lockouts"),
      new Feature(
          BundledProgram.PROVISION,
          ProgramVersion.CURRENT,
          Section.DELETES_RECORDS,
          "deletes an absent topic only once"),
      new Feature(
          BundledProgram.PROVISION,
          ProgramVersion.CURRENT,
          Section.DELETES_RECORDS,
          "keeps all records while a cleanup.policy is on hold"),
      new Feature(
          BundledProgram.PROVISION,
          ProgramVersion.CURRENT,
          Section.CLUSTER,
          "restarts if it hangs"),
      new Feature(
          BundledProgram.BACKUP,
          ProgramVersion.ONE_PASS,
          Section.BACKUPS,
          "backs up all brokers at the same time"),
      new Feature(
          BundledProgram.BACKUP,
          ProgramVersion.ONE_PASS,
          Section.BACKUPS,
          "verifies the backups every night"),
      new Feature(
          BundledProgram.BACKUP,
          ProgramVersion.FIRST_WATCHER,
          Section.BACKUPS,
          "fails if the repository has vanished or a partition is offline"),
      new Feature(
          BundledProgram.BACKUP,
          ProgramVersion.FIRST_WATCHER,
          Section.DELETES_RECORDS,
          "keeps the last backup of a lost topic or cluster"),
      new Feature(
          BundledProgram.BACKUP,
          ProgramVersion.CURRENT,
          Section.BACKUPS,
          "protects restored records when their cleanup.policy has changed"),
      new Feature(
          BundledProgram.RESTARTER,
          ProgramVersion.FIRST_WATCHER,
          Section.CLUSTER,
          "deletes backup Jobs that cannot start"),
      new Feature(
          BundledProgram.RESTARTER,
          ProgramVersion.CURRENT,
          Section.CLUSTER,
          "waits for a backup Job that is only briefly unready"));

  private final IndexedBundle before;
  private final IndexedBundle after;

  ProgramChanges(IndexedBundle before, IndexedBundle after) {
    this.before = before;
    this.after = after;
  }

  /** Returns the former version of each program that the changes upgrade to the current version. */
  public static Map<BundledProgram, ProgramVersion> upgradesIn(List<Change> changes) {
    Map<BundledProgram, ProgramVersion> upgrades = new EnumMap<>(BundledProgram.class);
    SUBJECTS.forEach((program, subject) -> changes.stream()
        .filter(change -> change.subject() == subject)
        .flatMap(change -> change.details().stream())
        .filter(detail -> detail.property().equals(VERSION))
        .filter(detail -> detail.after().equals(Optional.of(ProgramVersion.CURRENT.number())))
        .flatMap(detail -> detail.before().stream())
        .forEach(number -> upgrades.put(program, ProgramVersion.ofNumber(number))));
    return upgrades;
  }

  List<Change> list() {
    List<Change> changes = new ArrayList<>();
    replacements()
        .forEach(replacement -> changes.addAll(
            replacement.from().isBefore(replacement.to())
                ? List.of(upgrade(replacement))
                : revert(replacement)));
    return changes;
  }

  /** Returns the programs that change from one known version to another. */
  List<ProgramReplacement> replacements() {
    return SUBJECTS.keySet().stream()
        .flatMap(program -> ProgramReplacement.find(program, before, after).stream())
        .toList();
  }

  private Change upgrade(ProgramReplacement replacement) {
    List<String> gained = featuresOf(replacement).map(Feature::text).toList();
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
            Feature::section,
            TreeMap::new,
            Collectors.mapping(Feature::text, Collectors.toList())));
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
    return FEATURES.stream()
        .filter(feature -> feature.program() == replacement.program()
            && replacement.crosses(feature.since())
            && isUsed(feature));
  }

  private boolean isUsed(Feature feature) {
    if (feature.program() != BundledProgram.PROVISION) {
      return ProgramReplacement.firstJarOf(BundledProgram.BACKUP, after).isPresent();
    }
    return switch (feature.section()) {
      case ACCESS -> !after.desiredState().lines(StateLine.Kind.USER).isEmpty();
      case DELETES_RECORDS -> !after.desiredState().lines(StateLine.Kind.TOPIC).isEmpty();
      default -> true;
    };
  }

  private static Change change(Section section, ProgramReplacement replacement, String effect) {
    Detail detail = new Detail(
        VERSION,
        Optional.of(replacement.from().number()),
        Optional.of(replacement.to().number()),
        effect);
    return Change.unnamed(
        section, Action.CHANGE, SUBJECTS.get(replacement.program()), List.of(detail));
  }
}
