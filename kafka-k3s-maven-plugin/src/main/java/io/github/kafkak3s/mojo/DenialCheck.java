package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TaskLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.maven.execution.BuildFailure;
import org.apache.maven.execution.BuildSummary;
import org.apache.maven.execution.MavenExecutionResult;
import org.apache.maven.plugin.MojoFailureException;

/**
 * Applies {@code failOnDenial} to the clusters of a module.
 *
 * @param clusters a check per cluster, which returns advice if the cluster has stopped with denials
 */
record DenialCheck(List<Supplier<Optional<String>>> clusters) {

  /** Captures the clusters in a module's plugin context, before they are stopped and removed. */
  @SuppressWarnings("unchecked") // The only suppliers in the context are started clusters.
  static DenialCheck ofRunningBrokers(Map<Object, Object> context) {
    return new DenialCheck(context.values().stream()
        .filter(Supplier.class::isInstance)
        .map(cluster -> (Supplier<Optional<String>>) cluster)
        .toList());
  }

  void verify(boolean failOnDenial, TaskLog log) throws TaskFailureException {
    Optional<String> help =
        clusters.stream().flatMap(cluster -> cluster.get().stream()).findFirst();
    if (help.isEmpty()) {
      return;
    }
    if (failOnDenial) {
      throw new TaskFailureException(
          "The check for denied requests has failed. See the warning above. " + help.get());
    }
    log.warn(help.get() + ". To fail the build on other denials, set failOnDenial");
  }

  /** Verifies a build that has ended without {@code stop}, and records a failure in its result. */
  void verifyAtBuildEnd(MavenModule module) {
    try {
      verify(failsOnDenial(module), module.log());
    } catch (TaskFailureException e) {
      MojoFailureException failure =
          new MojoFailureException(module.project().getArtifactId() + ": " + e.getMessage());
      MavenExecutionResult result = module.session().getResult();
      BuildSummary summary = result.getBuildSummary(module.project());
      result.addBuildSummary(
          new BuildFailure(module.project(), summary == null ? 0 : summary.getTime(), failure));
      result.addException(failure);
    }
  }

  /** Returns the value that Maven would have passed to {@code stop}. */
  private static boolean failsOnDenial(MavenModule module) {
    String executionId =
        module.pom().findExecutionOf("stop").orElse(module.execution().getExecutionId());
    return module
        .pom()
        .parameterValue(executionId, "failOnDenial")
        .or(() -> Stream.of(
                module.session().getUserProperties(),
                module.session().getSystemProperties(),
                module.project().getProperties())
            .map(properties -> properties.getProperty("kafka-k3s.failOnDenial"))
            .filter(Objects::nonNull)
            .findFirst())
        .map(Boolean::parseBoolean)
        .orElse(false);
  }
}
