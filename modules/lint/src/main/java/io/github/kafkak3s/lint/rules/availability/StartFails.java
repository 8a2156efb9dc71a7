package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.start.ContainerRun;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** KK7024: reports start scripts that exit or wait forever before Kafka starts. */
public final class StartFails implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload :
        reporter.hasAllObjectsOfKind("Service") ? bundle.kafkaWorkloads() : List.<Workload>of()) {
      InitDeadlock.detect(bundle, workload)
          .ifPresent(
              wait -> reporter
                  .at(
                      wait.location(),
                      "the init container \"%s\" waits for %s, but only the pods of its own %s open that port"
                          .formatted(
                              wait.container(), wait.awaitedAddress(), workload.quotedName()))
                  .consequence(
                      "the pods stay in Init forever, because Kafka starts only after the init container has finished")
                  .help(
                      "remove the init container. Brokers and controllers already wait for each other"));
    }
    for (Workload workload : bundle.workloads()) {
      for (Container container : workload.allContainers()) {
        NonExecutableScript.findProgram(workload, container)
            .ifPresent(program -> reportNotExecutable(workload, container, program, reporter));
      }
    }
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      for (ContainerRun container : node.runs()) {
        RepeatedFormatDetector.findFailingCommand(node, container)
            .ifPresent(format -> reportRepeatedFormat(node, format, reporter));
      }
      DaemonStartDetector.findDaemonCall(node)
          .ifPresent(location -> reportBackgroundStart(node, location, reporter));
    }
    Set<SourceLocation> reported = new HashSet<>();
    for (KafkaNode node : bundle.nodes()) {
      for (ContainerRun container : node.runs()) {
        int last = container.runs().size() - 1;
        if (last >= 0 && container.runs().get(last).isFullyAnalyzed()) {
          ScriptRun run = container.runs().get(last);
          boolean fails = run.outcome() == ScriptRun.ScriptOutcome.FAILS;
          boolean endsEarly = !container.isInit()
              && run.mainProcesses().isEmpty()
              && node.startMethod().mechanism() == KafkaStartMethod.Mechanism.UNKNOWN;
          SourceLocation location = run.failure().isPresent()
              ? run.failure().get().location()
              : container.scripts().get(last).locationOfLine(1);
          if ((fails || endsEarly) && reported.add(location)) {
            reportScriptExit(node, container, run, location, reporter);
          }
        }
      }
    }
  }

  private static void reportNotExecutable(
      Workload workload, Container container, YamlScalar program, Reporter reporter) {
    reporter
        .at(
            workload.object(),
            program.location(),
            "container \"%s\" of %s runs %s, which is not executable"
                .formatted(container.name(), workload.quotedName(), program.text()))
        .consequence(
            "the container does not start (permission denied), because files from ConfigMaps and Secrets have the mode 0644")
        .help(
            "run the script through a shell with command: [bash, %s]. Alternatively, set defaultMode: 0755 on the volume"
                .formatted(program.text()));
  }

  private static void reportRepeatedFormat(KafkaNode node, Command format, Reporter reporter) {
    reporter
        .at(
            format.location(),
            ("kafka-storage format runs without --ignore-formatted, so it fails at every start of %s except the first")
                .formatted(node.podName()))
        .consequence(
            "after its first restart, the pod is in CrashLoopBackOff with the error \"Log directory … is already formatted\"")
        .help("add --ignore-formatted to the command");
  }

  private static void reportBackgroundStart(
      KafkaNode node, SourceLocation location, Reporter reporter) {
    reporter
        .at(
            location,
            "the container of %s starts Kafka in the background, with -daemon"
                .formatted(node.podName()))
        .consequence("the container exits immediately, which also stops Kafka (CrashLoopBackOff)")
        .help("remove -daemon, and put exec before the command in a script");
  }

  private static void reportScriptExit(
      KafkaNode node,
      ContainerRun container,
      ScriptRun run,
      SourceLocation location,
      Reporter reporter) {
    String name = container.container().name();
    String why =
        run.failure().map(failure -> ", because " + failure.description()).orElse("");
    reporter
        .at(
            location,
            run.outcome() == ScriptRun.ScriptOutcome.FAILS
                ? "the script of container \"%s\" always fails in %s%s"
                    .formatted(name, node.podName(), why)
                : "in pod %2$s, the script of container %1$s exits without starting Kafka"
                    .formatted(name, node.podName()))
        .consequence("Kafka never starts, and the pod is in CrashLoopBackOff")
        .help(
            run.outcome() == ScriptRun.ScriptOutcome.FAILS
                ? "fix the command, or handle its failure with a fallback, as in command || default"
                : "end the script with exec followed by Kafka's start command. Check that every here-document before that line is closed");
  }
}
