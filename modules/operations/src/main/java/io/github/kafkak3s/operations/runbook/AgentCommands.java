package io.github.kafkak3s.operations.runbook;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.NewDiskProtection;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes the commands that need a part of the agent which no pod of a cluster has. */
record AgentCommands(ManifestModel cluster) {
  private static final Map<String, AgentPart> PARTS_BY_FILE = Map.of(
      "/tmp/readiness",
      AgentPart.READINESS,
      "/tmp/usage",
      AgentPart.PORT,
      "/tmp/replicas",
      AgentPart.PEER_CHECKS,
      "/tmp/start-broker",
      AgentPart.LOG_GUARD,
      "/tmp/" + NewDiskProtection.ELECTION_REQUEST_FILE,
      AgentPart.LOG_GUARD,
      "/tmp/" + NewDiskProtection.RUNNING_REPLICAS_FILE,
      AgentPart.LOG_GUARD,
      "/tmp/kafka-k3s-tls.state",
      AgentPart.CERTIFICATE_RELOAD,
      "/may-format",
      AgentPart.FORMAT_GUARD);

  private static final Pattern SHELL_BLOCK = Pattern.compile("(?s)```sh\\R.*?```");

  /** Matches a line with its indented continuation, up to the end of a loop or a function. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^( *)[^ `\\r\\n].*(\\R\\1( .*|done|\\}))*");

  private static final Pattern INLINE_COMMAND = Pattern.compile("`kubectl [^`]*`");

  String omitUnavailable(String page) {
    String text = SHELL_BLOCK
        .matcher(page)
        .replaceAll(
            block -> Matcher.quoteReplacement(
                replace(
                    COMMAND,
                    block.group(),
                    "$1# Omitted, because this cluster lacks the part of the agent that the command needs.")));
    return replace(INLINE_COMMAND, text, "a command that this cluster's pods cannot run");
  }

  private String replace(Pattern commands, String text, String replacement) {
    return commands
        .matcher(text)
        .replaceAll(command -> isUnavailable(command.group()) ? replacement : "$0");
  }

  private boolean isUnavailable(String command) {
    return PARTS_BY_FILE.entrySet().stream()
        .filter(file -> command.contains(file.getKey()))
        .anyMatch(
            file -> cluster.nodes().stream().allMatch(node -> node.agent().lacks(file.getValue())));
  }
}
