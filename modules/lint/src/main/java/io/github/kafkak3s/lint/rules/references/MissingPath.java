package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ContainerRun;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** KK1014: reports a nonexistent path in a command, script or property. */
public final class MissingPath implements LintRule {
  /** System directories in which any image may have files. */
  private static final List<String> SYSTEM_DIRECTORIES = List.of("""
      /bin/ /sbin/ /lib /dev/ /proc/ /sys/ /home/ /root/ /var/ /mnt/ /bitnami/ /docker-entrypoint \
      """.split(" "));

  private static final Set<String> NON_WRITING_PROGRAMS = Set.of("""
      chmod chown kafka-server-start kafka-server-start.sh kafka-storage kafka-storage.sh mkdir rm \
      sleep \
      """.split(" "));

  /** The image entrypoints, which write no files other than Kafka's configuration. */
  private static final Set<String> ENTRYPOINTS = Set.of(
      KafkaImage.APACHE.entrypointPrograms().get(0),
      KafkaImage.CONFLUENT.entrypointPrograms().get(0));

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.nodes()) {
      for (Mount mount : node.container().mounts()) {
        checkSubPathKey(bundle, node, mount, reporter);
      }
      Optional<String> config = node.startMethod().configPath();
      if (config.isPresent()) {
        checkMountedFile(node, config.get(), findPathLocation(node, config.get()), reporter);
      }
      if (node.index() == 0) {
        Optional<ScriptRun.FileRead> read = node.findReadOfRemovedSample();
        if (node.startsWithRemovedSample()) {
          reportRemovedSample(node, config.orElseThrow(), reporter);
        } else if (read.isPresent()) {
          reportReadOfRemovedSample(node, read.get(), reporter);
        } else if (config.isPresent()) {
          checkFileExists(node, config.get(), findPathLocation(node, config.get()), reporter);
        }
        Optional<YamlScalar> program =
            ContainerScript.findProgram(node.container().commandLine());
        if (program.isPresent()) {
          checkFileExists(node, program.get().text(), program.get().location(), reporter);
        }
        for (String path : node.formatCommand().filesWrittenLater()) {
          reportWrittenTooLate(node, path, reporter);
        }
        node.formatCommand()
            .missingConfigFile()
            .ifPresent(path -> reportMissingFormatConfig(node, path, reporter));
        for (YamlScalar word : node.container().commandLine()) {
          if (isPath(word.text())) {
            checkMountedFile(node, word.text(), word.location(), reporter);
          }
        }
      }
    }
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      node.container().mounts().forEach(mount -> checkKomposePvc(bundle, node, mount, reporter));
      new TlsStoreFileCheck(node, reporter).check();
      new JavaAgentCheck(node, reporter).check();
      for (ContainerRun run : node.runs()) {
        new ImagePathCheck(run.container(), reporter).checkMountedScripts(run);
      }
    }
    for (Workload workload : bundle.workloads()) {
      for (Container container : workload.allContainers()) {
        container.mounts().forEach(mount -> HostPathSubPathCheck.check(workload, mount, reporter));
        new ImagePathCheck(container, reporter).checkCommandText();
      }
    }
  }

  /** Reports a {@code subPath} that is not a key of its ConfigMap. */
  private static void checkSubPathKey(
      ManifestModel bundle, KafkaNode node, Mount mount, Reporter reporter) {
    Optional<YamlMap> volume = node.workload().volume(mount.volume());
    if (mount.subPath().isEmpty() || volume.isEmpty()) {
      return;
    }
    Optional<K8sObject> map = bundle
        .set()
        .find("ConfigMap", node.namespace(), volume.get().textAt("configMap", "name"))
        .filter(each -> each.node().at("data") != null && each.node().at("binaryData") == null);
    if (map.isPresent() && !hasFiles(node, mount)) {
      reporter
          .at(
              mount.location(),
              "%s has no key \"%s\", but %s mounts that key at %s"
                  .formatted(map.get().quotedName(), mount.subPath(), node.podName(), mount.path()))
          .consequence(
              "the container has an empty directory instead of the file, or does not start")
          .help("add the key to the ConfigMap, or correct the subPath")
          .related(map.get().location(), "the ConfigMap");
    }
  }

  /**
   * Reports a PVC that kompose generated from a bind mount (named {@code <service>-claim<number>}).
   * Such a PVC starts empty, so it is only suitable for Kafka's data.
   */
  private static void checkKomposePvc(
      ManifestModel bundle, KafkaNode node, Mount mount, Reporter reporter) {
    String claim = node.workload()
        .volume(mount.volume())
        .map(volume -> volume.textAt("persistentVolumeClaim", "claimName"))
        .orElse("");
    boolean isOfBindMount = claim.matches(".+-claim[0-9]+")
        && bundle
            .set()
            .find("PersistentVolumeClaim", node.namespace(), claim)
            .filter(object -> claim.equals(object.labels().get("io.kompose.service")))
            .isPresent();
    if (isOfBindMount && !node.isDataMount(mount)) {
      reporter
          .at(
              mount.location(),
              "the files in %s are missing, because kompose converted a bind mount into the empty PVC \"%s\""
                  .formatted(mount.path(), claim))
          .severity(Severity.WARNING)
          .consequence("Kafka runs without these files, or fails to start")
          .help(
              "put the files into a ConfigMap or a Secret, for example with kompose convert --volumes configMap");
    }
  }

  /**
   * Reports a config file that the script writes only after {@code kafka-storage format} has read
   * it.
   */
  private static void reportWrittenTooLate(KafkaNode node, String path, Reporter reporter) {
    if (node.container().image().kafkaImageFamily().mayContainFile(path)) {
      return;
    }
    reporter
        .at(
            node.workload().object(),
            node.formatCommand().location(),
            "kafka-storage format reads %s before the script of %s has written that file"
                .formatted(path, node.workload().object().quotedName()))
        .consequence(
            "kafka-storage format fails with NoSuchFileException, and the disk stays unformatted")
        .help(
            "reorder the script so that it writes the file, then formats the disk, and then starts Kafka");
  }

  /** Reports a missing config file that only {@code kafka-storage format} reads. */
  private static void reportMissingFormatConfig(KafkaNode node, String path, Reporter reporter) {
    Container container = node.formatCommand().container().orElseThrow();
    boolean isInit = node.workload().initContainers().contains(container);
    String hint = NearestName.didYouMeanHint(path, mountedFilePaths(node));
    reporter
        .at(
            node.formatCommand().location(),
            "kafka-storage format reads %s, which does not exist in the container \"%s\""
                .formatted(path, container.name()))
        .consequence("kafka-storage format fails with NoSuchFileException, and the pod is in %s"
            .formatted(isInit ? "Init:CrashLoopBackOff" : "CrashLoopBackOff"))
        .help(
            hint.isEmpty()
                ? "mount the volume with that file in this container, or use the properties file that Kafka starts with"
                : hint);
  }

  private static String describeRemovedSample(KafkaNode node, String path) {
    return "%s does not exist in the image %s, because Kafka 4.0 removed the directory config/kraft"
        .formatted(path, node.container().image().text());
  }

  private static void reportReadOfRemovedSample(
      KafkaNode node, ScriptRun.FileRead read, Reporter reporter) {
    boolean isFatal =
        read.stopsScript() || node.startMethod().configPath().equals(Optional.of(read.path()));
    reporter
        .at(read.location(), describeRemovedSample(node, read.path()))
        .severity(isFatal ? Severity.ERROR : Severity.WARNING)
        .consequence(
            isFatal
                ? "this command fails, and the pod is in CrashLoopBackOff"
                : "this command fails, so Kafka lacks the settings of the sample or is never started")
        .help(
            "mount a complete properties file of your own, and read that file instead. The samples in /opt/kafka/config are not a direct replacement, because they lack controller.quorum.voters");
  }

  private static void reportRemovedSample(KafkaNode node, String path, Reporter reporter) {
    reporter
        .at(findPathLocation(node, path), describeRemovedSample(node, path))
        .consequence("Kafka exits with NoSuchFileException, and the pod is in CrashLoopBackOff")
        .help(
            "mount your own properties file, and start Kafka with that file. The samples are now in /opt/kafka/config, but they work only for a single node");
  }

  /** Reports a file that is not provided by a mount, a script or a supported image. */
  private static void checkFileExists(
      KafkaNode node, String path, SourceLocation location, Reporter reporter) {
    if (!node.image().hasKnownEntrypoint()
        || !isPath(path)
        || isSystemPath(path)
        || node.container().image().kafkaImageFamily().mayContainFile(path)
        || mayExistAtRuntime(node, path)) {
      return;
    }
    String hint = NearestName.didYouMeanHint(path, mountedFilePaths(node));
    reporter
        .at(
            location,
            "%s does not exist in the pod %s. Neither the image %s nor a mount provides that file"
                .formatted(path, node.podName(), node.container().image().text()))
        .consequence(
            "the container exits (no such file or directory), and the pod is in CrashLoopBackOff")
        .help(
            hint.isEmpty() ? "mount the volume that contains the file, or correct the path" : hint);
  }

  private static boolean isSystemPath(String path) {
    return path.indexOf('/', 1) < 0 || SYSTEM_DIRECTORIES.stream().anyMatch(path::startsWith);
  }

  /**
   * Returns whether a file may exist at runtime, because it is under a mount (including mounts that
   * Kubernetes or a webhook adds) or a script may write it.
   */
  static boolean mayExistAtRuntime(KafkaNode node, String path) {
    return node.container().mountOf(path).isPresent()
        || path.matches("(?:/var)?/run/secrets/[^/]+\\.(?:io|com)/.*")
        || node.workload().hasInjectedFiles()
        || mayBeWrittenByScript(node, path);
  }

  /**
   * Returns whether a start script may write a file. Assumes that any program may write it, except
   * for the image entrypoints and a few known programs such as {@code mkdir}.
   */
  private static boolean mayBeWrittenByScript(KafkaNode node, String path) {
    for (ContainerRun container : node.runs()) {
      if (container.isInit()) {
        continue;
      }
      for (ScriptRun run : container.runs()) {
        boolean isWritten = !run.isFullyAnalyzed() || run.writtenFiles().containsKey(path);
        for (ScriptRun.MainProcess start : run.mainProcesses()) {
          isWritten |= start.files().containsKey(path);
        }
        for (Command command : run.commands()) {
          isWritten |=
              !NON_WRITING_PROGRAMS.contains(command.program().valueIfKnown().orElse(""))
                  && !ENTRYPOINTS.contains(command.words().get(0).text().raw());
        }
        if (isWritten) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns the source location of a path in the container's command, or the location of the start
   * command if the path is inside a script.
   */
  private static SourceLocation findPathLocation(KafkaNode node, String path) {
    for (YamlScalar word : node.container().commandLine()) {
      if (word.text().equals(path)) {
        return word.location();
      }
    }
    return node.startMethod().location();
  }

  private static boolean isPath(String word) {
    return word.startsWith("/") && word.chars().allMatch(c -> " \n\t$*?;&|=,".indexOf(c) < 0);
  }

  private static List<String> mountedFilePaths(KafkaNode node) {
    return node.files().stream().map(ConfigFile::path).toList();
  }

  /** Reports a path under a mounted ConfigMap or Secret that has no matching key. */
  private static void checkMountedFile(
      KafkaNode node, String path, SourceLocation location, Reporter reporter) {
    Optional<Mount> mount = node.container().mountOf(path);
    if (mount.isEmpty()
        || mount.get().path().equals(path)
        || !isMountContentKnown(node, mount.get(), path)) {
      return;
    }
    List<String> files = mountedFilePaths(node);
    if (files.stream().noneMatch(file -> (file + "/").startsWith(path + "/"))) {
      String hint = NearestName.didYouMeanHint(path, files);
      reporter
          .at(
              location,
              "%s does not exist in the pod %s, because the volume \"%s\" has no such file"
                  .formatted(path, node.podName(), mount.get().volume()))
          .consequence(
              "the container exits (no such file or directory), and the pod is in CrashLoopBackOff")
          .help(hint.isEmpty() ? "add the key to the ConfigMap, or correct the path" : hint)
          .related(mount.get().location(), "the mount");
    }
  }

  private static boolean isMountContentKnown(KafkaNode node, Mount mount, String path) {
    Optional<YamlMap> volume = node.workload().volume(mount.volume());
    boolean isOfKeys = volume.isPresent()
        && (volume.get().at("configMap") != null || volume.get().at("secret") != null);
    // The content is also known if the volume holds only files that an init container copied, and
    // Kafka's config file is not among them.
    boolean isOfCopies = mount.readOnly()
        && node.startMethod().configPath().equals(Optional.of(path))
        && node.resolvedPod().propertiesFileText().isEmpty()
        && !node.resolvedPod().files().isUnderUnknownMount(path);
    return (isOfKeys || isOfCopies) && mount.subPath().isEmpty() && hasFiles(node, mount);
  }

  private static boolean hasFiles(KafkaNode node, Mount mount) {
    return node.files().stream().anyMatch(file -> file.mount().equals(mount));
  }
}
