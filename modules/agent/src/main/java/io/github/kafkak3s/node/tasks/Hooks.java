package io.github.kafkak3s.node.tasks;

import io.github.kafkak3s.program.admin.Log;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Checks that Kafka has called the agent's hooks. They rely on the order of Kafka's start, so a
 * release that changes it could skip them without any error. Thread-safe.
 */
public final class Hooks {
  public static final long PAUSE_MILLIS = 5_000;

  private final BooleanSupplier isBrokerRunning;
  private final Log log;
  private final Map<String, Boolean> hasFired = new ConcurrentHashMap<>();

  public Hooks(BooleanSupplier isBrokerRunning, Log log) {
    this.isBrokerRunning = isBrokerRunning;
    this.log = log;
  }

  /** Expects a hook to fire before the broker runs, and returns the callback that records that. */
  public Runnable expect(String name) {
    hasFired.put(name, false);
    return () -> hasFired.put(name, true);
  }

  /** Returns the hooks without which the broker has started. */
  public Set<String> missed() {
    Set<String> missed = new TreeSet<>();
    if (isBrokerRunning.getAsBoolean()) {
      hasFired.forEach((name, fired) -> {
        if (!fired) {
          missed.add(name);
        }
      });
    }
    return missed;
  }

  /** Adds 1 for each hook that has fired, and 0 for each missed hook, to a usage report. */
  public void report(Map<String, Long> values) {
    missed().forEach(name -> values.put("hook." + name, 0L));
    hasFired.forEach((name, fired) -> {
      if (fired) {
        values.put("hook." + name, 1L);
      }
    });
  }

  /** Logs each missed hook once, and returns the milliseconds until the next run. */
  public long check() {
    for (String name : missed()) {
      log.printOnce("The broker has started without calling the agent's hook " + name
          + ", so that protection is off. See docs/agent.md#failures.");
    }
    return PAUSE_MILLIS;
  }
}
