package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.PLAIN_SECRET;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The type of {@code backup.repository}. */
record BackupRepositoryType() implements ValueType.Scalar<BackupRepository> {
  private static final int MAX_LENGTH = 1024;
  private static final String HOST = "[A-Za-z0-9][-.A-Za-z0-9]*";

  /** Matches an absolute path without {@code ..}, or nothing. */
  private static final String PATH = "((?:/(?!\\.\\.(?:/|$))[^/\\p{Cntrl}]+)*)/?";

  private static final Pattern REMOTE = Pattern.compile("(?:s3|b2|azure|gs|swift|rest):[!-~]+");
  private static final Pattern WITH_CREDENTIALS =
      Pattern.compile("(?!sftp:)[a-z0-9]+:(?://|[a-z]+://)?[^/]*@.*|sftp:(?://)?[^/@]*:[^/]*@.*");
  private static final Pattern NFS = Pattern.compile("nfs:(?://)?(" + HOST + "):?(?=/)" + PATH);
  private static final Pattern PVC =
      Pattern.compile("pvc:(?://)?(" + FieldTypes.DNS_SUBDOMAIN_REGEX + ")(?::(?=/))?" + PATH);

  /**
   * Matches the notation of the AWS command line. restic would take the bucket for the host. A name
   * with a dot or a port is assumed to be a host.
   */
  private static final Pattern S3_BUCKET_URL = Pattern.compile("s3://([^/.:]+)(/.*)?");

  /** Matches the notation of the Google and Backblaze command lines, which restic rejects. */
  private static final Pattern OTHER_BUCKET_URL =
      Pattern.compile("(gs|b2|azure|swift)://([^/:]+)(/.*)?");

  private static final Pattern NFS_MOUNT_SOURCE = Pattern.compile("(" + HOST + "):(/[^/].*)");
  private static final Pattern SFTP =
      Pattern.compile("sftp:(?://)?(?:[^/@]*@)?(" + HOST + ")(?::[0-9]*)?/*(.*)");

  private static final String BACKENDS = "s3:, b2:, azure:, gs:, swift:, rest:, nfs: and pvc:";

  @Override
  public Optional<BackupRepository> parse(YamlScalar scalar, Findings findings) {
    String text = scalar.text();
    if (text.length() > MAX_LENGTH) {
      return ValueTypes.reportInvalid(scalar, description(), "", WRONG_TYPE, findings);
    }
    if (WITH_CREDENTIALS.matcher(text).matches()) {
      findings.add(
          PLAIN_SECRET,
          scalar.location(),
          "the repository URL contains credentials, which would be committed to Git",
          "remove the credentials from the URL, and put them into the Secret that "
              + "spec.backup.secret names");
      return Optional.empty();
    }
    Matcher nfs = NFS.matcher(text);
    if (nfs.matches()) {
      String path = nfs.group(2).isEmpty() ? "/" : nfs.group(2);
      return Optional.of(new BackupRepository.Nfs(nfs.group(1), path));
    }
    Matcher pvc = PVC.matcher(text);
    if (pvc.matches()) {
      return Optional.of(new BackupRepository.Pvc(pvc.group(1), pvc.group(2)));
    }
    Optional<String> correction = correctBucketUrl(text);
    if (correction.isEmpty() && REMOTE.matcher(text).matches()) {
      return Optional.of(new BackupRepository.Remote(text));
    }
    return ValueTypes.reportInvalid(
        scalar, description(), correction.orElseGet(() -> helpFor(text)), WRONG_TYPE, findings);
  }

  private static Optional<String> correctBucketUrl(String text) {
    Matcher s3 = S3_BUCKET_URL.matcher(text);
    if (s3.matches()) {
      return Optional.of(
          ("the backup tool restic would read \"%1$s\" as the host name. If it is the bucket, "
                  + "write s3:s3.amazonaws.com/%2$s, or s3:https://<host>/%2$s for another server. If it "
                  + "is the host, write s3:https://%2$s")
              .formatted(s3.group(1), text.substring("s3://".length())));
    }
    Matcher other = OTHER_BUCKET_URL.matcher(text);
    return other.matches()
        ? Optional.of("write %s:%s:%s"
            .formatted(
                other.group(1), other.group(2), other.group(3) == null ? "/" : other.group(3)))
        : Optional.empty();
  }

  private static String helpFor(String text) {
    Matcher sftp = SFTP.matcher(text);
    if (sftp.matches()) {
      return ("SFTP is not supported. To back up to a NAS, export the directory with NFS and write"
              + " nfs:%s:/%s, or run restic's rest-server there. The supported backends are %s")
          .formatted(sftp.group(1), sftp.group(2), BACKENDS);
    }
    if (text.startsWith("nfs:") || text.startsWith("pvc:") || text.startsWith("/")) {
      return "for a directory, write nfs:<server>:/<path> or pvc:<claim>/<path>";
    }
    if (NFS_MOUNT_SOURCE.matcher(text).matches()) {
      return "for an NFS share, write nfs:" + text;
    }
    return text.matches("https?://.*")
        ? "add the prefix \"s3:\" for an S3 server, or \"rest:\" for restic's rest-server"
        : "use one of the supported backends: " + BACKENDS;
  }

  @Override
  public Map<String, Object> schema(boolean partial) {
    return Map.of("type", "string", "pattern", "^(?:s3|b2|azure|gs|swift|rest|nfs|pvc):.+$");
  }

  @Override
  public String description() {
    return "a repository such as s3:https://s3.example.com/bucket/kafka";
  }
}
