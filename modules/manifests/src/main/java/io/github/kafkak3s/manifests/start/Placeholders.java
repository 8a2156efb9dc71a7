package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.manifests.shell.ShellSimulator;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds and expands variable references in text: {@code ${NAME}}, {@code $(NAME)} and <code>
 * {{NAME}}</code>. The name may have a config provider prefix.
 */
public final class Placeholders {
  private static final Pattern UNBRACED_REFERENCE = Pattern.compile("[$]([A-Za-z_]\\w*+)");

  private Placeholders() {}

  /**
   * A single variable reference.
   *
   * @param text the reference as written, such as <code>${env:KAFKA_ID}</code>
   * @param provider the config provider before the colon, or an empty string
   * @param name the rest of the reference, such as <code>KAFKA_ID</code>, including any shell
   *     operator
   * @param start the index of the reference's first character
   */
  public record Reference(String text, String provider, String name, int start) {
    /** Returns whether the name is a plain variable name without operators. */
    public boolean isPlainVariableName() {
      return ShellSimulator.isVariableName(name);
    }
  }

  public static List<Reference> findReferences(String text) {
    int from = text.indexOf('$');
    if (from < 0 && !text.contains("{{")) {
      return List.of();
    }
    List<Reference> found = new ArrayList<>();
    for (int i = 0; i + 2 < text.length(); i++) {
      String closing = closingDelimiterAt(text, i);
      int end = closing.isEmpty() ? -1 : text.indexOf(closing, i + 2);
      if (end >= 0) {
        String inner = text.substring(i + 2, end).strip();
        int colon = text.charAt(i + 1) == '{' && text.charAt(i) == '$' ? inner.indexOf(':') : -1;
        boolean hasProvider = colon > 0 && isProviderName(inner, colon);
        found.add(new Reference(
            text.substring(i, end + closing.length()),
            hasProvider ? inner.substring(0, colon) : "",
            hasProvider ? inner.substring(colon + 1) : inner,
            i));
        i = end + closing.length() - 1;
      }
    }
    return List.copyOf(found);
  }

  /**
   * Returns the first {@code $NAME} reference in a listener or quorum property. Other properties
   * are not searched, because a dollar sign may be literal in values such as passwords and class
   * names.
   */
  public static Optional<Reference> findUnbracedReferenceInAddress(String option, String text) {
    Matcher name = UNBRACED_REFERENCE.matcher(text);
    return name.find() && option.matches("(advertised[.])?listeners|controller[.]quorum[.].*")
        ? Optional.of(new Reference(name.group(), "", name.group(1), name.start()))
        : Optional.empty();
  }

  /** Adds braces around the name of each {@code $NAME}. */
  public static ShellText addBraces(ShellText text) {
    return ShellText.ofRaw(UNBRACED_REFERENCE.matcher(text.raw()).replaceAll("\\${$1}"));
  }

  private static String closingDelimiterAt(String text, int at) {
    char c = text.charAt(at);
    char next = text.charAt(at + 1);
    if (c == '$' && next == '{') {
      return "}";
    }
    if (c == '$' && next == '(') {
      return ")";
    }
    return c == '{' && next == '{' ? "}}" : "";
  }

  /** Distinguishes a config provider reference from a shell expansion such as {@code ${VAR:-x}}. */
  private static boolean isProviderName(String inner, int colon) {
    return ShellSimulator.isVariableName(inner.substring(0, colon).replace('-', '_'))
        && colon + 1 < inner.length()
        && "-=?+".indexOf(inner.charAt(colon + 1)) < 0;
  }

  /**
   * Resolves variable references as the author of the manifest intended. References to the pod's
   * variables are replaced by their values, and any other reference is marked as unknown text.
   */
  public static ShellText resolveAsIntended(ShellText text, Environment environment) {
    String raw = text.raw();
    List<Reference> references = findReferences(raw);
    if (references.isEmpty()) {
      return text;
    }
    StringBuilder meant = new StringBuilder();
    int at = 0;
    for (Reference reference : references) {
      boolean isVariables =
          reference.provider().isEmpty() || reference.provider().equals("env");
      Optional<EnvVariable> variable = environment.get(reference.name());
      meant
          .append(raw, at, reference.start())
          .append(
              isVariables && variable.isPresent()
                  ? variable.get().text().raw()
                  : ShellText.unknown().raw());
      at = reference.start() + reference.text().length();
    }
    return ShellText.ofRaw(meant.append(raw, at, raw.length()).toString());
  }

  /** Returns the referenced variable if the text consists of exactly one reference. */
  public static Optional<EnvVariable> findReferencedVariable(String text, Environment environment) {
    List<Reference> references = findReferences(text);
    return references.size() == 1 && references.get(0).text().equals(text.strip())
        ? environment.get(references.get(0).name())
        : Optional.empty();
  }

  /**
   * Expands {@code $(NAME)} in env, command and args as the kubelet does: {@code $$} becomes
   * {@code $}, and undefined names are left unchanged. Unknown values become unknown parts. See
   * "Define Dependent Environment Variables" in the Kubernetes documentation.
   */
  static ShellText expandLikeKubelet(
      String written, Function<String, Optional<EnvVariable>> variables) {
    String text = SecretPlaceholders.markAsUnknown(written).raw();
    if (text.indexOf('$') < 0) {
      return ShellText.ofRaw(text);
    }
    StringBuilder out = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      char next = i + 1 < text.length() ? text.charAt(i + 1) : '\0';
      if (c != '$' || next != '$' && next != '(') {
        out.append(c);
      } else if (next == '$') {
        out.append('$');
        i++;
      } else {
        int end = text.indexOf(')', i + 2);
        Optional<EnvVariable> variable =
            end < 0 ? Optional.empty() : variables.apply(text.substring(i + 2, end));
        if (variable.isEmpty()) {
          out.append(c);
        } else {
          out.append(variable.get().text().raw());
          i = end;
        }
      }
    }
    return ShellText.ofRaw(out.toString());
  }
}
