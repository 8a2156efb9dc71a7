package io.github.kafkak3s.provision.changes;

import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import java.time.Instant;

/** A change of one subject that Kafka's controller has accepted. */
public final class AppliedChange {
  private final Subject subject;
  private final Stage stage;
  private final String description;
  private final Instant time = Instant.now();

  AppliedChange(Subject subject, Stage stage, String description) {
    this.subject = subject;
    this.stage = stage;
    this.description = description;
  }

  public Subject subject() {
    return subject;
  }

  Stage stage() {
    return stage;
  }

  public String description() {
    return description;
  }

  public Instant time() {
    return time;
  }
}
