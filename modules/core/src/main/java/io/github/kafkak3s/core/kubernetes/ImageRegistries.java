package io.github.kafkak3s.core.kubernetes;

/** Finds the registry in a container image reference, as container runtimes do. */
public final class ImageRegistries {
  private ImageRegistries() {}

  /**
   * Returns the registry of an image or repository, or an empty string if it names no registry. The
   * first segment is a registry if it has a dot or a port, or is {@code localhost}.
   */
  public static String registryOf(String reference) {
    int slash = reference.indexOf('/');
    String first = slash < 0 ? "" : reference.substring(0, slash);
    return first.contains(".") || first.contains(":") || first.equals("localhost") ? first : "";
  }
}
