package io.github.kafkak3s;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/**
 * Something that a test needs besides the JDK, Maven and Git. Declare it with {@link Requires}.
 *
 * <p>A test is skipped if a requirement is not met. With {@code -Dkafka-k3s.requireTools=true}, as
 * in CI, a missing tool fails the test instead. Platforms and optional data are not tools.
 */
public enum Requirement {
  /** One loopback address per pod, {@code /proc}, or the GNU utilities. */
  LINUX(optional("needs Linux", OS.LINUX::isCurrentOs)),
  /** A POSIX shell, file permissions or symbolic links. */
  POSIX(optional("needs Linux or macOS", () -> !OS.WINDOWS.isCurrentOs())),
  TMPFS(optional("needs the privilege to mount a tmpfs", Tmpfs::canMount)),
  BASH(program("bash")),
  BUSYBOX(program("busybox")),
  CHROMIUM(program("chromium")),
  DASH(program("dash")),
  /** A client on librdkafka, which only tests on request use. */
  KCAT(optional("kcat is not on the PATH", () -> Executables.find("kcat").isPresent())),
  KUBECTL(program("kubectl")),
  NODE(program("node")),
  PROMTOOL(program("promtool")),
  RESTIC(program("restic")),
  /** The programs that {@code tools/metrics/build} builds. */
  METRICS_PROGRAMS(new Condition(
      "-Dkafka-k3s.metrics does not name a directory with otelcol-contrib and prometheus",
      () -> Files.isExecutable(Path.of(System.getProperty("kafka-k3s.metrics", ""), "prometheus")),
      true)),
  /** The JSON schemas that {@code tools/testing/schemas} builds. {@code .ci/run} passes them. */
  SCHEMAS(parameter("kafka-k3s.schemas")),
  /** The address of Traefik in the cluster of the end-to-end tests. */
  GATEWAY(parameter("kafka-k3s.e2e.gateway")),
  /** The directory from which Flux in {@code tools/lab} downloads commits. */
  FLUX(parameter("kafka-k3s.e2e.flux"));

  record Condition(String problem, BooleanSupplier isMet, boolean isTool) {
    Optional<String> skipReason(boolean requiresTools) {
      if (isMet.getAsBoolean()) {
        return Optional.empty();
      }
      if (isTool && requiresTools) {
        throw new AssertionError(problem + ", and -Dkafka-k3s.requireTools forbids skipping");
      }
      return Optional.of(problem);
    }
  }

  private final Condition condition;

  Requirement(Condition condition) {
    this.condition = condition;
  }

  /** Has the effect of {@link Requires} in a fixture, or in one case of a parameterized test. */
  public void check() {
    skipReason().ifPresent(Assumptions::abort);
  }

  Optional<String> skipReason() {
    return condition.skipReason(Boolean.getBoolean("kafka-k3s.requireTools"));
  }

  static Condition program(String name) {
    return new Condition(
        name + " is not on the PATH", () -> Executables.find(name).isPresent(), true);
  }

  static Condition parameter(String name) {
    return optional(
        "-D" + name + " is not set", () -> !System.getProperty(name, "").isEmpty());
  }

  private static Condition optional(String problem, BooleanSupplier isMet) {
    return new Condition(problem, isMet, false);
  }
}
