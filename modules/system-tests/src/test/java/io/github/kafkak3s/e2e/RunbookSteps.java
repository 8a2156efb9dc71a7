package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.faults.schedule.Step;
import io.github.kafkak3s.loopback.Runbook;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the commands of a runbook, as the goal explain prints them for the site's cluster. */
record RunbookSteps(FaultSite site) {
  /** The topic that the administrator enters for the placeholder {@code <topic>}. */
  private static final String TOPIC = "orders";

  /** Runs a step with the arguments {@code <page> <pod> <text>} in the project. */
  String runInProject(Step step) {
    String[] arguments = step.arguments().split(" ", 3);
    return site.sh("set -e\n" + findBlock(arguments[0], arguments[1], arguments[2]));
  }

  /**
   * Runs a step with the arguments {@code <page> <pod> <text>} as root on the pod's node, in its
   * log directory. The pod need not be running.
   */
  String runInLogDirectory(Step step) {
    String[] arguments = step.arguments().split(" ", 3);
    String pod = arguments[1];
    String volumes =
        site.project().startMvn("status", "-Dkafka-k3s.volumes").awaitExit().output();
    int ordinal = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    int node = Pattern.compile("- node-([0-9])")
        .matcher(volumes)
        .results()
        .map(each -> Integer.parseInt(each.group(1)))
        .toList()
        .get(ordinal);
    Matcher directory = Pattern.compile("data-" + pod + ": (\\S+)").matcher(volumes);
    assertTrue(directory.find(), volumes);
    return site.lab()
        .runOnNode(
            node,
            "cd " + directory.group(1) + "/kraft\n" + findBlock(arguments[0], pod, arguments[2]));
  }

  private String findBlock(String page, String pod, String text) {
    String printed = site.project().mvn("explain", "-q", "-Dpage=" + page, "-Dpod=" + pod);
    return Runbook.of(page, printed.replace("<topic>", TOPIC)).findBlock(text);
  }
}
