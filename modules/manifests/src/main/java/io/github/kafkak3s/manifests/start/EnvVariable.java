package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.Optional;

/**
 * An environment variable of a container.
 *
 * @param text the value in this pod with references expanded, as far as it is known
 * @param writtenText the value as written, without expansion; an empty string if it comes from an
 *     unknown source
 * @param location the location of the definition: the {@code env} entry, ConfigMap key or script
 *     line
 * @param source the origin of the variable
 */
public record EnvVariable(
    String name,
    ShellText text,
    ShellText writtenText,
    SourceLocation location,
    SourceLocation valueLocation,
    Source source) {
  /** The origin of an environment variable. */
  public enum Source {
    /** A literal {@code value} in the manifest. */
    LITERAL,
    /** A downward API field ({@code fieldRef} or {@code resourceFieldRef}). */
    FIELD,
    /** A key of a ConfigMap. */
    CONFIG_MAP,
    /** A key of a Secret; its value is never shown. */
    SECRET,
    /** A variable set by Kubernetes or the image, such as {@code HOSTNAME}. */
    POD,
    /** A variable set by the command line or a start script. */
    SCRIPT
  }

  /** Returns the value in this pod, or empty if part of it is only known at run time. */
  public Optional<String> value() {
    return text.valueIfKnown();
  }

  /** Returns the value as written, with {@code <unknown>} for each unknown part. */
  public String rawValue() {
    return writtenText.toString();
  }

  /** Returns whether the value comes from a Secret and so must not appear in messages. */
  public boolean isSecret() {
    return source == Source.SECRET;
  }
}
