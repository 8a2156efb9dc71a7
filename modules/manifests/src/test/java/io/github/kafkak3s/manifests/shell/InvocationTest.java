package io.github.kafkak3s.manifests.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvocationTest {
  @ParameterizedTest
  @CsvSource({
    "run, run",
    "/sbin/tini -g -- run -x, run",
    "dumb-init --rewrite 15:2 run, run",
    "gosu kafka env -u A B=c run, run",
    "timeout -s KILL 10 nice -n 5 run, run",
    "busybox sh -e /run, /run",
    "env A=b bash -euo pipefail -c run zero, run",
    "env A=b, env",
    "env -S run x, env",
    "sudo -u, sudo",
    "gosu kafka, gosu"
  })
  void findsProgramAfterWrappers(String line, String expected) {
    List<String> words = List.of(line.split(" "));
    assertEquals(expected, words.get(Invocation.parse(words).scriptIndex()));
  }

  @Test
  void parsesEnvAssignmentsAndRemovals() {
    Invocation call = Invocation.parse(List.of("env", "-u", "A", "B=c", "run", "D=e"));
    assertEquals(Set.of("A"), call.unsetVariables());
    assertEquals(List.of(3), call.assignmentIndexes());
    assertFalse(call.removesVariable("X"));
    assertTrue(Invocation.parse(List.of("env", "-i", "run")).removesVariable("X"));
  }
}
