package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.FatalErrors;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.state.DesiredState;
import java.io.IOException;
import java.io.PrintStream;

/**
 * The provisioner's entry point. The {@link Reconciler} applies a desired state to a running
 * cluster, either continuously ({@link Watch}) or once ({@link SingleRun}).
 */
public final class Provision {
  static final String APPLIED_MESSAGE = "Topics and users match the declared state.";
  static final String SETTLED_MESSAGE = "The cluster matches the declared state.";

  private Provision() {}

  /**
   * Runs the provisioner. Without an option, it exits once the cluster matches the desired state or
   * no further progress is possible.
   *
   * <ul>
   *   <li>{@code --watch=<directory>} keeps running, and writes its report to the directory.
   *   <li>{@code --interval-ms=<n>} sets the time between the passes of {@code --watch}.
   *   <li>{@code --apply} exits without moving replicas.
   *   <li>{@code --once} exits after one pass.
   * </ul>
   *
   * @param arguments the options, the file or directory with the desired state, and the client
   *     properties file. If users have passwords, two more arguments follow: a directory with one
   *     password file per user, and the bootstrap servers that users connect to.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    FatalErrors.install("The provisioner ran out of memory. Increase its heap, as described in"
        + " docs/topics.md (mvn kafka-k3s:explain -Dpage=topics).");
    System.exit(run(arguments, System.out));
  }

  /**
   * Like {@link #main}, but prints to the given stream.
   *
   * @return 0 if the cluster matches, 1 if a later run may succeed, or 2 if the user must act
   */
  public static int run(String[] commandLine, PrintStream out)
      throws IOException, InterruptedException {
    Arguments arguments = new Arguments(commandLine);
    Log log = new Log(out);
    if (arguments.reportDirectory().isPresent()) {
      new Watch(arguments, new ReportDirectory(arguments.reportDirectory().get()), log).run();
      return 0;
    }
    DesiredState state = DesiredState.read(arguments.state());
    try (Reconciler reconciler = new Reconciler(arguments, state, log)) {
      SingleRun run = new SingleRun(reconciler, log);
      if (arguments.isSinglePass()) {
        return run.runOnePass();
      }
      return arguments.skipsMoves() ? run.apply() : run.applyAndMove();
    }
  }
}
