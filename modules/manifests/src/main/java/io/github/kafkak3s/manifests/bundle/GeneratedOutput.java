package io.github.kafkak3s.manifests.bundle;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * All files that one run writes to the output directory.
 *
 * @param bundles the compiled clusters, each with its own directory
 * @param imageListText the content of {@code images.txt}, which lists the images of all
 *     environments
 * @param includesAllEnvironments whether all environments were compiled; if so, any other bundle on
 *     disk is obsolete
 */
public record GeneratedOutput(
    List<Bundle> bundles, String imageListText, boolean includesAllEnvironments) {
  /**
   * The name of the file that lists the container images. This file has no generated-file header,
   * because K3s would try to pull the header line as an image.
   */
  public static final String IMAGE_LIST_FILE = "images.txt";

  /** The reserved directory for Argo CD and Flux resources. It is not a bundle. */
  public static final String GITOPS_DIRECTORY = "gitops";

  /**
   * Validates the bundle directories.
   *
   * @throws IllegalArgumentException if two bundles share a directory, or a bundle uses a reserved
   *     name
   */
  public GeneratedOutput {
    bundles = List.copyOf(bundles);
    Set<String> taken = new HashSet<>(Set.of(IMAGE_LIST_FILE, GITOPS_DIRECTORY));
    for (Bundle bundle : bundles) {
      if (!taken.add(bundle.directory())) {
        throw new IllegalArgumentException("this directory is taken: " + bundle.directory());
      }
    }
  }
}
