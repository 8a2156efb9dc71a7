package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.spec.ImageSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kubernetes.ImageRegistries;
import java.util.Optional;

/** Resolves {@code spec.image} to a full image reference and a known image family. */
final class ImageResolver {
  private ImageResolver() {}

  /**
   * Returns the Kafka release in the image. The tag may select a different patch release than
   * {@code spec.version}.
   */
  static KafkaRelease releaseInImage(ImageSpec spec, KafkaRelease release) {
    if (spec.find(ImageSpec.TAG).isEmpty()) {
      return release;
    }
    return KafkaImage.findIfSupported(spec.value(ImageSpec.REPOSITORY))
        .flatMap(contract -> contract.release(spec.value(ImageSpec.TAG)))
        .filter(tagged ->
            tagged.minorVersion().equals(release.minorVersion()) && !tagged.equals(release))
        .orElse(release);
  }

  static Optional<Image> resolve(ImageSpec spec, KafkaRelease release, Findings findings) {
    Optional<KafkaImage> contract = KafkaImage.findIfSupported(spec.value(ImageSpec.REPOSITORY));
    if (contract.isEmpty()) {
      findings.add(
          WRONG_TYPE,
          spec.get(ImageSpec.REPOSITORY).location(),
          "the image \"%s\" is not supported".formatted(spec.value(ImageSpec.REPOSITORY)),
          "use apache/kafka or confluentinc/cp-kafka, from any registry");
      return Optional.empty();
    }
    if (spec.find(ImageSpec.TAG).isEmpty() && contract.get() != KafkaImage.APACHE) {
      findings.add(
          MISSING_FIELD,
          spec.location(),
          "spec.image needs a tag, because Confluent's version numbers differ from Kafka's",
          "set spec.image.tag to the Confluent Platform version that contains your Kafka version");
      return Optional.empty();
    }
    String tag = spec.optionalValue(ImageSpec.TAG).orElse(release.version());
    if (spec.find(ImageSpec.TAG).isPresent()) {
      Optional<String> misfit = contract.get().describeVersionMismatch(tag, release);
      if (misfit.isPresent()) {
        findings.add(
            CompilerRules.VERSION_MISMATCH,
            spec.find(ImageSpec.TAG).get().location(),
            misfit.get() + ", so its config properties and disk format may differ",
            "change spec.image.tag or spec.version so that both refer to the same Kafka version");
      }
      KafkaRelease runs = releaseInImage(spec, release);
      if (runs != release) {
        findings.add(new Finding(
            CompilerRules.VERSION_MISMATCH,
            Severity.INFO,
            spec.find(ImageSpec.TAG).get().location(),
            "the image has Kafka %s, not %s, so config properties are checked against the image's version"
                .formatted(runs.version(), release.version()),
            "set version: " + runs.version()));
      }
    }
    String digest =
        spec.find(ImageSpec.DIGEST).isPresent() ? "@" + spec.value(ImageSpec.DIGEST) : "";
    return Optional.of(new Image(
        contract.get(),
        withDefaultRegistry(spec.value(ImageSpec.REPOSITORY)) + ":" + tag + digest,
        spec.value(ImageSpec.PULL_POLICY),
        Located.withoutLocations(spec.value(ImageSpec.PULL_SECRETS))));
  }

  /**
   * Prefixes a repository that has no registry with {@code docker.io}, as container runtimes do.
   */
  static String withDefaultRegistry(String repository) {
    return ImageRegistries.registryOf(repository).isEmpty()
        ? "docker.io/" + repository
        : repository;
  }
}
