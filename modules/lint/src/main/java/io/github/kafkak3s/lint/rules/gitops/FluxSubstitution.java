package io.github.kafkak3s.lint.rules.gitops;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.INFO;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * KK9009: reports text that Flux's post-build substitution ({@code spec.postBuild}) would rewrite.
 * For generated bundles the severity is info, because it is unknown whether Flux applies them.
 */
public final class FluxSubstitution implements LintRule {
  private static final String SUBSTITUTE_ANNOTATION = "kustomize.toolkit.fluxcd.io/substitute";
  private static final String FLUX_API_GROUP = "kustomize.toolkit.fluxcd.io";
  private static final Pattern VARIABLE = Pattern.compile("(?s)\\$\\{(\\w++)(?::-.*)?}");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<K8sObject> builds = new ArrayList<>();
    for (K8sObject object : bundle.set().ofKind("Kustomization")) {
      if (object.group().equals(FLUX_API_GROUP) && object.node().at("spec", "postBuild") != null) {
        builds.add(object);
      }
    }
    if (builds.isEmpty() && !bundle.context().isGenerated()) {
      return;
    }
    for (K8sObject object : bundle.set().objects()) {
      boolean isOff = "disabled".equals(object.annotations().get(SUBSTITUTE_ANNOTATION))
          || "disabled".equals(object.labels().get(SUBSTITUTE_ANNOTATION));
      if (!isOff && !object.group().endsWith(".toolkit.fluxcd.io")) {
        for (YamlScalar scalar : object.node().scalarsAt()) {
          if (scalar.text().indexOf('$') >= 0) {
            checkScalar(scalar, object, builds, reporter);
          }
        }
      }
    }
  }

  private static void checkScalar(
      YamlScalar scalar, K8sObject object, List<K8sObject> fluxKustomizations, Reporter reporter) {
    String text = scalar.text();
    int line = 1;
    for (int i = 0; i + 1 < text.length(); i++) {
      char next = text.charAt(i + 1);
      if (text.charAt(i) == '\n') {
        line++;
      } else if (text.charAt(i) == '$' && (next == '$' || next == '{')) {
        int end = next == '$' ? i + 1 : text.indexOf('}', i);
        String found = text.substring(i, end < 0 ? text.length() : end + 1);
        if (!isFluxVariable(found, fluxKustomizations)) {
          report(
              scalar.locationOfLine(line), found, object, !fluxKustomizations.isEmpty(), reporter);
          return;
        }
        i++;
      }
    }
  }

  /**
   * Returns whether a Flux Kustomization defines the variable, or may define it through
   * {@code substituteFrom}.
   */
  private static boolean isFluxVariable(String text, List<K8sObject> fluxKustomizations) {
    Matcher variable = VARIABLE.matcher(text);
    return variable.matches()
        && fluxKustomizations.stream()
            .map(build -> build.node().at("spec", "postBuild"))
            .anyMatch(build -> build.at("substituteFrom") != null
                || build.at("substitute", variable.group(1)) != null);
  }

  private static void report(
      SourceLocation location,
      String expression,
      K8sObject object,
      boolean isSubstitutionEnabled,
      Reporter reporter) {
    reporter
        .at(
            object,
            location,
            (isSubstitutionEnabled
                    ? "Flux's post-build substitution rewrites %s in %s"
                    : "if Flux's post-build substitution is enabled, it rewrites %s in %s")
                .formatted(Texts.shortenForDisplay(expression), object.quotedName()))
        .severity(isSubstitutionEnabled ? ERROR : INFO)
        .consequence(
            "Flux replaces an unknown variable with an empty string, or fails the Kustomization. It also replaces $$ with $")
        .help("turn off substitution for this object with the annotation " + SUBSTITUTE_ANNOTATION
            + ": disabled");
  }
}
