package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.core.kubernetes.Base64Text;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.CertificateSecrets;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.SecretSource;
import io.github.kafkak3s.operations.status.advice.BackupAdvice;
import io.github.kafkak3s.operations.status.diagnosis.certificates.IssuanceProblems;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports objects that a pod references but that do not exist. */
public record MissingObjectProblems(StatusContext context) {
  private static final String KINDS =
      "Secret|ConfigMap|ServiceAccount|PersistentVolumeClaim|PriorityClass|RuntimeClass";
  private static final Pattern OBJECT_NOT_FOUND_MESSAGE = Pattern.compile(
      "(?i)\\b(" + KINDS + ")"
          + "(?:e?s)?(?:\\.[a-z0-9.]+)? \"([^\"]+)\" not found|no PriorityClass with name (\\S+) was found");
  private static final Pattern KEY_NOT_FOUND_MESSAGE =
      Pattern.compile("couldn't find key (\\S+) in (Secret|ConfigMap) [^/ ]*/?(\\S+)");
  private static final Pattern VOLUME_KEY_NOT_FOUND_MESSAGE = Pattern.compile(
      "volume \"([^\"]+)\" : (?:configmap )?references non-existent (?:secret|config) key: (\\S+)");

  /** Returns the problem for the missing object or key that an error message names. */
  Optional<Problem> diagnoseErrorMessage(String message, PodState pod) {
    Matcher object = OBJECT_NOT_FOUND_MESSAGE.matcher(message);
    if (object.find()) {
      return Optional.of(
          object.group(3) == null
              ? diagnoseMissingObject(canonicalKind(object.group(1)), object.group(2))
              : diagnoseMissingObject("PriorityClass", object.group(3)));
    }
    Matcher key = KEY_NOT_FOUND_MESSAGE.matcher(message);
    if (key.find()) {
      return Optional.of(
          MissingObjectMessages.missingKey(key.group(1), key.group(2), key.group(3)));
    }
    Matcher mounted = VOLUME_KEY_NOT_FOUND_MESSAGE.matcher(message);
    if (mounted.find() && pod != null) {
      return Optional.of(diagnoseMissingVolumeKey(mounted.group(2), mounted.group(1), pod));
    }
    return Optional.empty();
  }

  private static String canonicalKind(String kindName) {
    return Stream.of(KINDS.split("\\|"))
        .filter(kindName::equalsIgnoreCase)
        .findFirst()
        .orElse(kindName);
  }

  public Problem diagnoseMissingObject(String kind, String name) {
    return findCause(kind, name).withExplainedDifference(kind, name, "");
  }

  private Problem findCause(String kind, String name) {
    if (exists(kind, name)) {
      return MissingObjectMessages.existsByNow(kind, name);
    }
    Optional<K8sObject> written = context.committed().findObject(kind, name);
    if (written.isPresent()) {

      return isSecretWithInvalidBase64(written.get())
          ? MissingObjectMessages.notBase64(kind, name, written.get().file())
          : MissingObjectMessages.notApplied(context, kind, name, written.get().file());
    }
    for (SecretSource maker :
        SecretSource.findAllIn(context.committed().bundle().set().objects())) {
      if (kind.equals("Secret") && maker.name().equals(name)) {
        K8sObject object = maker.object();
        return Optional.of(object)
            .filter(each -> each.hasKind("Certificate"))
            .flatMap(each -> new IssuanceProblems(context)
                .diagnoseMissingSecret(
                    each,
                    MissingObjectMessages.notApplied(
                        context, each.kind(), each.name(), each.file())))
            .orElseGet(() -> MissingObjectMessages.notCreated(
                context, kind, name, object.kind(), object.name()));
      }
    }
    if (kind.equals("PersistentVolumeClaim")) {
      return MissingObjectMessages.missingPvc(kind, name);
    }
    if (!kind.equals("Secret") || !context.committed().isGenerated()) {
      return MissingObjectMessages.missingObject(kind, name);
    }
    boolean isOfListener = CertificateSecrets.listenerSecretNames(
            context.committed().bundle().kafkaWorkloads())
        .contains(name);
    Problem problem = isOfListener
        ? MissingObjectMessages.missingCertificate(context, kind, name)
        : MissingObjectMessages.missingSecret(context, kind, name);
    return new BackupAdvice(context).forSecret(name).map(problem::withHelp).orElse(problem);
  }

  /** Returns whether an object that was reported missing exists now. */
  private boolean exists(String kind, String name) {
    return kind.equals("Secret")
        ? context.details().hasSecret(name)
        : context.live().find(kind, name).isPresent();
  }

  private static boolean isSecretWithInvalidBase64(K8sObject object) {
    return object.hasKind("Secret")
        && object.node().scalarsAt("data").stream()
            .anyMatch(value -> Base64Text.validationError(value.text()).isPresent());
  }

  private Problem diagnoseMissingVolumeKey(String key, String volume, PodState pod) {
    List<YamlNode> volumes = pod.object().node().itemsAt("spec", "volumes").stream()
        .filter(each -> each.textAt("name").equals(volume))
        .toList();
    return ObjectReference.findInVolumes(volumes).stream()
        .filter(each -> each.key().orElse(key).equals(key))
        .findFirst()
        .map(source -> MissingObjectMessages.missingKey(key, source.kind(), source.name()))
        .orElseGet(
            () -> MissingObjectMessages.missingKey(key, "The source", "of volume " + volume));
  }
}
