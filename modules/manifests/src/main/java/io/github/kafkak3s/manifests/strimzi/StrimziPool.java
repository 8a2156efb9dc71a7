package io.github.kafkak3s.manifests.strimzi;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A group of identical Kafka nodes.
 *
 * @param object a {@code KafkaNodePool}, or the {@code Kafka} resource of a cluster without pools
 * @param spec the map that holds {@code replicas} and {@code storage}
 */
public record StrimziPool(K8sObject object, YamlNode spec) {
  /** The pool's storage, or one of its JBOD volumes. */
  public record Volume(YamlNode node) {
    public boolean isEphemeral() {
      return node.textAt("type").equals("ephemeral");
    }

    public boolean isPersistent() {
      return node.textAt("type").equals("persistent-claim");
    }

    public SourceLocation typeLocation() {
      return node.keyLocationOf("type");
    }
  }

  public boolean isInline() {
    return !StrimziCluster.isPool(object);
  }

  /** Returns the number of Kafka nodes, or empty if it is missing or is not a number. */
  public OptionalInt replicas() {
    int replicas = Digits.parseOrMinusOne(spec.textAt("replicas"), 4);
    return replicas < 0 ? OptionalInt.empty() : OptionalInt.of(replicas);
  }

  public SourceLocation replicasLocation() {
    return spec.keyLocationOf("replicas");
  }

  /** Returns the roles. The set is empty if the pool names no valid role. */
  public Set<Role> roles() {
    if (isInline()) {
      return EnumSet.of(Role.BROKER);
    }
    Set<Role> roles = EnumSet.allOf(Role.class);
    roles.removeIf(role -> !spec.textsAt("roles").contains(role.configValue()));
    return roles;
  }

  public List<Volume> volumes() {
    if (spec.textAt("storage", "type").equals("jbod")) {
      return spec.itemsAt("storage", "volumes").stream().map(Volume::new).toList();
    }
    return Stream.ofNullable(spec.at("storage")).map(Volume::new).toList();
  }

  /** Returns the volume with {@code kraftMetadata}, or else the volume with the lowest id. */
  public Optional<Volume> metadataVolume() {
    return volumes().stream()
        .filter(volume -> volume.node().textAt("kraftMetadata").equals("shared"))
        .findFirst()
        .or(() -> volumes().stream()
            .min(Comparator.comparingInt(
                volume -> Digits.parseOrMinusOne(volume.node().textAt("id"), 9))));
  }
}
