package io.github.kafkak3s.sequences;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The main class of the JVM that runs the sequences, with Kafka's server on its class path. */
public final class SequenceRunner {
  /** A sequence mostly waits, so several run at a time. */
  private static final int THREADS = 8;

  private record Failure(List<Event> events, Throwable cause, Path log) {
    boolean isLike(Failure other) {
      return cause instanceof Violation own
          && other.cause instanceof Violation violation
          && own.kind() == violation.kind();
    }
  }

  private final Path directory;
  private final boolean shrinks;
  private final AtomicInteger runs = new AtomicInteger();

  private SequenceRunner(Path directory, boolean shrinks) {
    this.directory = directory;
    this.shrinks = shrinks;
  }

  /**
   * Prints the result of each sequence, and exits with code 1 if any has failed.
   *
   * @param arguments the working directory, whether to shrink failing sequences, and the sequences
   */
  public static void main(String[] arguments) throws Exception {
    Program.separateTemporaryDirectories();
    SequenceRunner runner =
        new SequenceRunner(Path.of(arguments[0]), Boolean.parseBoolean(arguments[1]));
    List<Callable<Boolean>> sequences = Stream.of(arguments)
        .skip(2)
        .<Callable<Boolean>>map(events -> () -> runner.runAndReport(Event.parse(events)))
        .toList();
    int passed = 0;
    for (Future<Boolean> result : Executors.newFixedThreadPool(THREADS).invokeAll(sequences)) {
      passed += result.get() ? 1 : 0;
    }
    System.out.println(passed + " of " + sequences.size() + " sequences passed.");
    System.exit(passed == sequences.size() ? 0 : 1);
  }

  private boolean runAndReport(List<Event> events) throws Exception {
    Optional<Failure> result = run(events);
    if (result.isEmpty()) {
      System.out.println("passed " + Event.format(events));
      return true;
    }
    Failure failure = shrinks ? shrink(result.get()) : result.get();
    System.out.println("FAILED %s%n  replay: -Dkafka-k3s.sequences.replay=%s%n  log: %s"
        .formatted(failure.cause().getMessage(), Event.format(failure.events()), failure.log()));
    return false;
  }

  /** Removes each event without which the sequence still breaks the same invariant. */
  private Failure shrink(Failure original) throws Exception {
    Failure shortest = original;
    for (int index = original.events().size() - 1; index >= 0; index--) {
      List<Event> fewer = new ArrayList<>(shortest.events());
      if (index < fewer.size()) {
        fewer.remove(index);
        shortest = run(fewer).filter(original::isLike).orElse(shortest);
      }
    }
    return shortest;
  }

  private Optional<Failure> run(List<Event> events) throws Exception {
    int number = runs.incrementAndGet();
    // Other local clusters use 127.0.0.* and the addresses from 127.1.0.0.
    String address =
        "127.0." + (2 + ProcessHandle.current().pid() % 250) + "." + (1 + number % 250);
    Path file = directory.resolve(number + ".log");
    try (PrintStream log = new PrintStream(Files.newOutputStream(file), true, UTF_8)) {
      Sequence sequence = new Sequence(directory.resolve("clusters/" + number), address, log);
      try {
        sequence.run(events);
        return Optional.empty();
      } catch (Exception | AssertionError e) {
        e.printStackTrace(log);
        return Optional.of(new Failure(sequence.startedEvents(), e, file));
      }
    }
  }
}
