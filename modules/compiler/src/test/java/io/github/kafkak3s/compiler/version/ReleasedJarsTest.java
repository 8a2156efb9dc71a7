package io.github.kafkak3s.compiler.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReleasedJarsTest {
  @ParameterizedTest
  @EnumSource(BundledProgram.class)
  void programGetsNewVersionExactlyWhenItsJarsChange(BundledProgram program) {
    Map<String, String> built = digestsOf(program);
    ReleasedJars.DIGESTS.forEach((release, digests) -> {
      if (release.program() == program && digests.equals(built)) {
        assertEquals(release.version(), program.builtVersion());
      }
    });
    if (!ReleasedJars.DIGESTS.containsValue(built)) {
      assertTrue(
          ReleasedJars.DIGESTS.keySet().stream()
              .allMatch(release -> release.version().isBefore(program.builtVersion())),
          program.fileName() + " has changed. Add a constant to ProgramVersion");
    }
  }

  /** Defaults versions are compared both by their numbers and by their order. */
  @Test
  void defaultsVersionsAreNumberedInTheirOrder() {
    List<Integer> numbers = Stream.of(Level.values()).map(Level::number).toList();

    assertEquals(IntStream.rangeClosed(1, numbers.size()).boxed().toList(), numbers);
  }

  private static Map<String, String> digestsOf(BundledProgram program) {
    return program.jars().stream()
        .collect(Collectors.toMap(BundledProgram.Jar::fileName, BundledProgram.Jar::sha256));
  }
}
