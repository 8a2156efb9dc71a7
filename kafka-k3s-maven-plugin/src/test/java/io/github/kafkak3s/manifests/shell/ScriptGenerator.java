package io.github.kafkak3s.manifests.shell;

import java.util.List;
import java.util.Random;

/** Generates random shell scripts with deterministic results. */
final class ScriptGenerator {
  private static final List<String> NAMES = List.of("A", "B", "C", "D");
  private static final List<String> FILES = List.of("one", "two");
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

  private ScriptGenerator(long seed, boolean bash, boolean takesFromOutside) {
    random = new Random(seed);
    this.bash = bash;
    this.usesEnvironmentInputs = takesFromOutside;
  }

  /** Returns a generator whose scripts read the variables A and B from the environment. */
  static ScriptGenerator withEnvironmentInputs(long seed, boolean bash) {
    return new ScriptGenerator(seed, bash, true);
  }

  /** Returns a random value for an environment variable. */
  String value() {
    return pick(TEXTS);
  }

  private <T> T pick(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }

  private int upTo(int bound) {
    return random.nextInt(bound);
  }

  /** Returns a random script, with a preamble that sets up files and variables. */
  String script() {
    StringBuilder script = new StringBuilder();
    script.append("set -f\n" + (usesEnvironmentInputs ? "" : "A=kafka-2; B='a b'; ")
        + "C=; D=5; N=3\nexport A B C D N\n");
    script.append(
        "printf '%s\\n' node.id=@ID@ 'k = v w' a-b-c > \"$T/one\"\n: > \"$T/two\"\n: > \"$T/out\"\n");
    // A script with "set -e" or "set -u" may exit inside a function, which exposes the function's
    // local variables. Functions in such scripts therefore use a local variable with a unique name.
    strict = upTo(4) == 0 && !usesEnvironmentInputs;
    if (strict) {
      script.append(pick(List.of("set -u\n", "set -e\n", "set -eu\n")));
    }
    for (int i = 0; i < 3 + upTo(6); i++) {
      script.append(statement(3));
    }
    return script.toString();
  }

  private String name() {
    return pick(NAMES);
  }

  private String file() {
    return "\"$T/" + pick(FILES) + "\"";
  }

  private String single() {
    return "'" + pick(TEXTS).replace("'", "'\\''") + "'";
  }

  private String block(int depth) {
    StringBuilder block = new StringBuilder();
    for (int i = 0; i <= upTo(2); i++) {
      block.append(statement(depth));
    }
    return block.toString();
  }

  private String statement(int depth) {
    int kind = upTo(depth > 0 ? 22 : 9);
    String name = name();
    return switch (kind) {
      case 0 -> name + "=" + word() + "\n";
      case 1 -> "export " + name + "=" + word() + "\n";
      case 2 -> name + "=\"" + inQuotes() + "\"\n";
      case 3 -> name + "=$(" + pipeline() + ")\n";
      case 4 -> "N=$((" + sum(2) + "))\n";
      case 5 -> print() + " >> " + file() + "\n";
      case 6 -> here();
      case 7 -> "printf '%s|' " + words() + " >> " + file() + "\n";
      case 8 -> edit();
      case 9 ->
        "if " + condition(2) + "; then\n" + block(depth - 1) + "else\n" + block(depth - 1) + "fi\n";
      case 10 ->
        "case " + word() + " in\n" + pick(PATTERNS) + "|" + single() + ") " + block(depth - 1)
            + ";;\n*) " + block(depth - 1) + ";; esac\n";
      case 11 ->
        "for i in " + words() + "; do\n" + name + "=\"$" + name + "$i\"\n" + block(depth - 1)
            + "done\n";
      case 12 -> "for i in 0 1 2; do\nN=$((N + i))\n" + block(depth - 1) + "done\n";
      case 13 -> usesEnvironmentInputs ? counted(depth) : simple() + "\n";
      case 14 -> function(depth);
      case 15 -> "( " + block(depth - 1) + ") >> \"$T/out\"\n";
      case 16 -> "{ " + block(depth - 1) + "} >> \"$T/out\"\n";
      case 17 -> "set -- " + words() + "\nB=$#\nC=\"$*\"\nfor i in \"$@\"; do D=\"<$i>$D\"; done\n";
      case 18 -> usesEnvironmentInputs ? unresolved() : print() + " >> " + file() + "\n";
      case 19 -> condition(1) + " && " + simple() + " || " + simple() + "\n";
      case 20 -> pipeline() + " | { cat; echo end; } >> \"$T/out\"\n";
      default -> bash ? bashStatement() : "! { " + condition(1) + "; } || " + simple() + "\n";
    };
  }

