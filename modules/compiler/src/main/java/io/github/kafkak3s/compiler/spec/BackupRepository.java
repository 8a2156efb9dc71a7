package io.github.kafkak3s.compiler.spec;

/** The storage that holds the restic repository, as set in {@code backup.repository}. */
public sealed interface BackupRepository {
  /** A repository that restic reaches over the network, such as {@code s3:https://host/bucket}. */
  record Remote(String url) implements BackupRepository {}

  /**
   * A directory on an NFS server.
   *
   * @param path the absolute path on the server, without a trailing slash
   */
  record Nfs(String server, String path) implements BackupRepository {}

  /**
   * A directory on a PVC in the cluster's namespace.
   *
   * @param path the path in the volume, with a leading slash; empty for the root of the volume
   */
  record Pvc(String claimName, String path) implements BackupRepository {}
}
