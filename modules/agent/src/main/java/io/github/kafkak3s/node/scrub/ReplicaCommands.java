package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.program.SyncedFiles;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/**
 * The commands of the script {@code /tmp/replicas}. The script passes its arguments to the agent in
 * a file, so a command needs no second JVM, and continues if {@code kubectl exec} is interrupted.
 */
final class ReplicaCommands {

  static final String SCRIPT = String.join(
      "\n",
      "set -e",
      "call=$(mktemp -d \"$0.XXXXXX\")",
      // The caller may be another user, such as root.
      "chmod a+rwx \"$call\"",
      "echo \"$*\" >\"$call/next\" && mv \"$call/next\" \"$call/arguments\"",
      "seconds=0",
      "until [ -f \"$call/exit\" ]; do",
      "  sleep 1",
      "  seconds=$((seconds + 1))",
      "  if [ $seconds = 60 ] && rm \"$call/arguments\" 2>/dev/null; then",
      "    rm -r \"$call\"",
      "    echo 'The command was not started, because the agent is busy or does not respond. Repeat it later.'",
      "    exit 1",
      "  fi",
      "done",
      "cat \"$call/output\"",
      "code=$(cat \"$call/exit\")",
      "rm -r \"$call\"",
      "exit \"$code\"",
      "");

  private final AgentContext context;
  private final PeerRequests requests;
  private final ReplicaRepair repair;
  private final DamageGuard guard;
  private boolean hasScript;

  ReplicaCommands(
      AgentContext context, PeerRequests requests, ReplicaRepair repair, DamageGuard guard) {
    this.context = context;
    this.requests = requests;
    this.repair = repair;
    this.guard = guard;
  }

  /** Carries out the pending commands. */
  void run() throws IOException, InterruptedException {
    if (!hasScript) {
      SyncedFiles.write(context.directory().resolve("replicas"), SCRIPT);
      hasScript = true;
    }
    try (DirectoryStream<Path> calls =
        Files.newDirectoryStream(context.directory(), "replicas.*")) {
      for (Path call : calls) {
        if (Files.exists(call.resolve("arguments"))) {
          answer(call);
        }
      }
    }
  }

  private void answer(Path call) throws IOException, InterruptedException {
    String arguments = Files.readString(call.resolve("arguments"), StandardCharsets.ISO_8859_1);
    // This fails if the script has just withdrawn the command.
    Files.delete(call.resolve("arguments"));
    String output;
    int exitCode = 1;
    try {
      output = execute(List.of(arguments.strip().split(" +")));
      exitCode = 0;
    } catch (CommandException e) {
      output = e.getMessage();
    } catch (IOException | ExecutionException | RuntimeException e) {
      output = "The command has failed, and can be repeated: " + Log.messageWithCauses(e);
    }
    System.out.println(output);
    Files.writeString(call.resolve("output"), output + "\n");
    SyncedFiles.write(call.resolve("exit"), Integer.toString(exitCode));
  }

  private String execute(List<String> words)
      throws IOException, ExecutionException, InterruptedException {
    if (words.get(0).equals("verify") && words.size() <= 2) {
      return verify(words.stream().skip(1).findFirst());
    }
    if (!words.get(0).equals("repair") || words.size() != 2) {
      throw new CommandException(
          "Usage: sh /tmp/replicas verify [PARTITION], or sh /tmp/replicas repair PARTITION. A partition is named like orders-0.");
    }
    String partition = words.get(1);
    if (guard.isBlockedBy(partition)) {
      guard.repair(partition);
      return "Repaired " + partition + " on " + context.node().pod() + ".";
    }
    if (partition.equals(LogFiles.METADATA_PARTITION)) {
      throw new CommandException(
          "Metadata cannot be repaired while Kafka runs. See docs/damaged-disks.md#damaged-metadata.");
    }
    return repair.repair(partition);
  }

  /** Dedicated controllers do not know the brokers, so each role verifies its own kind of node. */
  private String verify(Optional<String> partition) throws CommandException, InterruptedException {
    boolean isBroker = context.node().isBroker();
    Set<String> hosts = hostsOf(isBroker ? context.brokers().values() : context.controllers());
    Set<String> running = isBroker ? hostsOf(context.view().brokers().values()) : hosts;
    if (running.isEmpty()) {
      throw CommandException.noRunningBroker(context.node().pod());
    }
    Map<String, PeerRequests.Result> results = requests.verify(partition, running);
    List<String> lines = new ArrayList<>();
    for (String host : hosts) {
      String result = results.containsKey(host)
          ? describe(results.get(host))
          : "skipped, because it is not running";
      lines.add(NodeProperties.podOf(host) + ": " + result);
    }
    boolean isIntact =
        results.values().stream().anyMatch(each -> each.state == PeerRequests.State.VERIFIED)
            && results.values().stream()
                .allMatch(each -> each.state != PeerRequests.State.FAILED && each.damage.isEmpty());
    if (!isIntact) {
      throw new CommandException(String.join("\n", lines));
    }
    return String.join("\n", lines);
  }

  private static Set<String> hostsOf(Collection<String> addresses) {
    return addresses.stream().map(HostAndPort::host).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String describe(PeerRequests.Result result) {
    if (!result.damage.isEmpty()) {
      return "damaged. Run mvn kafka-k3s:status for the partitions and their repair";
    }
    switch (result.state) {
      case VERIFIED:
        return "intact";
      case NO_REPLICA:
        return "has no such partition";
      default:
        return "not verified. See the pod's log";
    }
  }
}
