package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.manifests.objects.ImageRef;
import java.util.Map;
import java.util.Set;

/**
 * Looks up the CPU architectures that well-known public images support, using the Kubernetes
 * architecture names.
 */
final class ImageArchitectures {
  private static final Map<String, String> TAG_SUFFIXES = Map.of(
      "amd64", "amd64",
      "x86_64", "amd64",
      "arm64", "arm64",
      "arm64v8", "arm64",
      "aarch64", "arm64",
      "s390x", "s390x",
      "ppc64le", "ppc64le");

  private ImageArchitectures() {}

  /** Returns the architectures of an image, or an empty set if they are unknown. */
  static Set<String> of(ImageRef image) {
    String tag = image.tag().orElse("");
    String ending = tag.substring(Math.max(tag.lastIndexOf('.'), tag.lastIndexOf('-')) + 1);
    Set<String> maker = image.shortRepository().equals("wurstmeister/kafka")
        ? Set.of("amd64")
        : image.kafkaImageFamily().architectures(tag);
    boolean isSingle = TAG_SUFFIXES.containsKey(ending) && ending.length() < tag.length();
    return isSingle && !maker.isEmpty() ? Set.of(TAG_SUFFIXES.get(ending)) : maker;
  }
}
