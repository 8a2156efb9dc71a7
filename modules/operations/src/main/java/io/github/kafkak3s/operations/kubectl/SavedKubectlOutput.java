package io.github.kafkak3s.operations.kubectl;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers queries from kubectl output saved in a directory. The files are {@code objects.json},
 * {@code cluster.json}, {@code all-pods.json}, {@code certificates.json}, {@code issuance.json},
 * {@code certificate.pem}, {@code kube-dns.txt}, {@code quorum.txt}, {@code partitions.txt},
 * {@code options.txt}, {@code brokers.txt}, {@code log-dirs.txt}, {@code secrets.txt},
 * {@code names.txt}, {@code exec-error.txt}, {@code cronjobs.json}, {@code roles.json},
 * {@code provisioner-report.json}, {@code <pod>.backup.report}, {@code <pod>.restore.report},
 * {@code cpu/<pod>.txt}, {@code usage/<pod>.txt} and {@code logs/<pod>.<container>[.previous].txt}.
 * Only {@code objects.json} is required.
 */
public record SavedKubectlOutput(Path directory) implements ClusterQueries {
  public static final String COMMITTED_DIRECTORY = "committed";

  /**
   * Matches the allowed file names. The check prevents path traversal, because file names are built
   * from the pod and container names in the saved output.
   */
  private static final Pattern ALLOWED_FILE_NAME =
      Pattern.compile("((logs|cpu|usage)/)?[a-z0-9][-a-z0-9.]*");

  @Override
  public QueryResult pods() {
    return namespaceObjects();
  }

  @Override
  public QueryResult namespaceObjects() {
    QueryResult objects = readSavedFile("objects.json");
    return objects.isEmpty() && objects.error().isEmpty()
        ? QueryResult.failure("the directory of saved kubectl output has no file objects.json")
        : objects;
  }

  @Override
  public QueryResult clusterObjects() {
    return readSavedFile("cluster.json");
  }

  @Override
  public QueryResult allPods() {
    return readSavedFile("all-pods.json");
  }

  @Override
  public QueryResult certificates() {
    return readSavedFile("certificates.json");
  }

  @Override
  public QueryResult certificateRequestsAndIssuers() {
    return readSavedFile("issuance.json");
  }

  @Override
  public QueryResult certificate(ToolPod pod, String file) {
    return readSavedFile("certificate.pem");
  }

  @Override
  public QueryResult coreDnsPods() {
    return readIfSaved("kube-dns.txt");
  }

  @Override
  public QueryResult findExistingObjects(String namespace, List<String> names) {
    return readIfSaved("names.txt");
  }

  private QueryResult readIfSaved(String name) {
    return Files.exists(directory.resolve(name))
        ? readSavedFile(name)
        : QueryResult.failure("the saved kubectl output does not include it");
  }

  @Override
  public QueryResult log(String pod, String container, boolean isPrevious) {
    return readIfSaved("logs/" + pod + "." + container + (isPrevious ? ".previous" : "") + ".txt");
  }

  @Override
  public QueryResult secretNames() {
    return readSavedFile("secrets.txt");
  }

  @Override
  public QueryResult queryKafkaState(ToolPod pod) {
    QueryResult execError = readSavedFile("exec-error.txt");
    if (!execError.isEmpty()) {
      return QueryResult.failure(execError.text());
    }
    List<QueryResult> answers = Stream.of(
            "quorum.txt", "partitions.txt", "options.txt", "brokers.txt", "log-dirs.txt")
        .map(this::readSavedFile)
        .toList();
    return new QueryResult(
        answers.stream().map(QueryResult::text).collect(Collectors.joining("\n")),
        answers.stream().map(QueryResult::error).collect(Collectors.joining()));
  }

  @Override
  public QueryResult cpuStats(String pod, String container) {
    return readSavedFile("cpu/" + pod + ".txt");
  }

  @Override
  public QueryResult blockedThreads(String pod, String container) {
    return QueryResult.failure("");
  }

  @Override
  public QueryResult usageReport(String pod) {
    return readSavedFile("usage/" + pod + ".txt");
  }

  @Override
  public QueryResult probeLinks(
      String pod, String container, int agentPort, List<ProbeTarget> targets) {
    return new QueryResult("", "");
  }

  @Override
  public QueryResult provisionerReport(String pod) {
    return readSavedFile("provisioner-report.json");
  }

  @Override
  public QueryResult cronJobs() {
    return readSavedFile("cronjobs.json");
  }

  @Override
  public QueryResult roles() {
    return readSavedFile("roles.json");
  }

  @Override
  public QueryResult backupReport(String pod, String file) {
    return readSavedFile(pod + "." + file.substring(file.lastIndexOf('/') + 1));
  }

  @Override
  public String describeSource() {
    return "";
  }

  @Override
  public Optional<Instant> queryTime() {
    return Optional.empty();
  }

  private QueryResult readSavedFile(String name) {
    if (!ALLOWED_FILE_NAME.matcher(name).matches() || !Files.exists(directory.resolve(name))) {
      return QueryResult.failure("");
    }
    Findings faults = new Findings();
    return YamlSource.read(directory.resolve(name), name, YamlLimits.MANIFESTS, faults)
        .map(text -> new QueryResult(text, ""))
        .orElseGet(
            () -> QueryResult.failure(name + ": " + faults.sorted().get(0).message()));
  }
}
