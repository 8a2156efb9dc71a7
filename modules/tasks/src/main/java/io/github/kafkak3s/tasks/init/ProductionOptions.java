package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.SurveyQueries;
import io.github.kafkak3s.operations.survey.ClusterSurvey;
import io.github.kafkak3s.operations.survey.SurveyException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TaskLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The parameters of {@code init} for a production cluster.
 *
 * @param context the kubeconfig context to read. Without it, no cluster is contacted
 * @param queries opens the cluster of a context
 */
public record ProductionOptions(
    Optional<String> context,
    Optional<String> backupRepository,
    Function<String, SurveyQueries> queries) {
  /** Creates options that read the cluster through kubectl. */
  public ProductionOptions(Optional<String> context, Optional<String> backupRepository) {
    this(context, backupRepository, name -> new Kubectl("kubectl", name, ""));
  }

  /**
   * Reads the cluster, if there is a context, and returns the file that fits it. Logs the choices
   * that the user must know.
   *
   * @param linter compiles and lints the text of a kafka.yaml
   */
  ProductionFile prepareFile(
      String name,
      String clusterId,
      boolean hasAgent,
      Function<String, List<Finding>> linter,
      TaskLog log)
      throws TaskFailureException {
    ProductionFile file =
        new ProductionFile(name, clusterId, hasAgent, backupRepository, survey(name, log));
    List<Finding> findings = linter.apply(withoutPlaceholders(file.render()));
    failOnErrors(findings);
    printChoices(file, log);
    findings.stream()
        .filter(finding -> finding.severity() == Severity.WARNING)
        .forEach(finding -> log.warn("Fix this warning, or lint will fail: " + finding));
    return file;
  }

  private Optional<ClusterSurvey> survey(String namespace, TaskLog log)
      throws TaskFailureException {
    if (context.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(ClusterSurvey.read(queries.apply(context.get()), namespace, log::warn));
    } catch (SurveyException e) {
      throw new TaskFailureException(
          ("No file was written for the context %s. %s\n"
                  + "To write the file without reading a cluster, omit kafka-k3s.context.")
              .formatted(context.get(), e.getMessage()),
          e);
    }
  }

  /** Puts valid values in place of the placeholders, so that the other values can be checked. */
  private static String withoutPlaceholders(String text) {
    return text.replace("[" + ProductionFile.NODES_PLACEHOLDER, "[node-1, node-2, node-3")
        .replace(": " + ProductionFile.REPOSITORY_PLACEHOLDER, ": s3:https://s3.example.com/kafka");
  }

  private static void failOnErrors(List<Finding> findings) throws TaskFailureException {
    String errors = findings.stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .map(finding -> "\n  " + finding.message() + "\n  help: " + finding.help())
        .collect(Collectors.joining());
    if (!errors.isEmpty()) {
      throw new TaskFailureException(
          "No file was written, because it would have errors with these parameters:" + errors);
    }
  }

  private static void printChoices(ProductionFile file, TaskLog log) {
    file.placement().ifPresent(placement -> {
      log.info("Kafka will run on %s, with %s of memory and %s of disk space on each."
          .formatted(
              String.join(", ", placement.hostnames()),
              placement.size().memory(),
              placement.size().volume()));
      placement
          .tolerations()
          .forEach(taint -> log.warn("Kafka tolerates the server's taint " + taint
              + ", because fewer than three other nodes can run it."));
    });
    if (!file.hasAdmissionPolicy()) {
      log.warn(
          "Nothing will reject a deletion of Kafka's volumes, because the admission policy needs Kubernetes 1.30. Upgrade Kubernetes, and then set validatingAdmissionPolicy: true.");
    }
    if (file.prometheus().isEmpty()) {
      log.info("The cluster will have no alerts. With the Prometheus Operator, enable metrics.");
    }
  }
}
