package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An init container that waits forever for a port that only its own workload can open.
 *
 * @param container the name of the init container
 * @param awaitedAddress the address it waits for, such as {@code kafka:9092}
 * @param location the source location of the waiting command
 */
record InitDeadlock(String container, String awaitedAddress, SourceLocation location) {
  private static final Pattern NETCAT_PROGRAM = Pattern.compile("nc|ncat|netcat");
  private static final Pattern LOOP =
      Pattern.compile("\\b(?:until|while\\s+!)\\s+(?:nc|ncat|netcat)\\s");

  /** Matches shell constructs that may end the loop or the script, or run it in the background. */
  private static final Pattern EARLY_EXIT = Pattern.compile(
      "\\b(?:exit|break|return|timeout|kill|trap|test)\\b|\\[|\\(\\(|\\|\\||&&|(?<![>&])&(?![>&])");

  /**
   * Returns the first init container command that waits for a port of its own workload. Returns
   * empty unless every pod of the workload waits in this way, because otherwise another pod could
   * open the port.
   */
  static Optional<InitDeadlock> detect(ManifestModel bundle, Workload workload) {
    for (Container container : workload.initContainers()) {
      if (container.node().textAt("restartPolicy").equals("Always")) {
        return Optional.empty();
      }
    }
    List<InitDeadlock> waits = new ArrayList<>();
    for (KafkaNode node : bundle.nodesOf(workload)) {
      Optional<InitDeadlock> wait = detect(bundle, node);
      if (wait.isEmpty()) {
        return Optional.empty();
      }
      waits.add(wait.get());
    }
    return waits.stream().findFirst();
  }

  private static Optional<InitDeadlock> detect(ManifestModel bundle, KafkaNode node) {
    for (ContainerRun run : node.runs()) {
      for (int i = 0; run.isInit() && i < run.runs().size(); i++) {
        String script = run.scripts().get(i).text().renderWithPlaceholder("");
        if (LOOP.matcher(script).find() && !EARLY_EXIT.matcher(script).find()) {
          for (Command command : run.runs().get(i).commands()) {
            Optional<String> address = awaitedAddress(command)
                .filter(each ->
                    resolvesOnlyToSameWorkload(bundle, node, each.substring(0, each.indexOf(':'))));
            if (address.isPresent()) {
              return Optional.of(
                  new InitDeadlock(run.container().name(), address.get(), command.location()));
            }
          }
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the address that an {@code nc} command tests, if the command runs on every path through
   * the script.
   */
  private static Optional<String> awaitedAddress(Command command) {
    List<ShellText> arguments = command.arguments();
    int last = arguments.size() - 1;
    if (last < 1
        || !command.alwaysRuns()
        || command.failureHandling() != Command.FailureHandling.TESTED
        || !NETCAT_PROGRAM.matcher(command.name()).matches()) {
      return Optional.empty();
    }
    String host = arguments.get(last - 1).valueIfKnown().orElse("");
    String port = arguments.get(last).valueIfKnown().orElse("");
    return host.isEmpty() || host.startsWith("-") || Ports.parsePort(port) == 0
        ? Optional.empty()
        : Optional.of(host + ":" + port);
  }

  /** Returns whether a host name resolves only to pods of the Kafka node's own workload. */
  private static boolean resolvesOnlyToSameWorkload(
      ManifestModel bundle, KafkaNode node, String name) {
    ResolvedHost host = bundle.dns().resolve(name, node.workload());
    return host.kind() == ResolvedHost.Kind.LOOPBACK
        || host.resolvesToServiceOrPod()
            && bundle.workloads().stream()
                .allMatch(
                    each -> each.equals(node.workload()) == host.service().get().selects(each));
  }
}
