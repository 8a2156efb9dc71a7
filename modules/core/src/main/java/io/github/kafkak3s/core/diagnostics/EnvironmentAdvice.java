package io.github.kafkak3s.core.diagnostics;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Adjusts the help for a finding in a kafka.yaml line shared by several environments, where a fix
 * for one environment could weaken the others.
 *
 * @param file the display name of kafka.yaml
 * @param teamFiles the display names of the included files, which have their own overrides
 * @param environments the environment names; empty if the file declares none
 */
public record EnvironmentAdvice(String file, List<String> teamFiles, List<String> environments) {
  /** The instance for manifests that are not generated from a kafka.yaml. */
  public static final EnvironmentAdvice NONE = new EnvironmentAdvice("", List.of(), List.of());

  private static final String ENVIRONMENT_POINTER_PREFIX = "/environments/";
  private static final int MAX_LISTED_NAMES = 4;

  public EnvironmentAdvice {
    teamFiles = List.copyOf(teamFiles);
    environments = List.copyOf(environments);
  }

  /** Returns whether a finding is in a line shared by several environments. */
  public boolean pointsToSharedLine(Finding finding) {
    return isInMultiEnvironmentFile(finding)
        && !finding.location().pointer().startsWith(ENVIRONMENT_POINTER_PREFIX);
  }

  /** Returns whether a finding points into a kafka.yaml that has several environments. */
  public boolean isInMultiEnvironmentFile(Finding finding) {
    return environments.size() > 1
        && (finding.location().file().equals(file) || isInTeamFile(finding))
        && !finding.location().pointer().isEmpty();
  }

  /**
   * Rewrites a finding's help so that it tells the user to change only the affected environments.
   * Drops the automatic fix if it would edit a shared line.
   *
   * @param affected the names of the affected environments; may be incomplete
   * @param count the total number of affected environments
   */
  public Finding limitHelpToEnvironments(Finding finding, Collection<String> affected, int count) {
    if (!isInMultiEnvironmentFile(finding) || count >= environments.size()) {
      return finding;
    }
    String whereToChange = "this problem is in %s, so make the change under environments.%s in %s"
        .formatted(
            describeEnvironments(affected, count),
            count > 1 ? "<name>" : affected.iterator().next(),
            isInTeamFile(finding) ? finding.location().file() : "kafka.yaml");
    if (!pointsToSharedLine(finding)) {
      // Name the environment in the help, because the help may refer to inherited fields that other
      // environments share.
      return finding.help().isEmpty()
          ? finding
          : finding.withHelp(append(finding.help(), whereToChange));
    }
    List<String> others =
        environments.stream().filter(name -> !affected.contains(name)).toList();
    String help = "%s. Changing the shared %s would also affect %s"
        .formatted(
            whereToChange,
            fieldPathOf(finding),
            describeEnvironments(others, environments.size() - count));
    return finding
        .withHelp(finding.help().isEmpty() ? help : append(finding.help(), help))
        .withFix(Optional.empty())
        .markedAsInSharedLine();
  }

  private boolean isInTeamFile(Finding finding) {
    return teamFiles.contains(finding.location().file());
  }

  /** Returns a phrase such as {@code the environments "dev" and "prod"}. */
  private static String describeEnvironments(Collection<String> names, int count) {
    return (count > 1 ? "the environments " : "the environment ")
        + joinNames(names.stream().map(Texts::quote).toList(), count);
  }

  /** Appends a sentence in brackets, which keeps it apart from a value that ends the help. */
  private static String append(String help, String sentence) {
    return "%s (%s)".formatted(help, sentence);
  }

  /** Returns the dotted path of the finding's field, such as {@code spec.topics.orders}. */
  private static String fieldPathOf(Finding finding) {
    String pointer = finding.location().pointer();
    return pointer.substring(1).replace('/', '.').replace("~1", "/").replace("~0", "~");
  }

  /** Joins names for a message, with {@code …} if some of the {@code count} names are omitted. */
  public static String joinNames(List<String> names, int count) {
    if (count == 2 && names.size() == 2) {
      return names.get(0) + " and " + names.get(1);
    }
    int named = Math.min(names.size(), MAX_LISTED_NAMES);
    return String.join(", ", names.subList(0, named)) + (named < count ? ", …" : "");
  }
}
