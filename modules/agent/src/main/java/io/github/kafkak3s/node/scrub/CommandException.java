package io.github.kafkak3s.node.scrub;

import java.io.IOException;

/** A command was refused or has failed. The message is for the administrator. */
final class CommandException extends IOException {

  private static final long serialVersionUID = 1L;

  CommandException(String message) {
    super(message);
  }

  static CommandException noRunningBroker(String pod) {
    return new CommandException(
        pod
            + " has no running broker. Wait until it has started, or run the command in another broker's pod.");
  }
}