  /** Returns a statement that makes some variables or files unknown to the interpreter. */
  private String unresolved() {
    String name = name();
    return switch (upTo(bash ? 6 : 4)) {
      case 0 -> "while read -r x y; do\n" + name + "=\"$y.$x\"\ndone < " + file() + "\n";
      case 1 -> pipeline() + " | while IFS= read -r l; do echo \"<$l>\"; done >> \"$T/out\"\n";
      case 2 -> "for i in $(seq 0 " + upTo(4) + "); do " + name + "=\"$" + name + "$i\"; done\n";
      case 3 -> name + "=$(printf '%03d-%s' " + upTo(50) + " " + word() + ")\n";
      case 4 ->
        "for i in {0.." + upTo(4) + "} x{a,b}y; do " + name + "=\"$" + name + ",$i\"; done\n";
      default -> "printf -v " + name + " '%03d-%s' " + upTo(50) + " " + word() + "\n";
    };
  }

  private String counted(int depth) {
    String counter = "n" + ++loops;
    return counter + "=0\nwhile [ $" + counter + " -lt " + (1 + upTo(4)) + " ]; do\n"
        + counter + "=$((" + counter + "+1))\n"
        + (upTo(3) == 0
            ? "[ $" + counter + " = 2 ] && " + pick(List.of("break", "continue")) + "\n"
            : "")
        + block(depth - 1) + "done\n";
  }

  private String function(int depth) {
    String function = "f" + ++loops;
    String own = strict ? "L" : "A";
    return function + "() {\nlocal " + own + "=\"$1\"\n" + block(depth - 1)
        + (upTo(2) == 0 ? "[ \"$" + own + "\" = " + single() + " ] && return 3\n" : "")
        + "B=\"$" + own + ":$#\"\n}\n" + function + " " + words() + "\nN=$((N + $?))\n";
  }

  private String bashStatement() {
    String name = name();
    return switch (upTo(usesEnvironmentInputs ? 5 : 2)) {
      case 0 -> name + "+=" + word() + "\n";
      case 1 -> "[[ " + quoted() + " == " + pick(PATTERNS) + " ]] && " + simple() + "\n";
      case 2 -> "[[ $A =~ -([0-9]+)$ ]] && " + name + "=${BASH_REMATCH[1]}\n";
      case 3 -> "arr=($A " + single() + ")\n" + name + "=\"${arr[0]}:${arr[*]}\"\n";
      default ->
        "(( N += " + upTo(5) + " ))\nfor ((j = 0; j < 3; j++)); do " + name + "=$" + name
            + "$j; done\n";
    };
  }

  private String simple() {
    return switch (upTo(4)) {
      case 0 -> name() + "=" + word();
      case 1 -> "export " + name() + "=" + quoted();
      case 2 -> print() + " >> " + file();
      default -> "N=$((" + sum(1) + "))";
    };
  }

  private String edit() {
    String file = file();
    return switch (upTo(6)) {
      case 0 -> "sed -i 's/@ID@/" + upTo(9) + "/g' " + file + "\n";
      case 1 -> "sed -i -e \"s|^\\([a-z]*\\)-b|\\1+$N|\" -e 's/^k//' " + file + "\n";
      case 2 ->
        "sed -E 's/([a-z])-?([a-z])/\\2\\1/' " + file + " > \"$T/new\"; cp \"$T/new\" " + file
            + "\n";
      case 3 -> "cp " + file + " \"$T/copy\"\n";
      case 4 -> "cat \"$T/one\" " + file + " > \"$T/both\"\n";
      default -> "grep -v '^#' " + file + " > \"$T/grepped\" || true\n";
    };
  }

  private String here() {
    boolean quoted = upTo(3) == 0;
    String end = quoted ? "'END'" : "END";
    return "cat " + (upTo(2) == 0 ? ">" : ">>") + " " + file()
        + " <<"
        + end
        + "\n"
        + inQuotes().replace(":=", ":-")
        + "\n# $A\n\\$B " + (quoted ? "$(echo" : "$(echo x)") + "\nEND\n";
  }

  private String print() {
    return switch (upTo(3)) {
      case 0 -> "echo " + quoted();
      case 1 -> "echo " + words();
      default -> "printf '%s=%s\\n' " + quoted() + " " + quoted();
    };
  }

