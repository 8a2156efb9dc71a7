package io.github.kafkak3s.brokers.rehearse;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * The steps and timeout of a rehearsal.
 *
 * @param steps the steps to run; {@link Step#FORM} is always added, and {@link Step#TOPICS} is
 *     added with any other step because those steps need traffic
 * @param limit the maximum duration; the rehearsal fails if it does not finish in time
 */
public record RehearsalSettings(Set<Step> steps, Duration limit) {
  /** The default steps: all except {@link Step#DISKS}. */
  public static final Set<Step> DEFAULT_STEPS =
      Set.copyOf(EnumSet.complementOf(EnumSet.of(Step.DISKS)));

  /** Copies the steps and adds their prerequisites. */
  public RehearsalSettings {
    EnumSet<Step> all = EnumSet.of(Step.FORM);
    all.addAll(steps);
    if (all.size() > 1) {
      all.add(Step.TOPICS);
    }
    steps = Set.copyOf(all);
  }
}
