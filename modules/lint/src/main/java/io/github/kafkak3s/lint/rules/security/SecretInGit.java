package io.github.kafkak3s.lint.rules.security;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Optional;

/** KK8005: reports a plain Secret manifest. A committed credential stays in the Git history. */
public final class SecretInGit implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject secret : bundle.set().ofKind("Secret")) {
      List<ReadableSecretEntry> entries = ReadableSecretEntry.entriesOf(secret);
      if (entries.isEmpty()) {
        continue;
      }
      Optional<ReadableSecretEntry> key =
          entries.stream().filter(ReadableSecretEntry::isPrivateKeyOrKeyStore).findFirst();
      Reporter.FindingBuilder report = reporter
          .at(
              secret,
              secret.location(),
              secret.quotedName()
                  + " is stored unencrypted in this manifest. Base64 is only an encoding")
          .consequence(
              "everyone with read access to the repository or its history can read the credentials")
          .help(
              "replace the Secret with a SealedSecret, an ExternalSecret or a Secret encrypted by SOPS. Alternatively, create it with kubectl and keep it out of Git");
      key.ifPresent(entry -> report
          .severity(ERROR)
          .related(
              entry.location(), Texts.shortenForDisplay(entry.key()) + " contains a private key"));
    }
  }
}