  private String words() {
    StringBuilder words = new StringBuilder();
    for (int i = 0; i <= upTo(3); i++) {
      words.append(i == 0 ? "" : " ").append(word());
    }
    return words.toString();
  }

  private String word() {
    return switch (upTo(8)) {
      case 0 -> single();
      case 1 -> "$" + name();
      case 2 -> quoted();
      case 3 -> "x" + expansion() + "y";
      case 4 -> expansion();
      case 5 -> "a\\ b\\\"c";
      case 6 -> "plain" + upTo(3);
      default -> "\"$(" + pipeline() + ")\"";
    };
  }

  private String quoted() {
    return "\"" + inQuotes() + "\"";
  }

  private String inQuotes() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i <= upTo(3); i++) {
      text.append(
          switch (upTo(6)) {
            case 0 -> "$" + name();
            case 1, 2 -> expansion();
            case 3 -> pick(List.of("lit", " ", "=", "a.b", "-", "'q'", "://"));
            case 4 -> "$((" + sum(1) + "))";
            default -> "$(" + pipeline() + ")";
          });
    }
    return text.toString();
  }

  private String expansion() {
    String name = name();
    String simple = pick(List.of("def", "$B", "${C:-in}", "'q r'", "a b"));
    return switch (upTo(bash ? 11 : 9)) {
      case 0 -> "${" + name + ":-" + simple + "}";
      case 1 -> "${U-" + simple + "}";
      case 2 -> "${" + name + ":+" + simple + "}";
      case 3 -> "${" + name + "##" + pick(PATTERNS) + "}";
      case 4 -> "${" + name + "#" + pick(PATTERNS) + "}";
      case 5 -> "${" + name + "%%" + pick(PATTERNS) + "}";
      case 6 -> "${" + name + "%" + pick(PATTERNS) + "}";
      case 7 -> "${" + name + ":=fallback}";
      case 8 -> "${" + name + "}";
      case 9 -> "${" + name + ":" + upTo(4) + "}";
      default -> "${" + name + ":" + upTo(3) + ":" + upTo(4) + "}";
    };
  }

  private String sum(int depth) {
    if (depth == 0 || upTo(3) == 0) {
      return pick(List.of(pick(NUMBERS), "N", "$N", "(N)", "-" + pick(NUMBERS)));
    }
    String operator = pick(List.of("+", "-", "*", "/", "%"));
    // Use a nonzero constant divisor.
    String right = "/%".contains(operator) ? pick(List.of("2", "3", "(1 + 1)")) : sum(depth - 1);
    return upTo(4) == 0
        ? "(" + sum(depth - 1) + " " + operator + " " + right + ")"
        : sum(depth - 1) + " " + operator + " " + right;
  }

  private String condition(int depth) {
    return switch (upTo(depth > 0 ? 10 : 7)) {
      case 0 -> "[ " + quoted() + " = " + quoted() + " ]";
      case 1 -> "[ -z " + quoted() + " ]";
      case 2 -> "[ -n \"$" + name() + "\" ]";
      case 3 ->
        "[ $((" + sum(1) + ")) -" + pick(List.of("eq", "ne", "lt", "le", "gt", "ge")) + " 3 ]";
      case 4 -> "test \"$" + name() + "\" != " + single();
      case 5 ->
        "grep -q " + pick(List.of("node", "'^a'", "zzz", "'b-c$'", "-x a-b-c")) + " " + file();
      case 6 -> "[ -f " + file() + " ]";
      case 7 -> "{ ! { " + condition(depth - 1) + "; }; }";
      case 8 -> condition(depth - 1) + " && " + condition(depth - 1);
      default -> "{ " + condition(depth - 1) + " || " + condition(depth - 1) + "; }";
    };
  }

  private String pipeline() {
    // The interpreter assumes that an unknown part has no newlines, so avoid multi-line sources.
    String source = switch (upTo(usesEnvironmentInputs ? 3 : 5)) {
      case 0 -> "echo \"$" + name() + "\"";
      case 1 -> "echo $" + name();
      case 3 -> "printf '%s\\n' " + single() + " " + single();
      case 4 -> "cat " + file();
      default -> "printf '%s ' a-b " + upTo(4);
    };
    StringBuilder pipeline = new StringBuilder(source);
    for (int i = 0; i < upTo(3); i++) {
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
