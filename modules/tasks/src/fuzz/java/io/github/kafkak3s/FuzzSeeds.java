package io.github.kafkak3s;

import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/**
 * The seed corpus for the fuzzers. Without seeds, a fuzzer wastes time on inputs that are too short
 * to trigger more than a few mutations.
 */
public final class FuzzSeeds {
  private static final int SEED_COUNT = 100;

  private FuzzSeeds() {}

  /** Returns random byte arrays that are long enough to drive many mutations. */
  public static Stream<Arguments> bytes() {
    Random random = new Random(1);
    return Stream.generate(() -> {
          byte[] bytes = new byte[20 + random.nextInt(180)];
          random.nextBytes(bytes);
          return Arguments.of((Object) bytes);
        })
        .limit(SEED_COUNT);
  }
}
