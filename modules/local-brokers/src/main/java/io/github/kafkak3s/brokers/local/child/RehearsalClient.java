package io.github.kafkak3s.brokers.local.child;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Runs a rehearsal's producer, consumers and admin client in one process. It reads requests from
 * standard input, writes responses and events to standard output, and exits at end of input.
 *
 * <p>Each line consists of tab-separated fields. A request has an ID, a timeout in ms, a verb (see
 * {@link ClientRequests}) and arguments. A response has one line per row, with {@code =}, the ID
 * and the fields. It ends with {@code .} and the ID on success, or with {@code !}, the ID and an
 * error message. Events start with the event name; see {@link ClientTraffic} and
 * {@link ClusterWatch}.
 */
public final class RehearsalClient {
  private final Properties options;
  private final PrintStream out;
  private final long begin;

  private RehearsalClient(Properties options, PrintStream out, long startTime) {
    this.options = options;
    this.out = out;
    this.begin = System.nanoTime() - (System.currentTimeMillis() - startTime) * 1_000_000;
  }

  /**
   * Runs until standard input closes. The arguments are a client config file and the epoch time in
   * ms that timestamps are relative to.
   */
  public static void main(String[] args) throws IOException {
    PrintStream out = System.out;
    // Keep library logging out of the protocol stream on standard output.
    System.setOut(System.err);
    new RehearsalClient(read(Path.of(args[0])), out, Long.parseLong(args[1])).run();
    Runtime.getRuntime().halt(0);
  }

  static Properties read(Path file) throws IOException {
    Properties options = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      options.load(reader);
    }
    return options;
  }

  private void run() throws IOException {
    ClientRequests requests = new ClientRequests(this);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] request = line.split("\t", -1);
      startDaemonThread("request", () -> handleRequest(requests, request));
    }
  }

  private void handleRequest(ClientRequests requests, String[] request) {
    String number = request[0];
    try {
      long end = now() + Long.parseLong(request[1]);
      List<String> arguments = Arrays.asList(request).subList(3, request.length);
      for (List<Object> row : requests.handleRequest(request[2], arguments, end)) {
        emit("=\t" + number, row.toArray());
      }
      emit(".", number);
    } catch (Exception e) {
      e.printStackTrace();
      emit("!", number, describe(e));
    }
  }

  /** Returns the class name and message of an exception, unwrapping {@code ExecutionException}. */
  static String describe(Throwable thrown) {
    Throwable cause = thrown;
    while (cause instanceof java.util.concurrent.ExecutionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause.getMessage() == null
        ? cause.getClass().getSimpleName()
        : cause.getClass().getSimpleName() + ": " + cause.getMessage();
  }

  static void startDaemonThread(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the milliseconds elapsed since the rehearsal's start time. */
  long now() {
    return (System.nanoTime() - begin) / 1_000_000;
  }

  void emit(String eventName, Object... fields) {
    StringBuilder line = new StringBuilder(eventName);
    for (Object field : fields) {
      line.append('\t').append(String.valueOf(field).replaceAll("\\s+", " "));
    }
    line.append('\n');
    synchronized (out) {
      out.append(line);
      out.flush();
    }
  }

  /** Returns the client config with the given {@code key=value} overrides applied. */
  Properties configWithOverrides(String... overrides) {
    Properties all = new Properties();
    all.putAll(options);
    all.putAll(parseKeyValuePairs(List.of(overrides)));
    return all;
  }

  /** Parses {@code key=value} strings into a map, preserving their order. */
  static Map<String, String> parseKeyValuePairs(List<String> texts) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String each : texts) {
      int equals = each.indexOf('=');
      pairs.put(each.substring(0, equals), each.substring(equals + 1));
    }
    return pairs;
  }
}
