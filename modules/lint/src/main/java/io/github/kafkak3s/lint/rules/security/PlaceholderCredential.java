package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Placeholder;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.Reporter.FindingBuilder;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Locale;

/**
 * KK8004: reports a placeholder used as a credential in a Secret. KK8016 covers other kinds of
 * object.
 */
public final class PlaceholderCredential implements LintRule {
  private static final List<String> NON_CREDENTIAL_SUFFIXES =
      List.of("user", "host", "url", "name", "realm", "type", "mechanism");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject secret : bundle.set().ofKind("Secret")) {
      for (ReadableSecretEntry entry : ReadableSecretEntry.entriesOf(secret)) {
        if (mayBeCredential(entry.key()) && holdsPlaceholder(entry, reporter)) {
          FindingBuilder report = reporter
              .at(
                  secret,
                  entry.location(),
                  "the key \"%s\" of %s holds a placeholder instead of a real credential"
                      .formatted(Texts.shortenForDisplay(entry.key()), secret.quotedName()))
              .consequence(
                  "the placeholder is deployed as the credential, and attackers try placeholder passwords first")
              .help(
                  "generate a real credential. Keep its plain text out of Git, for example with a SealedSecret, an ExternalSecret or SOPS");
          if (FileNames.isExample(secret.file())) {
            report
                .severity(Severity.INFO)
                .consequence(
                    "running kubectl apply on the whole directory also applies this example Secret");
          }
        }
      }
    }
  }

  private static boolean mayBeCredential(String key) {
    String name = key.toLowerCase(Locale.ROOT);
    return NON_CREDENTIAL_SUFFIXES.stream().noneMatch(name::endsWith);
  }

  private static boolean holdsPlaceholder(ReadableSecretEntry entry, Reporter reporter) {
    return Placeholder.isPlaceholder(entry.text())
        || Placeholder.isPlaceholder(entry.rawValue())
        || PasswordFinder.findPasswords("", entry.text(), false).stream()
            .filter(found -> !ReplacedMarkers.isReplaced(found.value(), reporter))
            .anyMatch(found -> Placeholder.isPlaceholder(found.value()));
  }
}
