package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The result of simulating a script in one pod.
 *
 * @param outcome how the script ends
 * @param mainProcesses the programs that become the main process: those started with {@code exec},
 *     and long-running servers such as Kafka's start script; more than one if an unknown condition
 *     selects between them
 * @param environment the exported variables at the end of the script; each main process has its own
 *     copy
 * @param writtenFiles the files written by the script, by path; an unknown directory is rendered by
 *     {@link ShellText#toString}
 * @param commands the programs invoked, in order
 * @param requiredFiles the files that the script reads without a fallback, and that are neither
 *     mounted nor written before
 * @param executedScripts the text of the script, and of the scripts that it runs or sources
 * @param unresolved the unsupported constructs, in order
 * @param mayHaveUnknownVariables whether unsupported code may have set variables that are not in
 *     {@code environment}
 * @param mayChangeOtherFiles whether unsupported code may have changed files that are not in
 *     {@code writtenFiles}; the effects of {@code commands} do not count
 * @param failure the location and reason of the failure, if the script fails on every known path
 */
public record ScriptRun(
    ScriptOutcome outcome,
    List<MainProcess> mainProcesses,
    SortedMap<String, ShellText> environment,
    SortedMap<String, LocatedText> writtenFiles,
    List<Command> commands,
    List<FileRead> requiredFiles,
    List<String> executedScripts,
    List<Issue> unresolved,
    boolean mayHaveUnknownVariables,
    boolean mayChangeOtherFiles,
    Optional<Issue> failure) {
  public ScriptRun {
    mainProcesses = List.copyOf(mainProcesses);
    environment = Collections.unmodifiableSortedMap(environment);
    writtenFiles = Collections.unmodifiableSortedMap(writtenFiles);
    commands = List.copyOf(commands);
    unresolved = List.copyOf(unresolved);
  }

  /** How a script ends. */
  public enum ScriptOutcome {
    /** The script finishes, exits with status 0, or starts a main process. */
    DONE,
    /** The script fails on every known path. */
    FAILS,
    /** A resource limit was exceeded, or the script could not be parsed. */
    UNKNOWN
  }

  /**
   * A program that becomes the container's main process.
   *
   * @param command the invocation
   * @param environment the program's environment variables
   * @param unsetVariables the variables that the script has definitely unset
   * @param files the files written before the program starts
   */
  public record MainProcess(
      Command command,
      SortedMap<String, ShellText> environment,
      Set<String> unsetVariables,
      SortedMap<String, LocatedText> files) {}

  /**
   * An unsupported construct or a failure in a script.
   *
   * @param description a description for messages
   */
  public record Issue(SourceLocation location, String description) {}

  /**
   * A command's access to a file.
   *
   * @param stopsScript whether the script is known to exit if the file is missing
   */
  public record FileRead(String path, SourceLocation location, boolean stopsScript) {}

  public boolean isFullyAnalyzed() {
    return unresolved.isEmpty();
  }

  /** Returns the main process, if there is exactly one candidate. */
  public Optional<MainProcess> mainProcess() {
    return mainProcesses.size() == 1 ? Optional.of(mainProcesses.get(0)) : Optional.empty();
  }
}
