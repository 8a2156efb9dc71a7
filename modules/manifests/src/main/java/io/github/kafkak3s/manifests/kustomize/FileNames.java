package io.github.kafkak3s.manifests.kustomize;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Utilities for the file names and paths used in kustomizations. */
public final class FileNames {
  public static final List<String> KUSTOMIZATION_FILE_NAMES =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");
  private static final Pattern EXAMPLE_FILE_NAME =
      Pattern.compile("(?:^|[._-])(?:dist|example|sample|template|tmpl)s?(?=[._-])");

  private FileNames() {}

  /** Returns whether a file may hold manifests. */
  public static boolean isManifest(String file) {
    String name = file.toLowerCase(Locale.ROOT);
    return name.endsWith(".yaml")
        || name.endsWith(".yml")
        || name.endsWith(".json")
        || isKustomization(file);
  }

  /** Returns whether a file has one of the names that Kustomize accepts for a kustomization. */
  public static boolean isKustomization(String file) {
    return KUSTOMIZATION_FILE_NAMES.contains(file.substring(file.lastIndexOf('/') + 1));
  }

  /**
   * Returns whether the name marks a file as an example to copy, such as
   * {@code login.example.yaml}.
   */
  public static boolean isExample(String file) {
    String name = file.substring(file.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    return EXAMPLE_FILE_NAME.matcher(name).find();
  }

  /**
   * Resolves a relative path and removes {@code .} and {@code ..} segments. Keeps the directory's
   * leading {@code /} or {@code ./}, so the result matches the display names of its files.
   */
  public static String resolve(String directory, String path) {
    List<String> steps = new ArrayList<>();
    for (String step : join(directory, path).split("/")) {
      boolean isUp = step.equals("..") && !steps.isEmpty();
      if (isUp && !steps.get(steps.size() - 1).equals("..")) {
        steps.remove(steps.size() - 1);
      } else if (!step.isEmpty() && !step.equals(".")) {
        steps.add(step);
      }
    }
    boolean isOfCurrent = directory.equals(".") || directory.startsWith("./");
    return (directory.startsWith("/") ? "/" : isOfCurrent ? "./" : "") + String.join("/", steps);
  }

  /** Returns whether a resolved path is below a directory. */
  public static boolean isBelow(String directory, String path) {
    return directory.isEmpty() ? !path.startsWith("..") : path.startsWith(directory + "/");
  }

  /** Returns whether a resolved directory is or contains another resolved directory. */
  public static boolean isSameOrAncestor(String directory, String other) {
    String outer = withoutCurrentDirectory(directory) + "/";
    String inner = withoutCurrentDirectory(other) + "/";
    // A path such as ../.. contains every path that does not lead further up.
    return outer.replace("../", "").matches("/?")
        ? !inner.startsWith((outer.equals("/") ? "" : outer) + "../")
        : inner.startsWith(outer);
  }

  private static String withoutCurrentDirectory(String path) {
    return path.equals(".") ? "" : path.startsWith("./") ? path.substring(2) : path;
  }

  public static String parentDirectory(String file) {
    return file.substring(0, Math.max(file.lastIndexOf('/'), 0));
  }

  public static String join(String directory, String file) {
    return directory.isEmpty() ? file : directory + "/" + file;
  }
}
