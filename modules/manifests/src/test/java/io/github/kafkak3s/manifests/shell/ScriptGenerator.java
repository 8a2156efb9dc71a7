package io.github.kafkak3s.manifests.shell;

import java.util.List;
import java.util.Random;

/** Generates random shell scripts with deterministic results. */
final class ScriptGenerator {
  private static final List<String> VARIABLE_NAMES = List.of("A", "B", "C", "D");
  private static final List<String> FILE_NAMES = List.of("one", "two");
  private static final List<String> TEXTS = List.of(
      "kafka-0",
      "kafka-12.svc.local",
      "a b",
      "x=y",
      "PLAINTEXT://h:9092,SASL://h:9093",
      "",
      "0",
      "7",
      "12",
      "a-b-c",
      "  pad  ",
      "it's",
      "tab\there",
      "UPPER lower",
      "a.b/c.d",
      "#hash",
      "~",
      "a:b:c",
      "--flag",
      "%d",
      "{0..2}",
      "1@k-0:9093,2@k-1:9093");
  private static final List<String> PATTERNS =
      List.of("*-", "-*", "*.", ".*", "?", "*", "k*", "a", "*:*", "kafka-");
  private static final List<String> NUMBERS = List.of("0", "1", "2", "7", "10", "100");

  private final Random random;
  private final boolean bash;
  private int loops;
  private boolean strict;

  private final boolean usesEnvironmentInputs;

  ScriptGenerator(long seed, boolean bash) {
    this(seed, bash, false);
  }

  private ScriptGenerator(long seed, boolean bash, boolean readsEnvironment) {
    random = new Random(seed);
    this.bash = bash;
    this.usesEnvironmentInputs = readsEnvironment;
  }

  /** Returns a generator whose scripts read the variables A and B from the environment. */
  static ScriptGenerator withEnvironmentInputs(long seed, boolean bash) {
    return new ScriptGenerator(seed, bash, true);
  }

