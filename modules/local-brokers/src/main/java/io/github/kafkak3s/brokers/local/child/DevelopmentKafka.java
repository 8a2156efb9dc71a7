package io.github.kafkak3s.brokers.local.child;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs the storage tool, Kafka and the provisioner in one JVM. Each of them spends most of its time
 * on loading and compiling classes that the others need too.
 *
 * <p>Standard input carries requests to run the provisioner. A request is a line of URL-encoded
 * strings, separated by spaces: the file for the provisioner's output, the file for its exit code,
 * and its arguments. A request cancels the previous request.
 */
public final class DevelopmentKafka {

  private static final String AUTHORIZER_LOGGER = "kafka.authorizer.logger";

  private DevelopmentKafka() {}

  /**
   * Formats the disks, then runs Kafka.
   *
   * @param args Kafka's properties file, followed by the arguments of the storage tool, if any
   */
  public static void main(String[] args) throws ReflectiveOperationException {
    if (args.length > 1) {
      String[] format = Arrays.copyOfRange(args, 1, args.length);
      int exitCode = runTool("kafka.tools.StorageTool", "execute", format, System.out);
      if (exitCode != 0) {
        System.exit(exitCode);
      }
    }
    logDeniedRequests();
    startDaemon("provisioner-requests", DevelopmentKafka::serveRequests);
    Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object)
        new String[] {args[0]});
  }

  /** Kafka logs denied requests at INFO, which the bundle's log levels may hide. */
  private static void logDeniedRequests() throws ReflectiveOperationException {
    Object logger = Class.forName("org.slf4j.LoggerFactory")
        .getMethod("getLogger", String.class)
        .invoke(null, AUTHORIZER_LOGGER);
    if ((boolean) Class.forName("org.slf4j.Logger").getMethod("isInfoEnabled").invoke(logger)) {
      return;
    }
    try {
      Class.forName("org.apache.logging.log4j.core.config.Configurator")
          .getMethod("setLevel", String.class, String.class)
          .invoke(null, AUTHORIZER_LOGGER, "INFO");
    } catch (ClassNotFoundException e) {
      // Kafka 3.9 uses Log4j 1.
      Class.forName("kafka.utils.Log4jController")
          .getMethod("logLevel", String.class, String.class)
          .invoke(null, AUTHORIZER_LOGGER, "INFO");
    }
  }

  private static void serveRequests() {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    Optional<Thread> running = Optional.empty();
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] request = Arrays.stream(line.split(" ", -1))
            .map(text -> URLDecoder.decode(text, StandardCharsets.UTF_8))
            .toArray(String[]::new);
        if (running.isPresent()) {
          running.get().interrupt();
          running.get().join();
        }
        running = Optional.of(startDaemon("provisioner", () -> serve(request)));
      }
    } catch (IOException | InterruptedException e) {
      // The parent has exited, so ParentWatch halts this JVM.
    }
  }

  private static void serve(String[] request) {
    try (PrintStream out = new PrintStream(request[0], StandardCharsets.UTF_8)) {
      int exitCode = provision(Arrays.copyOfRange(request, 2, request.length), out);
      out.flush();
      Files.write(Path.of(request[1]), new byte[] {(byte) exitCode});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int provision(String[] arguments, PrintStream out) {
    try {
      return runTool("io.github.kafkak3s.provision.Provision", "run", arguments, out);
    } catch (ReflectiveOperationException e) {
      out.println(Objects.requireNonNullElse(e.getCause(), e));
      return 1;
    }
  }

  private static int runTool(String className, String method, String[] arguments, PrintStream out)
      throws ReflectiveOperationException {
    return (int) Class.forName(className)
        .getMethod(method, String[].class, PrintStream.class)
        .invoke(null, arguments, out);
  }

  private static Thread startDaemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
