package io.github.kafkak3s.provision.changes;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;

/** Runs the steps of one pass. A step that fails is reported, and the later steps still run. */
public final class Steps {
  /** Compares a part of the cluster, and adds its changes to the pass's {@link ChangeSet}. */
  public interface Step {
    void run() throws ExecutionException, InterruptedException;
  }

  private final ChangeSet changes;
  private final Log log;

  public Steps(ChangeSet changes, Log log) {
    this.changes = changes;
    this.log = log;
  }

  /** Runs a step, and then applies its changes. */
  public void apply(Subject subject, Step step) throws InterruptedException {
    try {
      step.run();
    } catch (ExecutionException | KafkaException e) {
      changes.report(subject, Code.NOT_COMPARED, Log.messageWithCauses(Log.causeOf(e)));
    }
    changes.apply(log);
  }
}
