package io.github.kafkak3s.manifests.kustomize;

import java.util.regex.Pattern;

/** Prepares text that kubectl or Kustomize reads as JSON for the YAML parser. */
public final class JsonEscapes {
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:(/)|.)");

  private JsonEscapes() {}

  /**
   * Replaces each escaped slash, which is valid in JSON but not in YAML 1.1, if the text is read as
   * JSON. Kustomize reads only JSON patches that way, and kubectl reads only objects.
   *
   * @param isForKustomize whether Kustomize reads the text
   */
  public static String forYaml(String text, boolean isForKustomize) {
    boolean isJson = text.contains("\\/")
        && (isForKustomize ? text.startsWith("[") : text.stripLeading().startsWith("{"));
    return isJson
        ? ESCAPE.matcher(text).replaceAll(escape -> escape.group(1) == null ? "$0" : "/")
        : text;
  }
}
