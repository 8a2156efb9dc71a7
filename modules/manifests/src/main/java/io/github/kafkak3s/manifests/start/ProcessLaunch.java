package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of tracing a container's command in one pod.
 *
 * @param kind the type of the main process
 * @param program the main program, or the program that could not be analyzed
 * @param environment the environment of the main process
 * @param files the mounted and written files that exist when the process starts, by path
 * @param configs the files mounted from ConfigMaps and Secrets
 * @param writtenFiles the files written by the scripts, by path
 * @param formatCalls the {@code kafka-storage format} commands that run before the process
 * @param generatesRandomId whether a script generates a random ID, for example with
 *     {@code kafka-storage random-uuid}
 * @param scripts the scripts that were analyzed
 * @param runs the result of each script, in the order of {@code scripts}
 * @param unresolved the constructs that could not be analyzed
 */
public record ProcessLaunch(
    Kind kind,
    LocatedWord program,
    List<LocatedWord> arguments,
    Environment environment,
    Map<String, LocatedText> files,
    List<ConfigFile> configs,
    Map<String, LocatedText> writtenFiles,
    List<FormatCall> formatCalls,
    boolean generatesRandomId,
    List<LocatedText> scripts,
    List<ScriptRun> runs,
    List<UnresolvedConstruct> unresolved) {
  /** The type of a container's main process. */
  public enum Kind {
    /** The image's own entrypoint. */
    ENTRYPOINT,
    /** The Kafka server, started directly with {@code kafka-server-start}. */
    SERVER,
    /** A program other than the Kafka server. */
    OTHER,
    /** The command could not be analyzed. */
    UNKNOWN
  }

  /**
   * An invocation of {@code kafka-storage format}.
   *
   * @param program the tool, with the location of the invocation
   * @param arguments the arguments after {@code format}
   * @param filesWrittenLater the files that are passed as arguments but do not exist yet, because
   *     the script writes them only later
   * @param container the container that runs the command
   * @param missingConfigFile the path of the properties file passed to the command, if that file
   *     definitely does not exist
   */
  public record FormatCall(
      LocatedWord program,
      List<LocatedWord> arguments,
      List<String> filesWrittenLater,
      Container container,
      Optional<String> missingConfigFile) {
    /** Returns the path given with {@code --config}, if known. */
    public Optional<String> configPath() {
      return optionValue("--config", "-c").flatMap(LocatedWord::valueIfKnown);
    }

    /** Returns the value of a command-line option, by its long or short name. */
    public Optional<LocatedWord> optionValue(String longName, String shortName) {
      for (int i = 0; i < arguments.size(); i++) {
        String word = arguments.get(i).displayName();
        if ((word.equals(longName) || word.equals(shortName)) && i + 1 < arguments.size()) {
          return Optional.of(arguments.get(i + 1));
        }
        for (String name : List.of(longName, shortName)) {
          if (word.startsWith(name + "=")) {
            return Optional.of(arguments.get(i).substringFrom(name.length() + 1));
          }
        }
      }
      return Optional.empty();
    }
  }

  /**
   * Returns the mounted ConfigMap or Secret file that the given text was copied from unchanged, if
   * any.
   */
  Optional<ConfigFile> findOriginalFile(LocatedText text) {
    for (ConfigFile file : configs) {
      if (file.text().text().equals(text.text())
          && file.text().location().equals(text.location())) {
        return Optional.of(file);
      }
    }
    return Optional.empty();
  }

  /** Returns the known text of the {@link #scripts}, and of the scripts that they run in turn. */
  public List<String> scriptTexts() {
    return Stream.concat(
            scripts.stream().map(script -> script.text().renderWithPlaceholder("")),
            runs.stream().flatMap(run -> run.executedScripts().stream()))
        .distinct()
        .toList();
  }

  public boolean isFullyAnalyzed() {
    return kind != Kind.UNKNOWN && unresolved.isEmpty();
  }

  /** Returns whether code that could not be analyzed may have changed any file. */
  public boolean mayChangeUnknownFiles() {
    long gapsInScripts = runs.stream().mapToLong(run -> run.unresolved().size()).sum();
    return kind == Kind.UNKNOWN
        || unresolved.size() > gapsInScripts
        || runs.stream().anyMatch(ScriptRun::mayChangeOtherFiles);
  }
}
