package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.upgrade.OutdatedParts;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.Project;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports bundles that the {@code upgrade} goal would change. A notice never fails the build. */
record UpgradeNotices(Project project) {
  private record Notice(Severity severity, String text) {}

  /** Prints one line for all bundles that are outdated in the same way. */
  void print(Compilation compilation) {
    Map<Notice, List<String>> directories = new LinkedHashMap<>();
    compilation
        .clusters()
        .forEach((directory, cluster) -> noticesFor(
                new OutdatedParts(cluster, compilation.versionsOf(cluster)))
            .forEach(notice -> directories
                .computeIfAbsent(notice, any -> new ArrayList<>())
                .add(project.outputDisplayPath() + "/" + directory)));
    directories.forEach((notice, names) -> Console.logAtSeverity(
        project.log(), notice.severity(), Texts.joinWithAnd(names) + ": " + notice.text()));
  }

  /** Returns every warning, or else the next step of the upgrade. */
  private List<Notice> noticesFor(OutdatedParts outdated) {
    List<Notice> notices = new ArrayList<>();
    if (!outdated.withoutRestart().isEmpty()) {
      notices.add(programNotice(outdated));
    }
    if (!outdated.severePodBugs().isEmpty()) {
      notices.removeIf(notice -> notice.severity() == Severity.INFO);
      notices.add(podWarning(outdated));
    }
    if (notices.isEmpty() && outdated.hasOlderPodDefaults()) {
      notices.add(new Notice(
          Severity.INFO,
          "this plugin has newer pod defaults, which restart Kafka. Once these manifests have rolled out, run: "
              + project.commandLine("upgrade") + " -Dkafka-k3s.restartKafka"));
    }
    return notices;
  }

  private Notice programNotice(OutdatedParts outdated) {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "this plugin has a newer %s.".formatted(Texts.joinWithAnd(outdated.withoutRestart())));
    sentences.addAll(outdated.knownBugs());
    sentences.add("To upgrade without restarting Kafka, run: " + project.commandLine("upgrade"));
    Severity severity = outdated.knownBugs().isEmpty() ? Severity.INFO : Severity.WARNING;
    return new Notice(severity, String.join(" ", sentences));
  }

  private Notice podWarning(OutdatedParts outdated) {
    List<String> sentences = new ArrayList<>(List.of("this plugin has newer pod defaults."));
    sentences.addAll(outdated.severePodBugs());
    sentences.add("To upgrade with one rolling update, run: " + project.commandLine("upgrade")
        + " -Dkafka-k3s.restartKafka");
    return new Notice(Severity.WARNING, String.join(" ", sentences));
  }
}
