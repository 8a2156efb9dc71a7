package io.github.kafkak3s;

import java.lang.management.ManagementFactory;
import java.util.List;

/** Extends the measurement of {@code mvn -Pcoverage} to the JVMs that tests start. */
public final class Coverage {
  private Coverage() {}

  /** Returns the option that loads this JVM's JaCoCo agent, or no options if there is no agent. */
  public static List<String> jvmOptions() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-javaagent:") && option.contains("org.jacoco.agent"))
        .toList();
  }
}
