package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LocalException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Communicates with a {@code local.child.RehearsalClient} that runs in a child process. */
final class ClientProcess implements RehearsalClients, AutoCloseable {
  private final Process process;
  private final Writer requests;
  private final Path log;
  private final ClientEventParser events;
  private final AtomicInteger numbers = new AtomicInteger();
  private final Map<String, PendingRequest> pendingRequests = new ConcurrentHashMap<>();

  private record PendingRequest(
      List<List<String>> rows, CompletableFuture<List<List<String>>> answer) {}

  ClientProcess(Process process, Path log, ClientEventParser events) {
    this.process = process;
    this.requests = process.outputWriter(StandardCharsets.UTF_8);
    this.log = log;
    this.events = events;
    Thread pump = new Thread(this::readClientOutput, "drill-client");
    pump.setDaemon(true);
    pump.start();
  }

  @Override
  public CompletableFuture<List<List<String>>> sendRequest(
      long timeout, String verb, List<String> arguments) {
    String number = Integer.toString(numbers.incrementAndGet());
    PendingRequest asking = new PendingRequest(new ArrayList<>(), new CompletableFuture<>());
    pendingRequests.put(number, asking);
    List<String> fields = new ArrayList<>(List.of(number, Long.toString(timeout), verb));
    fields.addAll(arguments);
    try {
      synchronized (requests) {
        requests.write(String.join("\t", fields) + "\n");
        requests.flush();
      }
    } catch (IOException e) {
      asking.answer().completeExceptionally(new RequestFailedException("the test client exited"));
    }
    return asking.answer();
  }

  private void readClientOutput() {
    try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        handleLine(line.split("\t", -1));
      }
    } catch (IOException | UncheckedIOException e) {
      // Treat a read error as the end of the process.
      process.destroyForcibly();
    } finally {
      for (PendingRequest each : pendingRequests.values()) {
        each.answer().completeExceptionally(new RequestFailedException("the test client exited"));
      }
    }
  }

  private void handleLine(String[] line) {
    PendingRequest asking = line.length > 1 ? pendingRequests.get(line[1]) : null;
    if (asking == null) {
      events.handleEventLine(line);
      return;
    }
    switch (line[0]) {
      case "=" -> asking.rows().add(Arrays.asList(line).subList(2, line.length));
      case "." -> asking.answer().complete(asking.rows());
      case "!" -> asking.answer().completeExceptionally(new RequestFailedException(line[2]));
      default -> events.handleEventLine(line);
    }
  }

  @Override
  public void requireRunning() throws LocalException {
    if (!process.isAlive()) {
      throw new LocalException("The rehearsal's test client exited with code " + process.exitValue()
          + ". Its log is in " + log + ".");
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
