package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import java.util.List;

/**
 * The scripts and commands that one container of a Kafka pod runs.
 *
 * @param runs the result of each script, in the order of {@code scripts}
 * @param commands the programs invoked, either by the scripts or directly
 */
public record ContainerRun(
    Container container,
    boolean isInit,
    List<LocatedText> scripts,
    List<ScriptRun> runs,
    List<Command> commands) {}