  /** Returns a random value for an environment variable. */
  String randomValue() {
    return pick(TEXTS);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private int randomIntBelow(int bound) {
    return random.nextInt(bound);
  }

  /** Returns a random script, with a preamble that sets up files and variables. */
  String randomScript() {
    StringBuilder script = new StringBuilder();
    script.append("set -f\n" + (usesEnvironmentInputs ? "" : "A=kafka-2; B='a b'; ")
        + "C=; D=5; N=3\nexport A B C D N\n");
    script.append(
        "printf '%s\\n' node.id=@ID@ 'k = v w' a-b-c > \"$T/one\"\n: > \"$T/two\"\n: > \"$T/out\"\n");
    // A script with "set -e" or "set -u" may exit inside a function, which exposes the function's
    // local variables. Functions in such scripts therefore use a local variable with a unique name.
    strict = randomIntBelow(4) == 0 && !usesEnvironmentInputs;
    if (strict) {
      script.append(pick(List.of("set -u\n", "set -e\n", "set -eu\n")));
    }
    for (int i = 0; i < 3 + randomIntBelow(6); i++) {
      script.append(randomStatement(3));
    }
    return script.toString();
  }

  private String randomVariableName() {
    return pick(VARIABLE_NAMES);
  }

  private String randomFilePath() {
    return "\"$T/" + pick(FILE_NAMES) + "\"";
  }

  private String randomSingleQuotedText() {
    return "'" + pick(TEXTS).replace("'", "'\\''") + "'";
  }

  private String randomBlock(int depth) {
    StringBuilder block = new StringBuilder();
    for (int i = 0; i <= randomIntBelow(2); i++) {
      block.append(randomStatement(depth));
    }
    return block.toString();
  }

  private String randomStatement(int depth) {
    int kind = randomIntBelow(depth > 0 ? 22 : 9);
    String name = randomVariableName();
    return switch (kind) {
      case 0 -> name + "=" + randomWord() + "\n";
      case 1 -> "export " + name + "=" + randomWord() + "\n";
      case 2 -> name + "=\"" + randomQuotedContent() + "\"\n";
      case 3 -> name + "=$(" + randomPipeline() + ")\n";
      case 4 -> "N=$((" + randomArithmetic(2) + "))\n";
      case 5 -> randomPrintCommand() + " >> " + randomFilePath() + "\n";
      case 6 -> randomHereDocument();
      case 7 -> "printf '%s|' " + randomWords() + " >> " + randomFilePath() + "\n";
      case 8 -> randomFileEdit();
      case 9 ->
        "if " + randomCondition(2) + "; then\n" + randomBlock(depth - 1) + "else\n"
            + randomBlock(depth - 1) + "fi\n";
      case 10 ->
        "case " + randomWord() + " in\n" + pick(PATTERNS) + "|" + randomSingleQuotedText() + ") "
            + randomBlock(depth - 1) + ";;\n*) " + randomBlock(depth - 1) + ";; esac\n";
      case 11 ->
        "for i in " + randomWords() + "; do\n" + name + "=\"$" + name + "$i\"\n"
            + randomBlock(depth - 1) + "done\n";
      case 12 -> "for i in 0 1 2; do\nN=$((N + i))\n" + randomBlock(depth - 1) + "done\n";
      case 13 -> usesEnvironmentInputs ? randomCountingLoop(depth) : randomSimpleCommand() + "\n";
      case 14 -> randomFunction(depth);
      case 15 -> "( " + randomBlock(depth - 1) + ") >> \"$T/out\"\n";
      case 16 -> "{ " + randomBlock(depth - 1) + "} >> \"$T/out\"\n";
      case 17 ->
        "set -- " + randomWords() + "\nB=$#\nC=\"$*\"\nfor i in \"$@\"; do D=\"<$i>$D\"; done\n";
      case 18 ->
        usesEnvironmentInputs
            ? randomUnsupportedStatement()
            : randomPrintCommand() + " >> " + randomFilePath() + "\n";
      case 19 ->
        randomCondition(1) + " && " + randomSimpleCommand() + " || " + randomSimpleCommand() + "\n";
      case 20 -> randomPipeline() + " | { cat; echo end; } >> \"$T/out\"\n";
      default ->
        bash
            ? randomBashStatement()
            : "! { " + randomCondition(1) + "; } || " + randomSimpleCommand() + "\n";
    };
  }

  /** Returns a statement that makes some variables or files unknown to the interpreter. */
  private String randomUnsupportedStatement() {
    String name = randomVariableName();
    return switch (randomIntBelow(bash ? 6 : 4)) {
      case 0 -> "while read -r x y; do\n" + name + "=\"$y.$x\"\ndone < " + randomFilePath() + "\n";
      case 1 ->
        randomPipeline() + " | while IFS= read -r l; do echo \"<$l>\"; done >> \"$T/out\"\n";
      case 2 ->
        "for i in $(seq 0 " + randomIntBelow(4) + "); do " + name + "=\"$" + name + "$i\"; done\n";
      case 3 -> name + "=$(printf '%03d-%s' " + randomIntBelow(50) + " " + randomWord() + ")\n";
      case 4 ->
        "for i in {0.." + randomIntBelow(4) + "} x{a,b}y; do " + name + "=\"$" + name
            + ",$i\"; done\n";
      default ->
        "printf -v " + name + " '%03d-%s' " + randomIntBelow(50) + " " + randomWord() + "\n";
    };
  }

  private String randomCountingLoop(int depth) {
    String counter = "n" + ++loops;
    return counter + "=0\nwhile [ $" + counter + " -lt " + (1 + randomIntBelow(4)) + " ]; do\n"
        + counter + "=$((" + counter + "+1))\n"
        + (randomIntBelow(3) == 0
            ? "[ $" + counter + " = 2 ] && " + pick(List.of("break", "continue")) + "\n"
            : "")
        + randomBlock(depth - 1) + "done\n";
  }

  private String randomFunction(int depth) {
    String function = "f" + ++loops;
    String own = strict ? "L" : "A";
    return function + "() {\nlocal " + own + "=\"$1\"\n" + randomBlock(depth - 1)
        + (randomIntBelow(2) == 0
            ? "[ \"$" + own + "\" = " + randomSingleQuotedText() + " ] && return 3\n"
            : "")
        + "B=\"$" + own + ":$#\"\n}\n" + function + " " + randomWords() + "\nN=$((N + $?))\n";
  }

  private String randomBashStatement() {
    String name = randomVariableName();
    return switch (randomIntBelow(usesEnvironmentInputs ? 5 : 2)) {
      case 0 -> name + "+=" + randomWord() + "\n";
      case 1 ->
        "[[ " + randomDoubleQuotedText() + " == " + pick(PATTERNS) + " ]] && "
            + randomSimpleCommand() + "\n";
      case 2 -> "[[ $A =~ -([0-9]+)$ ]] && " + name + "=${BASH_REMATCH[1]}\n";
      case 3 -> "arr=($A " + randomSingleQuotedText() + ")\n" + name + "=\"${arr[0]}:${arr[*]}\"\n";
      default ->
        "(( N += " + randomIntBelow(5) + " ))\nfor ((j = 0; j < 3; j++)); do " + name + "=$" + name
            + "$j; done\n";
    };
  }

  private String randomSimpleCommand() {
    return switch (randomIntBelow(4)) {
      case 0 -> randomVariableName() + "=" + randomWord();
      case 1 -> "export " + randomVariableName() + "=" + randomDoubleQuotedText();
      case 2 -> randomPrintCommand() + " >> " + randomFilePath();
      default -> "N=$((" + randomArithmetic(1) + "))";
    };
  }

  private String randomFileEdit() {
    String file = randomFilePath();
    return switch (randomIntBelow(6)) {
      case 0 -> "sed -i 's/@ID@/" + randomIntBelow(9) + "/g' " + file + "\n";
      case 1 -> "sed -i -e \"s|^\\([a-z]*\\)-b|\\1+$N|\" -e 's/^k//' " + file + "\n";
      case 2 ->
        "sed -E 's/([a-z])-?([a-z])/\\2\\1/' " + file + " > \"$T/new\"; cp \"$T/new\" " + file
            + "\n";
      case 3 -> "cp " + file + " \"$T/copy\"\n";
      case 4 -> "cat \"$T/one\" " + file + " > \"$T/both\"\n";
      default -> "grep -v '^#' " + file + " > \"$T/grepped\" || true\n";
    };
  }

  private String randomHereDocument() {
    boolean quoted = randomIntBelow(3) == 0;
    String end = quoted ? "'END'" : "END";
    return "cat " + (randomIntBelow(2) == 0 ? ">" : ">>") + " " + randomFilePath()
        + " <<"
        + end
        + "\n"
        + randomQuotedContent().replace(":=", ":-")
        + "\n# $A\n\\$B " + (quoted ? "$(echo" : "$(echo x)") + "\nEND\n";
  }

  private String randomPrintCommand() {
    return switch (randomIntBelow(3)) {
      case 0 -> "echo " + randomDoubleQuotedText();
      case 1 -> "echo " + randomWords();
      default -> "printf '%s=%s\\n' " + randomDoubleQuotedText() + " " + randomDoubleQuotedText();
    };
  }

  private String randomWords() {
    StringBuilder words = new StringBuilder();
    for (int i = 0; i <= randomIntBelow(3); i++) {
      words.append(i == 0 ? "" : " ").append(randomWord());
    }
    return words.toString();
  }

  private String randomWord() {
    return switch (randomIntBelow(8)) {
      case 0 -> randomSingleQuotedText();
      case 1 -> "$" + randomVariableName();
      case 2 -> randomDoubleQuotedText();
      case 3 -> "x" + randomExpansion() + "y";
      case 4 -> randomExpansion();
      case 5 -> "a\\ b\\\"c";
      case 6 -> "plain" + randomIntBelow(3);
      default -> "\"$(" + randomPipeline() + ")\"";
    };
  }

  private String randomDoubleQuotedText() {
    return "\"" + randomQuotedContent() + "\"";
  }

  private String randomQuotedContent() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i <= randomIntBelow(3); i++) {
      text.append(
          switch (randomIntBelow(6)) {
            case 0 -> "$" + randomVariableName();
            case 1, 2 -> randomExpansion();
            case 3 -> pick(List.of("lit", " ", "=", "a.b", "-", "'q'", "://"));
            case 4 -> "$((" + randomArithmetic(1) + "))";
            default -> "$(" + randomPipeline() + ")";
          });
    }
    return text.toString();
  }

  private String randomExpansion() {
    String name = randomVariableName();
    String simple = pick(List.of("def", "$B", "${C:-in}", "'q r'", "a b"));
    return switch (randomIntBelow(bash ? 11 : 9)) {
      case 0 -> "${" + name + ":-" + simple + "}";
      case 1 -> "${U-" + simple + "}";
      case 2 -> "${" + name + ":+" + simple + "}";
      case 3 -> "${" + name + "##" + pick(PATTERNS) + "}";
      case 4 -> "${" + name + "#" + pick(PATTERNS) + "}";
      case 5 -> "${" + name + "%%" + pick(PATTERNS) + "}";
      case 6 -> "${" + name + "%" + pick(PATTERNS) + "}";
      case 7 -> "${" + name + ":=fallback}";
      case 8 -> "${" + name + "}";
      case 9 -> "${" + name + ":" + randomIntBelow(4) + "}";
      default -> "${" + name + ":" + randomIntBelow(3) + ":" + randomIntBelow(4) + "}";
    };
  }

  private String randomArithmetic(int depth) {
    if (depth == 0 || randomIntBelow(3) == 0) {
      return pick(List.of(pick(NUMBERS), "N", "$N", "(N)", "-" + pick(NUMBERS)));
    }
    String operator = pick(List.of("+", "-", "*", "/", "%"));
    // Use a nonzero constant divisor.
    String right =
        "/%".contains(operator) ? pick(List.of("2", "3", "(1 + 1)")) : randomArithmetic(depth - 1);
    return randomIntBelow(4) == 0
        ? "(" + randomArithmetic(depth - 1) + " " + operator + " " + right + ")"
        : randomArithmetic(depth - 1) + " " + operator + " " + right;
  }

  private String randomCondition(int depth) {
    return switch (randomIntBelow(depth > 0 ? 10 : 7)) {
      case 0 -> "[ " + randomDoubleQuotedText() + " = " + randomDoubleQuotedText() + " ]";
      case 1 -> "[ -z " + randomDoubleQuotedText() + " ]";
      case 2 -> "[ -n \"$" + randomVariableName() + "\" ]";
      case 3 ->
        "[ $((" + randomArithmetic(1) + ")) -" + pick(List.of("eq", "ne", "lt", "le", "gt", "ge"))
            + " 3 ]";
      case 4 -> "test \"$" + randomVariableName() + "\" != " + randomSingleQuotedText();
      case 5 ->
        "grep -q " + pick(List.of("node", "'^a'", "zzz", "'b-c$'", "-x a-b-c")) + " "
            + randomFilePath();
      case 6 -> "[ -f " + randomFilePath() + " ]";
      case 7 -> "{ ! { " + randomCondition(depth - 1) + "; }; }";
      case 8 -> randomCondition(depth - 1) + " && " + randomCondition(depth - 1);
      default -> "{ " + randomCondition(depth - 1) + " || " + randomCondition(depth - 1) + "; }";
    };
  }

  private String randomPipeline() {
    // The interpreter assumes that an unknown part has no newlines, so avoid multi-line sources.
    String source = switch (randomIntBelow(usesEnvironmentInputs ? 3 : 5)) {
      case 0 -> "echo \"$" + randomVariableName() + "\"";
      case 1 -> "echo $" + randomVariableName();
      case 3 -> "printf '%s\\n' " + randomSingleQuotedText() + " " + randomSingleQuotedText();
      case 4 -> "cat " + randomFilePath();
      default -> "printf '%s ' a-b " + randomIntBelow(4);
    };
    StringBuilder pipeline = new StringBuilder(source);
    for (int i = 0; i < randomIntBelow(3); i++) {
      pipeline
          .append(" | ")
          .append(pick(List.of(
              "cut -d- -f2",
              "cut -d: -f3",
              "sed 's/-/_/g'",
              "sed -e 's/^./X/' -e 's/[0-9]*$//'",
              "sed 's/\\(.\\)\\(.\\)/\\2\\1/'",
              "awk -F- '{print $NF}'",
              "awk '{print $1}'",
              "awk -F: '{print $2}'",
              "rev",
              "grep -o '[a-z]'",
              "grep -v a",
              "grep -E 'a|k'",
              "tee \"$T/tee\"",
              "cat")));
    }
    return pipeline.toString();
  }
}
