package io.github.kafkak3s.compiler.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReleasedJarsTest {
  @ParameterizedTest
  @EnumSource(BundledProgram.class)
  void programGetsNewVersionExactlyWhenItsJarsChange(BundledProgram program) {
    Map<String, String> built = program.jars().stream()
        .collect(Collectors.toMap(BundledProgram.Jar::fileName, BundledProgram.Jar::sha256));
    ReleasedJars.DIGESTS.forEach((release, digests) -> {
      if (release.program() == program && digests.equals(built)) {
        assertEquals(release.version(), program.builtVersion());
      }
    });
    if (!ReleasedJars.DIGESTS.containsValue(built)) {
      assertTrue(
          ReleasedJars.DIGESTS.keySet().stream()
              .allMatch(release -> release.version().isBefore(program.builtVersion())),
          program.fileName()
              + " has changed. Give it an unreleased ProgramVersion in BundledProgram");
    }
  }
}
