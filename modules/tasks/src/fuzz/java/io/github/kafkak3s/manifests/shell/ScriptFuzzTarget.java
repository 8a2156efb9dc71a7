package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Choices;
import io.github.kafkak3s.TextMutator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Mutates shell scripts from the corpus and evaluates them. */
final class ScriptFuzzTarget {
  /** Shell tokens for the mutator to insert. */
  private static final List<String> TOKENS = List.of(
      "if ",
      "then ",
      "elif ",
      "else ",
      "fi",
      "while ",
      "until ",
      "for i in ",
      "do ",
      "done",
      "case x in ",
      "esac",
      ";;",
      ";&",
      "x) ",
      "*) ",
      "f() ",
      "{ ",
      "}",
      "( ",
      ")",
      "((",
      "))",
      "[[ ",
      " ]]",
      "[ ",
      " ]",
      "$(",
      "`",
      "${",
      "}",
      "$((",
      "$A",
      "${A##*-}",
      "${A:-",
      "${#A}",
      "${A/b/",
      "${A:1:",
      "\"",
      "'",
      "\\",
      "\n",
      ";",
      " ",
      "&",
      "&&",
      "||",
      "|",
      "!",
      "#",
      "<<E\n",
      "<<-'E'\n",
      "\nE\n",
      "<<<",
      "<(",
      ">",
      ">>",
      "2>&1",
      "< /f",
      "A=",
      "A+=(",
      "A[1]=",
      "1",
      "x",
      "-",
      "=",
      "==",
      "=~ ",
      "*",
      "?",
      "[a-z]",
      "{1..3}",
      "{a,b}",
      "~",
      "export ",
      "local ",
      "read ",
      "echo ",
      "printf ",
      "sed 's/a/b/' ",
      "awk '{print $1}' ",
      "cut -d- -f1 ",
      "tr a b ",
      "tr '[:]' x ",
      "eval ",
      ". /f",
      "exec ",
      "exit ",
      "return ",
      "break ",
      "continue ",
      "set -e\n",
      "set -u\n",
      "shift ",
      "unset A",
      "true ",
      "false ",
      "curl ",
      "cat /f ",
      "tee /o ",
      "$SECRET",
      "$IMAGE",
      "$KNOWN",
      "$@",
      "\"$@\"",
      "$#",
      "$?",
      "+",
      "<",
      "%",
      "seq 3 ",
      "bash -c ",
      "cp /f /g\n");

  private final List<String> scripts = new ArrayList<>();
  private final TextMutator mutator;

  ScriptFuzzTarget() throws IOException {
    for (String script : ShellCorpusTest.scripts()) {
      scripts.add(Files.readString(CaseFiles.groupDirectory("shell").resolve(script)));
    }
    mutator = new TextMutator(scripts, TOKENS);
  }

  /** Evaluates the mutated script generated from a fuzz input. */
  void evaluateScript(byte[] bytes) {
    HostileScriptsTest.assertSimulationStaysWithinLimits(generateScript(bytes));
  }

  /** Writes the script generated from a fuzz input. */
  void writeScript(byte[] bytes, Path directory) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("script.sh"), generateScript(bytes));
  }

  private String generateScript(byte[] bytes) {
    Choices choices = new Choices(bytes);
    return mutator.mutate(choices.pick(scripts), choices);
  }
}
