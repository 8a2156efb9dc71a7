package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.Provisioner;
import io.github.kafkak3s.lint.report.NumberFormat;
import java.util.List;
import java.util.Optional;

/** Applies the declared topics and users, before the rehearsal creates its own topics. */
record ProvisioningStep(RehearsalContext context, ProvisionerLauncher provisioner, StepRunner next)
    implements StepRunner {
  /** The provisioner timeout, in ms. */
  private static final long TIMEOUT = 120_000;

  /** Starts the provisioner, or returns empty if the bundle does not have one. */
  interface ProvisionerLauncher {
    Optional<Provisioner> start() throws LocalException;
  }

  @Override
  public Result run() throws RehearsalTimeoutException, LocalException, InterruptedException {
    Optional<Provisioner> program = provisioner.start();
    if (program.isEmpty()) {
      return next.run();
    }
    context.reportProgress(Step.TOPICS, "creating the declared topics");
    context.await(TIMEOUT, program.get()::isDone);
    int changes;
    try {
      changes = program.get().stopAndGetChanges().size();
    } catch (LocalException e) {
      return new Result(false, "the declared topics could not be created", List.of(e.getMessage()));
    }
    Result result = next.run();
    String made = "the provisioner made " + NumberFormat.countWithNoun(changes, "change") + "; ";
    return new Result(result.hasPassed(), made + result.summary(), result.details());
  }
}
