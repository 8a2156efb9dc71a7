package io.github.kafkak3s.manifests.shell;

import java.util.Map;
import java.util.function.Predicate;

/**
 * The environment in which a script runs in one pod.
 *
 * @param podName the pod name, which is also the host name and {@code HOSTNAME}; partly unknown for
 *     a Deployment
 * @param fullHostName the output of {@code hostname -f}: {@code <pod>.<service>.<namespace>.svc.…};
 *     unknown without a headless Service
 * @param environment the container's environment variables
 * @param mayBeSet tests whether the image or {@code envFrom} may set a variable that is not in
 *     {@code environment}; if false, the variable is unset
 * @param files the readable files by absolute path: mounted files and known files of the image
 * @param isAbsent tests whether a file that is not in {@code files} definitely does not exist when
 *     the script starts
 */
public record ScriptInput(
    ShellText podName,
    ShellText fullHostName,
    Map<String, ShellText> environment,
    Predicate<String> mayBeSet,
    Map<String, LocatedText> files,
    Predicate<String> isAbsent) {
  public ScriptInput {
    environment = Map.copyOf(environment);
    files = Map.copyOf(files);
  }
}
