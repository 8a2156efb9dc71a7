package io.github.kafkak3s.access;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.BrokerJvm;
import io.github.kafkak3s.loopback.TokenIssuer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks on real brokers that clients can do exactly what the plans of seeded files show. */
@Requires(Requirement.LINUX)
@Tag("slow")
@Timeout(value = 6, unit = TimeUnit.HOURS) // The number of seeds is a parameter.
class PlannedAccessTest {
  @Test
  void clientsHaveExactlyThePlannedAccess() throws Exception {
    Path directory = Files.createTempDirectory(
        Files.createDirectories(Path.of("target", "access").toAbsolutePath()), "run-");
    int first = Integer.getInteger("kafka-k3s.access.seed", 1);
    List<String> seeds = IntStream.range(first, first + Integer.getInteger("kafka-k3s.access", 3))
        .mapToObj(Integer::toString)
        .toList();
    BrokerJvm.run(Runner.class, directory, seeds);
  }

  /** The main class of the JVM with the brokers. Its arguments are a directory and the seeds. */
  public static final class Runner {
    private static final int THREADS = 3;

    private Runner() {}

    public static void main(String[] arguments) throws Exception {
      // Each client encrypts its PEM key into an in-memory keystore, which is slow by default.
      System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
      boolean hasPassed = true;
      try (TokenIssuer issuer = new TokenIssuer()) {
        System.setProperty(
            "org.apache.kafka.sasl.oauthbearer.allowed.urls",
            issuer.url() + "/keys," + issuer.url() + "/token");
        List<Callable<Boolean>> seeds = Stream.of(arguments)
            .skip(1)
            .<Callable<Boolean>>map(seed ->
                () -> run(Path.of(arguments[0], "clusters", seed), Integer.parseInt(seed), issuer))
            .toList();
        for (Future<Boolean> result : Executors.newFixedThreadPool(THREADS).invokeAll(seeds)) {
          hasPassed &= result.get();
        }
      }
      System.exit(hasPassed ? 0 : 1);
    }

    private static boolean run(Path root, int seed, TokenIssuer issuer) {
      String address =
          "127.0." + (2 + ProcessHandle.current().pid() % 250) + "." + (1 + seed % 250);
      try {
        AccessScenario scenario = new AccessScenario(root, address);
        List<String> differences = scenario.run(new RandomAccessFiles(seed, issuer));
        System.out.println("seed " + seed + ": " + scenario.summary());
        differences.forEach(
            difference -> System.out.println("FAILED seed " + seed + ": " + difference));
        return differences.isEmpty();
      } catch (Exception | AssertionError e) {
        System.out.println("FAILED seed " + seed);
        e.printStackTrace(System.out);
        return false;
      }
    }
  }
}
