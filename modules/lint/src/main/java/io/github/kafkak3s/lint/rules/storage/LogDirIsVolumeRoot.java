package io.github.kafkak3s.lint.rules.storage;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.NetworkVolume;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * KK6003: reports a log directory at the root of a volume. A new ext4 volume contains
 * {@code lost+found}, which makes Kafka exit.
 */
public final class LogDirIsVolumeRoot implements TemplateRule {
  /** Matches {@code lost+found}, written literally or as a glob. */
  private static final Pattern LOST_AND_FOUND = Pattern.compile("lost.?(?:found|[*])");

  /** Matches commands that may delete the files whose names are piped into them. */
  private static final Pattern PIPE_CONSUMER = Pattern.compile("xargs .*\\brm.*|(ba)?sh");

  /**
   * Tokens that indicate that a command does not delete {@code lost+found}: programs that never
   * delete files, and {@code find} operators that exclude a name.
   */
  private static final Set<String> NON_DELETING_TOKENS =
      Set.of("chmod", "chown", "ls", "!", "-not", "-prune");

  /** Matches the documented names of block storage classes and provisioners. */
  private static final Pattern BLOCK_STORAGE_NAME = Pattern.compile(
      "longhorn|rbd|cinder|vsphere|linstor|portworx|block|disk|hcloud|hetzner|managed-(?:csi|premium)|\\b(?:gp[23]|io[12]|ebs|pd|rwo|ssd|iscsi|bv|dobs)\\b");

  /**
   * Matches the names of storage types whose new volumes may have no {@code lost+found}, such as
   * host directories, XFS and ZFS.
   */
  private static final Pattern STORAGE_WITHOUT_LOST_AND_FOUND =
      Pattern.compile("path|local|fs|rwx");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (LogDirectory directory : node.logDirectories()) {
      ManifestSet set = reporter.bundle().set();
      StorageClass storageClass = StorageClass.of(set.objects(), directory.storageClass());
      // Assume that a new volume is empty only if its storage class is set explicitly, because the
      // default class differs between Kubernetes clusters.
      boolean isEmpty =
          directory.storageClass().isPresent() && storageClass.createsWorldWritableDirectories()
              || fsType(storageClass).equals("xfs")
              || NetworkVolume.of(set, node, directory).isPresent();
      if (directory.isOnPvc()
          && directory.isVolumeRoot()
          && !isEmpty
          && !removesLostAndFound(node)) {
        // Do not assume a block device if the PVC binds to a non-CSI PersistentVolume in the
        // manifests. Such a volume is usually a manually created directory without lost+found.
        boolean isDisk = isBlockStorage(storageClass)
            && directory.findBindableVolumes(set.objects(), node.podName()).stream()
                .allMatch(each -> each.object().node().at("spec", "csi") != null);
        reporter
            .at(
                directory.property().keyLocation(),
                "the log directory %s is the root of a volume".formatted(directory.path()))
            .severity(isDisk ? Severity.ERROR : WARNING)
            .impact(directory.usesDefaultStorageClass() ? Impact.IN_PRODUCTION : Impact.CANNOT_RUN)
            .related(directory.volumeLocation(), "the volume")
            .consequence(
                "on a block device, the root of a volume contains lost+found. Kafka then exits with \"'lost+found' is not in the form of topic-partition\"")
            .help(
                "if the volume already has records, remove lost+found in an init container. If it has none, set log.dirs to a subdirectory, such as "
                    + directory.path() + "/kraft")
            .about(directory.path());
      }
    }
  }

  private static boolean isBlockStorage(StorageClass storageClass) {
    String text = storageClass.object().isPresent()
        ? storageClass.provisioner() + " " + fsType(storageClass)
        : storageClass.name();
    return text.contains(" ext")
        || BLOCK_STORAGE_NAME.matcher(text).find()
            && !STORAGE_WITHOUT_LOST_AND_FOUND.matcher(text).find();
  }

  private static String fsType(StorageClass storageClass) {
    return storageClass
        .object()
        .map(object -> object.node().textAt("parameters", "csi.storage.k8s.io/fstype")
            + object.node().textAt("parameters", "fsType"))
        .orElse("");
  }

  /** Returns whether the pod may remove lost+found, as init containers often do. */
  private static boolean removesLostAndFound(KafkaNode node) {
    for (ContainerRun run : node.runs()) {
      boolean isUnderstood = run.runs().stream().allMatch(ScriptRun::isFullyAnalyzed)
          && run.commands().stream().noneMatch(LogDirIsVolumeRoot::mayRemoveUnknownFiles);
      if (run.commands().stream().anyMatch(LogDirIsVolumeRoot::isLostAndFoundRemoval)
          || !isUnderstood
              && run.scripts().stream()
                  .anyMatch(each -> mentionsLostAndFound(each.text().raw()))) {
        return true;
      }
    }
    return node.container().commandWords("lifecycle", "postStart", "exec", "command").stream()
        .anyMatch(word -> mentionsLostAndFound(word.text()));
  }

  private static boolean mayRemoveUnknownFiles(Command command) {
    return PIPE_CONSUMER.matcher(command.text()).matches()
        || command.name().startsWith("rm")
            && !command.arguments().stream().allMatch(ShellText::isKnown);
  }

  private static boolean isLostAndFoundRemoval(Command command) {
    return mentionsLostAndFound(command.text())
        && command.words().stream()
            .noneMatch(word -> NON_DELETING_TOKENS.contains(word.text().raw()));
  }

  private static boolean mentionsLostAndFound(String text) {
    return LOST_AND_FOUND.matcher(text).find();
  }
}
