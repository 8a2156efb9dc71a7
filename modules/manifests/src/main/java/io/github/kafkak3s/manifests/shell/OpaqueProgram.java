package io.github.kafkak3s.manifests.shell;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A call of a program that the simulator cannot interpret, such as a Python script. The program can
 * change a properties file that is not among its arguments.
 *
 * @param words the command line, in the form of {@link ShellText#raw}
 * @param files returns the content of the file that a word names, if it is known
 */
public record OpaqueProgram(List<String> words, Function<String, Optional<String>> files) {
  private static final String INTERPRETERS = "(?:python|perl|ruby|node|php|lua|groovy)[0-9.]*";
  private static final Pattern INTERPRETER = Pattern.compile(INTERPRETERS);
  private static final Pattern SHEBANG = Pattern.compile("#!.{0,80}\\b" + INTERPRETERS + "\\b");
  private static final Pattern SHELL = Pattern.compile("(?:ba|da|a)?sh");
  private static final Pattern INLINE_CODE_FLAG = Pattern.compile("-[a-z]{0,3}[cer]");
  private static final Pattern FILE_ACCESS =
      Pattern.compile("(?i)\\bopen|write|append|\\.properties");

  /** Programs that only read the files among their arguments. */
  private static final Set<String> READERS =
      Set.of("cat", "echo", "grep", "head", "ls", "stat", "tail", "wc");

  /** The directories in which the operating system and the known Kafka images have programs. */
  private static final Pattern STANDARD_DIRECTORY = Pattern.compile(
      "/(?:(?:usr/)?s?bin|opt/bitnami|opt/kafka/bin|etc/(?:confluent|kafka)/docker)/");

  /** Returns whether a script's first line names an interpreter that is not a shell. */
  public static boolean isInAnotherLanguage(String script) {
    return SHEBANG.matcher(script).lookingAt();
  }

  /** Returns whether a program is the interpreter of a language other than the shell's. */
  public static boolean isInterpreter(String program) {
    return INTERPRETER.matcher(ProgramClassifier.baseName(program)).matches();
  }

  /** Returns whether an interpreter runs the argument after a flag as code, like Python's -c. */
  public static boolean isInlineCodeCall(String program, String flag) {
    return isInterpreter(program) && INLINE_CODE_FLAG.matcher(flag).matches();
  }

  /** Returns whether the program may change a file, provided that the file is writable. */
  public boolean mayChange(String path) {
    return (path.endsWith(".properties") || path.endsWith(".env"))
        && (mayWriteFiles() || mayWriteThroughArgument(path));
  }

  /** Returns whether an argument names the file, as in {@code dd of=file}, or is hidden code. */
  private boolean mayWriteThroughArgument(String path) {
    String name = ProgramClassifier.baseName(words.get(0));
    if (READERS.contains(name)
        || ProgramClassifier.neverModifiesFiles(name)
        || ProgramClassifier.isRunForSideEffect(name) && !name.equals("sed")
        || ProgramClassifier.isStartScript(words.get(0))) {
      return false;
    }
    return words.stream()
        .skip(1)
        .anyMatch(word -> word.contains(path) || name.equals("xargs") && runsCode(word));
  }

  private static boolean runsCode(String program) {
    String name = ProgramClassifier.baseName(program);
    return SHELL.matcher(name).matches() || INTERPRETER.matcher(name).matches();
  }

  private boolean mayWriteFiles() {
    String program = words.get(0);
    String name = ProgramClassifier.baseName(program);
    if (INTERPRETER.matcher(name).matches()) {
      return findCode().map(FILE_ACCESS.asPredicate()::test).orElse(true);
    }
    if (SHELL.matcher(name).matches()) {
      boolean readsScriptFromInput = words.stream().skip(1).allMatch(word -> word.startsWith("-"))
          || words.get(1).equals("-s")
          || words.get(1).equals("/dev/stdin");
      return readsScriptFromInput
          || words.stream().skip(1).limit(2).anyMatch(this::isUnknownCustomProgram);
    }
    return isUnknownCustomProgram(program)
        || files
            .apply(program)
            .filter(OpaqueProgram::isInAnotherLanguage)
            .filter(FILE_ACCESS.asPredicate())
            .isPresent();
  }

  private boolean isUnknownCustomProgram(String path) {
    String name = ProgramClassifier.baseName(path);
    return path.contains("/")
        && !path.contains(" ")
        && !STANDARD_DIRECTORY.matcher(path).lookingAt()
        && !ProgramClassifier.neverModifiesFiles(name)
        && !ProgramClassifier.isStartScript(path)
        && !name.startsWith("wait")
        && files.apply(path).isEmpty();
  }

  /** Returns the code that an interpreter runs, if the manifests contain it. */
  private Optional<String> findCode() {
    for (int i = 1; i < words.size(); i++) {
      String word = words.get(i);
      if (!word.startsWith("-")) {
        return INLINE_CODE_FLAG.matcher(words.get(i - 1)).matches()
            ? Optional.of(word)
            : files.apply(word);
      }
    }
    return Optional.empty();
  }
}
