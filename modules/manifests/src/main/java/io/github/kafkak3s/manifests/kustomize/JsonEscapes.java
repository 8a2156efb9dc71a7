package io.github.kafkak3s.manifests.kustomize;

import java.util.regex.Pattern;

/** Converts JSON input so that the YAML parser reads it the same way as kubectl or Kustomize. */
public final class JsonEscapes {
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:(/)|.)");

  private JsonEscapes() {}

  /**
   * Replaces each escaped slash with a plain slash if the text would be read as JSON. The escape is
   * valid in JSON but not in YAML 1.1. Kustomize reads only JSON patches (arrays) as JSON, and
   * kubectl reads only JSON objects as JSON.
   *
   * @param isForKustomize true if Kustomize reads the text, false if kubectl does
   */
  public static String unescapeSlashesIfJson(String text, boolean isForKustomize) {
    boolean isJson = isForKustomize ? text.startsWith("[") : text.stripLeading().startsWith("{");
    return isJson && text.contains("\\/")
        ? ESCAPE.matcher(text).replaceAll(escape -> escape.group(1) == null ? "$0" : "/")
        : text;
  }
}
