package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShellQuotingTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
      deploy/kafka.yaml | deploy/kafka.yaml
      -Dpage=replace-a-disk | -Dpage=replace-a-disk
      -Dkafka-k3s.wait=600 | "-Dkafka-k3s.wait=600"
      -Dpage=backup.md | "-Dpage=backup.md"
      Jürgen's files | "Jürgen's files"
      @team | "@team"
      cost$1 | 'cost$1'
      """)
  void quotesArgumentsThatAShellWouldChange(String argument, String expected) {
    assertEquals(expected, ShellQuoting.quoteIfNeeded(argument));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run mvn kafka-k3s:status \"-Dkafka-k3s.wait=600\". Then commit",
        "add \"-Dkafka-k3s.accept=KK9502,KK9503\", or \"-Dkafka-k3s.adopt\"",
        "saved output (\"-Dkafka-k3s.status=<its directory>\")",
        "\"-Dkafka-k3s.manifests=.\" \"-Dkafka-k3s.file=../größe/kafka.yaml\"\nnext line",
        "-Dkafka-k3s.base=$(git merge-base a b) -Dlog4j.configuration=x"
      })
  void quotesEachPropertyInAMessageOnce(String quoted) {
    assertEquals(quoted, ShellQuoting.quoteProperties(quoted.replace("\"", "")));
    assertEquals(quoted, ShellQuoting.quoteProperties(quoted));
  }
}
