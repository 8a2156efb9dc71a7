package io.github.kafkak3s.operations.git;

/**
 * The revision that a build treats as deployed.
 *
 * @param revision the Git revision; for {@link Kind#FIRST_PUSH}, a description
 */
public record Base(Kind kind, String revision) {
  /** The last commit, which goals use if there is no pushed change to check. */
  public static final Base HEAD = new Base(Kind.LAST_COMMIT, "HEAD");

  static final Base FIRST_PUSH = new Base(Kind.FIRST_PUSH, "an empty branch");

  /** The relation between the revision and the build. */
  public enum Kind {
    /** The branch that the change will be merged into. Its merge base is compared. */
    TARGET,
    /** The revision that the user has set. Its merge base is compared. */
    CONFIGURED,
    /** The previous head of the branch, which need not be an ancestor after a force push. */
    BEFORE_PUSH,
    /** The last commit whose build has passed. */
    LAST_PASSED,
    /** HEAD of the repository that holds the manifests. */
    LAST_COMMIT,
    /** The push has created the deployed branch, so there is no earlier commit. */
    FIRST_PUSH
  }

  public static Base configured(String revision) {
    return revision.equals(HEAD.revision()) ? HEAD : new Base(Kind.CONFIGURED, revision);
  }

  static Base target(String revision) {
    return new Base(Kind.TARGET, revision);
  }

  public boolean isCommitId() {
    return revision.matches("[0-9a-f]{7,64}");
  }

  /**
   * Returns whether the revision can contain a commit that failed its build. A user who sets a
   * commit id states that the cluster runs this commit.
   */
  public boolean mayHaveRejectedCommit() {
    return switch (kind) {
      case TARGET, BEFORE_PUSH -> true;
      case CONFIGURED -> !isCommitId();
      case LAST_PASSED, LAST_COMMIT, FIRST_PUSH -> false;
    };
  }

  /** Returns the commit to compare with. */
  GitCommit resolveIn(GitRepository repository, String historyAdvice) throws GitException {
    // A complete clone lacks only the commits that no branch has, so a deeper clone cannot help.
    boolean isOnNoBranch = kind != Kind.CONFIGURED
        && isCommitId()
        && !repository.isShallow()
        && repository.findCommit(revision).isEmpty();
    if (isOnNoBranch) {
      throw new GitException(
          "the clone does not have this commit, which a force push may have replaced. If the server no longer has it either, set -Dkafka-k3s.base to the commit that the cluster runs. Otherwise, run this command before Maven: git fetch origin "
              + revision);
    }
    if (kind == Kind.CONFIGURED && repository.findCommit(revision).isEmpty()) {
      throw new GitException(repository.describeUnknownBase(revision, historyAdvice));
    }
    return kind == Kind.TARGET || kind == Kind.CONFIGURED
        ? repository.mergeBase(revision, historyAdvice)
        : repository.commit(revision, historyAdvice);
  }
}
