package io.github.kafkak3s.inspect;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Prints the state of a cluster for the {@code status} goal, using read-only requests. This program
 * runs in a broker's pod and counts against the broker's memory limit, so it exits when its
 * standard input closes or a timeout expires.
 */
public final class Inspect {
  private static final long TIMEOUT_SECONDS = 40;

  /** The exit code if the caller has disconnected. */
  private static final int EXIT_CALLER_DISCONNECTED = 3;

  private static final int EXIT_TIMEOUT = 4;

  /** A host name that resolves in every Kubernetes cluster. */
  private static final String API_SERVER_HOST = "kubernetes.default.svc";

  private Inspect() {}

  /**
   * Prints the state of the cluster. The client config is read from standard input, up to the first
   * empty line.
   *
   * @param arguments a single argument: the path of this program's jar, which the program deletes
   *     at startup
   */
  public static void main(String[] arguments) throws IOException {
    Files.deleteIfExists(Path.of(arguments[0]));
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    StringBuilder options = new StringBuilder();
    String line = input.readLine();
    while (line != null && !line.isEmpty()) {
      options.append(line).append('\n');
      line = input.readLine();
    }
    Properties client = new Properties();
    client.load(new StringReader(options.toString()));
    runInDaemonThread(() -> {
          while (input.read() >= 0) {
            // Keep waiting: as long as standard input is open, the caller is still connected.
          }
          return "";
        })
        .whenComplete((end, error) -> Runtime.getRuntime().halt(EXIT_CALLER_DISCONNECTED));
    runInDaemonThread(() -> {
          TimeUnit.SECONDS.sleep(TIMEOUT_SECONDS);
          return "";
        })
        .whenComplete((end, error) -> Runtime.getRuntime().halt(EXIT_TIMEOUT));
    // Discard standard error, because Kafka's client would log every failed connection attempt
    // there.
    System.setErr(new PrintStream(OutputStream.nullOutputStream()));
    printClusterState(client, System.out);
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  /**
   * Prints the state of the cluster without exiting the JVM. Each section is one line of JSON with
   * either {@code data} or {@code error}, and is printed as soon as it is known. A caller that
   * times out can therefore use the sections that it has received.
   */
  public static void printClusterState(Properties client, PrintStream out) {
    CompletableFuture<?> dns =
        printSection("dns", () -> InetAddress.getByName(API_SERVER_HOST).getHostAddress(), out);
    try (Admin admin = Admin.create(client)) {
      ClusterDescriptions cluster = new ClusterDescriptions(admin);
      CompletableFuture.allOf(
              printSection("topics", cluster::describeTopics, out),
              printSection("quorum", cluster::describeQuorum, out),
              printSection("dynamicConfigs", cluster::describeDynamicConfigs, out),
              printSection("brokers", cluster::describeBrokers, out),
              printSection("features", cluster::describeFeatures, out),
              printSection("logDirs", cluster::describeLogDirs, out),
              printSection("users", new UserDescriptions(admin)::describeUsers, out))
          .join();
    } catch (RuntimeException e) {
      out.println(errorLine("client", e));
    }
    dns.join();
  }

  private static CompletableFuture<?> printSection(
      String section, Callable<Object> query, PrintStream out) {
    return runInDaemonThread(() -> line(section, "data", query.call()))
        .exceptionally(error -> errorLine(section, error))
        .thenAccept(line -> {
          out.println(line);
          out.flush();
        });
  }

  private static String errorLine(String section, Throwable error) {
    StringWriter stackTrace = new StringWriter();
    error.printStackTrace(new PrintWriter(stackTrace));
    String code = error.getCause() instanceof TimeoutException ? "timeout" : "failed";
    return line(section, "error", Map.of("code", code, "stackTrace", stackTrace.toString()));
  }

  static String line(String section, String field, Object value) {
    return "{\"section\":\"" + section + "\",\"" + field + "\":" + JsonText.of(value) + "}";
  }

  private static CompletableFuture<String> runInDaemonThread(Callable<String> task) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    Thread thread = new Thread(() -> {
      try {
        answer.complete(task.call());
      } catch (Exception | OutOfMemoryError e) {
        answer.completeExceptionally(e);
      }
    });
    thread.setDaemon(true);
    thread.start();
    return answer;
  }
}
