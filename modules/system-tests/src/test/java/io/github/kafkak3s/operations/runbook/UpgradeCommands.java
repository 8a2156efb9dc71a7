package io.github.kafkak3s.operations.runbook;

import io.github.kafkak3s.loopback.Runbook;

/** Commands from the runbook for Kafka upgrades. */
final class UpgradeCommands {
  private UpgradeCommands() {}

  /** Returns the page's upgrade command with other arguments. */
  static String featuresCommand(Runbook upgrades, String arguments) {
    return upgrades
        .findBlock("upgrade --metadata")
        .replaceFirst("(?s)upgrade --metadata.*", arguments);
  }
}
