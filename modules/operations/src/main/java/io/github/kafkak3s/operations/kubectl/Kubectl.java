package io.github.kafkak3s.operations.kubectl;

import io.github.kafkak3s.core.diagnostics.Resources;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Queries a cluster through {@code kubectl}, with the user's permissions. Uses only {@code get},
 * {@code logs}, and {@code exec} for read-only commands. Only {@link #secret} reads the content of
 * a Secret.
 */
public final class Kubectl implements ClusterQueries, SurveyQueries {
  private static final String NAMESPACE_KINDS =
      "statefulsets,pods,persistentvolumeclaims,configmaps,services,"
          + "poddisruptionbudgets,jobs,events,deployments,replicasets,networkpolicies,"
          + "serviceaccounts";

  private static final String CLUSTER_KINDS = "nodes,persistentvolumes,storageclasses,namespaces";

  /**
   * The timeout for a single query, or for all queries together after {@link #withSharedTimeout}.
   */
  public static final Duration TIMEOUT = Duration.ofSeconds(45);

  private static final String INSPECT_JAR = "/io/github/kafkak3s/inspect/inspect.jar";

  /**
   * A shell script that runs the jar it receives on standard input. Only two of Kafka's libraries
   * are on the classpath, because initializing logging would take as long as the queries. The heap
   * is small because the JVM shares the broker's memory limit. The program deletes its jar and
   * exits when its input is closed.
   */
  private static final String RUN_JAR_SCRIPT = """
      IFS= read -r jar || exit 1
      for directory in /tmp /dev/shm; do
        file=$directory/kafka-k3s-$$.jar
        printf %s "$jar" | base64 -d > "$file" && break
      done 2> /dev/null
      libraries= home=$(dirname "$0")/..
      for jar in "$home"/libs/* "$home"/share/java/kafka/*; do
        case $jar in */kafka-clients-* | */slf4j-api-*) libraries=$libraries:$jar ;; esac
      done
      unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS
      exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \\
        -XX:-UsePerfData -cp "$file$libraries" io.github.kafkak3s.inspect.Inspect "$file"
      """;

  /**
   * A shell script that prints CPU statistics. It reads {@code cpu.pressure} and {@code cpu.stat}
   * for cgroup v2, and {@code cpu/cpu.stat} for cgroup v1.
   */
  private static final String CPU_STATS_SCRIPT =
      "nproc; cat /proc/loadavg /sys/fs/cgroup/cpu.pressure"
          + " /sys/fs/cgroup/cpu.stat /sys/fs/cgroup/cpu/cpu.stat";

  /**
   * A shell script that counts the threads in uninterruptible sleep, which have not run between two
   * samples. A thread that has run has a higher number of context switches.
   */
  private static final String BLOCKED_THREADS_SCRIPT = """
      sample() {
        grep ^voluntary_ctxt_switches /dev/null $(grep -l ^State:.D /proc/[0-9]*/task/*/status)
      } 2> /dev/null
      { sample; sleep 4; sample; } | sort | uniq -d | wc -l
      """;

  /** A shell script that prints the usage report, and its age in seconds by the pod's own clock. */
  private static final String USAGE_SCRIPT =
      "written=$(date -r /tmp/usage +%s) && echo age=$(($(date +%s) - written)); cat /tmp/usage";

  private static final int LOG_LINES = 2000;

  private static final int MAX_BYTES = 64 << 20;

  private final String program;
  private final String context;
  private final String namespace;
  private final Duration limit;
  private final Optional<Instant> end;
  private QueryResult current;

  /**
   * Creates a client for one namespace.
   *
   * @param program the kubectl executable; {@code kubectl} searches the PATH
   * @param context the kubeconfig context; empty for the current context
   * @param namespace the namespace; empty for the context's default
   */
  public Kubectl(String program, String context, String namespace) {
    this(program, context, namespace, TIMEOUT, Optional.empty());
  }

  private Kubectl(
      String program,
      String context,
      String namespace,
      Duration limit,
      Optional<Instant> deadline) {
    this.program = program;
    this.context = context;
    this.namespace = namespace;
    this.limit = limit;
    this.end = deadline;
  }

  /** Returns a copy whose queries share one deadline, measured from now. */
  public Kubectl withSharedTimeout(Duration timeout) {
    return new Kubectl(
        program, context, namespace, timeout, Optional.of(Instant.now().plus(timeout)));
  }

  /** Returns the kubectl command with the options that select the context and namespace. */
  public List<String> command() {
    List<String> command =
        new ArrayList<>(List.of(program, "--context=" + context, "--namespace=" + namespace));
    command.removeAll(List.of("--context=", "--namespace="));
    return command;
  }

  /** Returns a Secret as YAML. This is the only query that reads Secret content. */
  public QueryResult secret(String name) {
    return runGetCommand("secret", name, "-o", "yaml");
  }

  @Override
  public QueryResult pods() {
    return runGetCommand("pods");
  }

  @Override
  public QueryResult namespaceObjects() {
    return runGetCommand(NAMESPACE_KINDS);
  }

  private synchronized QueryResult currentContext() {
    if (current == null) {
      current = context.isEmpty()
          ? runKubectl(List.of("config", "current-context"))
          : new QueryResult(context, "");
    }
    return current;
  }

  @Override
  public String describeSource() {
    String name = currentContext().text().strip();
    return name.matches("[^\\s{}]{1,200}") ? "context " + name : "";
  }

  @Override
  public QueryResult clusterObjects() {
    return runGetCommand(CLUSTER_KINDS);
  }

  @Override
  public QueryResult nodes() {
    return runGetCommand("nodes");
  }

  @Override
  public QueryResult prometheuses() {
    return runGetCommand("prometheuses.monitoring.coreos.com", "--all-namespaces", "-o", "json");
  }

  @Override
  public QueryResult allPods() {
    return runGetCommand("pods,statefulsets", "--all-namespaces", "-o", "json");
  }

  @Override
  public QueryResult certificates() {
    return runGetCommand("certificates.cert-manager.io");
  }

  @Override
  public QueryResult certificateRequestsAndIssuers() {
    return runGetCommand("certificaterequests.cert-manager.io,issuers.cert-manager.io,"
        + "clusterissuers.cert-manager.io");
  }

  @Override
  public QueryResult certificate(ToolPod pod, String file) {
    String script = "cat /tmp/kafka-k3s-tls*.state 2>/dev/null; cat \"$0\" || exit;"
        + " echo; cat \"${0%/*}/ca.crt\" 2>/dev/null; echo;"
        + " for file in \"${0%/*}\"*/tls.crt; do date -r \"$file\" +written=%s 2>/dev/null; done; true";
    return runKubectl(
        List.of("exec", pod.pod(), "-c", pod.container(), "--", "sh", "-c", script, file));
  }

  @Override
  public QueryResult coreDnsPods() {
    return runGetCommand(
        "pods",
        "-o",
        "wide",
        "--namespace=kube-system",
        "--selector=k8s-app in (kube-dns,coredns)");
  }

  private QueryResult runGetCommand(String kinds) {
    return runGetCommand(kinds, "-o", "json");
  }

  private QueryResult runGetCommand(String... arguments) {
    QueryResult current = currentContext();
    boolean isInPod = System.getenv("KUBERNETES_SERVICE_HOST") != null;
    if (current.error().contains("current-context is not set") && !isInPod) {
      // Fail early, because without a context kubectl would try to connect to localhost:8080.
      return QueryResult.failure(current.error());
    }
    return runKubectl(Stream.concat(Stream.of("get"), Stream.of(arguments)).toList());
  }

  @Override
  public QueryResult log(String pod, String container, boolean isPrevious) {
    return runKubectl(
        List.of("logs", pod, "-c", container, "--tail=" + LOG_LINES, "--previous=" + isPrevious));
  }

  @Override
  public QueryResult findExistingObjects(String inNamespace, List<String> names) {
    if (names.size() > 1) {
      // kubectl sends one request for each name. Listing the kind requires the list permission.
      String kind = names.get(0).substring(0, names.get(0).indexOf('/'));
      QueryResult all = queryNames(inNamespace, List.of(kind));
      if (all.error().isEmpty()) {
        return all;
      }
    }
    return queryNames(inNamespace, names);
  }

  private QueryResult queryNames(String inNamespace, List<String> resources) {
    List<String> arguments = new ArrayList<>(List.of("--ignore-not-found", "-o", "name"));
    if (!inNamespace.isEmpty()) {
      arguments.add("--namespace=" + inNamespace);
    }
    arguments.add("--");
    arguments.addAll(resources);
    return runGetCommand(arguments.toArray(String[]::new));
  }

  @Override
  public QueryResult secretNames() {
    // Use kubectl's table output, which has only names, types and ages. Other formats would make
    // kubectl fetch the content of the Secrets.
    return runGetCommand("secrets", "--no-headers");
  }

  @Override
  public QueryResult queryKafkaState(ToolPod pod) {
    String jar =
        Base64.getEncoder().encodeToString(Resources.readBytes(Kubectl.class, INSPECT_JAR));
    String input = jar + "\n" + pod.options() + "\n";
    // Reserve a fifth of the timeout for the queries that diagnose an unresponsive Kafka.
    return runKubectl(
        limit.dividedBy(5),
        input,
        List.of(
            "exec",
            "-i",
            pod.pod(),
            "-c",
            pod.container(),
            "--",
            "sh",
            "-c",
            RUN_JAR_SCRIPT,
            pod.tool()));
  }

  @Override
  public QueryResult cpuStats(String pod, String container) {
    return runKubectl(List.of("exec", pod, "-c", container, "--", "sh", "-c", CPU_STATS_SCRIPT));
  }

  @Override
  public QueryResult blockedThreads(String pod, String container) {
    return runKubectl(
        List.of("exec", pod, "-c", container, "--", "sh", "-c", BLOCKED_THREADS_SCRIPT));
  }

  @Override
  public QueryResult usageReport(String pod) {
    return runKubectl(List.of("exec", pod, "-c", "kafka", "--", "sh", "-c", USAGE_SCRIPT));
  }

  @Override
  public QueryResult probeLinks(
      String pod, String container, int agentPort, List<ProbeTarget> targets) {
    List<String> arguments = new ArrayList<>(List.of(
        "exec", "-i", pod, "-c", container, "--", "bash", "-s", Integer.toString(agentPort)));
    targets.forEach(target -> arguments.add(target.toArgument()));
    String script = String.join("\n", Resources.readLines(Kubectl.class, "probe-links.sh"));
    return runKubectl(Duration.ZERO, script + "\nexit\n", arguments);
  }

  @Override
  public QueryResult provisionerReport(String pod) {
    return runKubectl(
        List.of("exec", pod, "-c", "provision", "--", "cat", "/tmp/provision/report.json"));
  }

  @Override
  public QueryResult cronJobs() {
    return runGetCommand("cronjobs");
  }

  @Override
  public QueryResult roles() {
    return runGetCommand("roles,rolebindings");
  }

  @Override
  public QueryResult backupReport(String pod, String file) {
    return runKubectl(List.of("exec", pod, "-c", "kafka", "--", "cat", file));
  }

  @Override
  public Optional<Instant> queryTime() {
    return Optional.of(Instant.now());
  }

  private QueryResult runKubectl(List<String> arguments) {
    return runKubectl(Duration.ZERO, "", arguments);
  }

  /**
   * Runs kubectl with a timeout that is shortened by {@code reserve}, which leaves time for later
   * queries.
   */
  private QueryResult runKubectl(Duration reserve, String input, List<String> arguments) {
    Duration timeout =
        end.map(time -> Duration.between(Instant.now(), time)).orElse(limit).minus(reserve);
    String late =
        "kubectl " + arguments.get(0) + " did not respond within " + limit.toSeconds() + " s";
    if (timeout.isNegative()) {
      return new QueryResult("", late, QueryResult.Outcome.TIMED_OUT);
    }
    List<String> command = command();
    command.addAll(arguments);
    Process process;
    try {
      process = new ProcessBuilder(command).start();
    } catch (IOException e) {
      return new QueryResult(
          "", program + " was not found on the PATH", QueryResult.Outcome.NOT_INSTALLED);
    }
    try {
      CompletableFuture<String> text = readInBackground(process.getInputStream());
      CompletableFuture<String> error = readInBackground(process.getErrorStream());
      // Standard input stays open after any input is written. The program in the pod exits when its
      // input is closed, which happens even if this process is killed.
      writeToStdin(input, process.getOutputStream());
      // Enforce a timeout, because a kubectl credential plugin may block while it waits for input.
      if (!Background.completesWithin(
          timeout, CompletableFuture.allOf(process.onExit(), text, error))) {
        killProcessTree(process);
        return new QueryResult(
            text.completeOnTimeout("", 1, TimeUnit.SECONDS).join(),
            late,
            QueryResult.Outcome.TIMED_OUT);
      }
      String message = error.join();
      return new QueryResult(
          text.join(),
          process.exitValue() == 0
              ? ""
              : message.isBlank() ? "exit code " + process.exitValue() : message);

    } finally {
      killProcessTree(process);
    }
  }

  private static void killProcessTree(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  private static void writeToStdin(String input, OutputStream out) {
    try {
      out.write(input.getBytes(StandardCharsets.UTF_8));
      out.flush();
      if (input.isEmpty()) {
        out.close();
      }
    } catch (IOException e) {
      // The process exited before reading its input. Its exit code is reported instead.
    }
  }

  private static CompletableFuture<String> readInBackground(InputStream stream) {
    return Background.run(() -> {
      try (stream) {
        String text = new String(stream.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        stream.transferTo(OutputStream.nullOutputStream());
        return text;
      } catch (IOException e) {
        return "";
      }
    });
  }
}
