package io.github.kafkak3s.manifests.shell;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Simulates text filters such as {@code cat}, {@code sed} and {@code grep}. */
record Filters(RunState run) {
  /** Programs that have no side effects and whose output is unknown. */
  private static final Set<String> OUTPUT_ONLY_PROGRAMS = Set.of("""
      basename dirname date uuidgen nproc id whoami uname arch pwd stat ls find pgrep ps env printenv which realpath readlink getent nslookup host dig od xxd \
      sha256sum md5sum base64 jq yq df du \
      """.split(" "));

  /** Matches an awk program that writes to a file or runs a command, and so is not a filter. */
  private static final Pattern AWK_SIDE_EFFECT =
      Pattern.compile("print[^;}]{0,500}[>|]|\\bsystem *\\(|^inplace$");

  /** The output and exit status of a filter. */
  record Result(StreamContent output, int status) {
    static Result of(StreamContent out) {
      return new Result(out, 0);
    }
  }

  /** Runs a filter. Returns false if the program is not a filter. */
  boolean runIfFilter(String name, List<String> arguments) {
    Result result = switch (name) {
      case "cat" -> simulateCat(arguments);
      case "cut" -> CutAndAwkSimulator.simulateCut(arguments, this);
      case "sed" -> new Sed(run, this).run(arguments);
      case "awk", "gawk", "mawk" ->
        arguments.stream().anyMatch(AWK_SIDE_EFFECT.asPredicate())
            ? null
            : CutAndAwkSimulator.simulateAwk(arguments, this);
      case "grep", "egrep" -> new Grep(run, this).run(name, arguments);
      case "rev" -> simulateRev(arguments);
      case "hostname" -> simulateHostname(arguments);
      case "envsubst", "expr", "fgrep", "head", "paste", "seq", "tr", "uniq", "wc" ->
        unsupportedResult(name);
      case "sort" -> arguments.contains("-o") ? null : unsupportedResult(name);
      case "tail" ->
        arguments.contains("-f") || arguments.contains("-F") ? null : unsupportedResult(name);
      case "tee" -> simulateTee(arguments);
      case "mktemp" -> simulateMktemp(arguments);
      default -> OUTPUT_ONLY_PROGRAMS.contains(name) ? unknownOutput(name, arguments) : null;
    };
    if (result == null) {
      return false;
    }
    run.writeToStdout(result.output());
    run.state.status = result.status();
    return true;
  }

  /** Records an unsupported invocation and returns unknown output. */
  Result unsupportedResult(String description) {
    run.recordUnknownValue("the output of " + description);
    return new Result(StreamContent.unknown(run.currentScriptLine()), ShellState.UNKNOWN_STATUS);
  }

  private Result unknownOutput(String name, List<String> arguments) {
    boolean writes = name.equals("env") && !arguments.isEmpty()
        || name.equals("find") && (arguments.contains("-delete") || arguments.contains("-exec"))
        || name.equals("yq") && arguments.contains("-i");
    return writes
        ? null
        : new Result(StreamContent.unknown(run.currentScriptLine()), ShellState.UNKNOWN_STATUS);
  }

  private Result simulateMktemp(List<String> arguments) {
    if (!arguments.isEmpty()) {
      return unsupportedResult("mktemp " + String.join(" ", arguments));
    }
    String path = "/tmp/tmp." + run.state.files.size();
    run.state.files.put(path, StreamContent.EMPTY);
    return singleLineResult(path);
  }

  private Result singleLineResult(String raw) {
    return Result.of(
        StreamContent.of(run.budget.chargeForText(raw) + "\n", run.currentScriptLine()));
  }

  /** Consumes the rest of standard input. */
  private StreamContent consumeStandardInput() {
    StreamContent input = run.state.in;
    run.state.in = StreamContent.EMPTY;
    run.budget.chargeForCharacters(input.length());
    return input;
  }

  /** Returns the concatenated content of the files, or standard input if no file is given. */
  StreamContent readFilesOrStdin(List<String> files) {
    if (files.isEmpty()) {
      return consumeStandardInput();
    }
    StreamContent all = StreamContent.EMPTY;
    for (String file : files) {
      StreamContent next = file.equals("-") || file.equals("/dev/stdin")
          ? consumeStandardInput()
          : run.fileOrUnknown(run.resolvePath(file));
      run.budget.chargeForCharacters(all.length() + next.length());
      all = all.plus(next);
    }
    return all;
  }

  private Result simulateRev(List<String> files) {
    StreamContent input = readFilesOrStdin(files);
    return Result.of(input
        .mapLines(line -> new StringBuilder(line).reverse().toString())
        .withSameFinalNewlineAs(input));
  }

  private Result simulateCat(List<String> arguments) {
    for (String argument : arguments) {
      if (argument.startsWith("-") && argument.length() > 1 && !argument.equals("-u")) {
        return unsupportedResult("cat " + argument);
      }
    }
    boolean known = true;
    for (String file : arguments) {
      known &= file.equals("-") || run.fileContent(run.resolvePath(file)) != null;
    }
    return new Result(readFilesOrStdin(arguments), known ? 0 : ShellState.UNKNOWN_STATUS);
  }

  private Result simulateHostname(List<String> arguments) {
    return switch (arguments.isEmpty() ? "" : arguments.get(0)) {
      case "", "-s", "--short" -> singleLineResult(run.input.podName().raw());
      case "-f", "--fqdn" -> singleLineResult(run.input.fullHostName().raw());
      default -> singleLineResult(ShellText.RAW_UNKNOWN);
    };
  }

  private Result simulateTee(List<String> arguments) {
    boolean appends = false;
    StreamContent input = consumeStandardInput();
    for (String argument : arguments) {
      if (argument.equals("-a")) {
        appends = true;
        continue;
      }
      String path = run.resolvePath(argument);
      if (argument.startsWith("/dev/") || argument.startsWith("/proc/")) {
        continue;
      }
      if (!RunState.hasKnownFileName(path)) {
        run.recordUnresolved("the name of the file that this command writes");
        continue;
      }
      StreamContent before = appends ? run.fileOrUnknown(path) : StreamContent.EMPTY;
      run.budget.chargeForCharacters(before.length() + input.length());
      run.state.files.put(path, before.plus(input));
    }
    return Result.of(input);
  }
}
