package io.github.kafkak3s.manifests.provisioner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * The provisioner's state file: the topics, users and replica placement that kafka.yaml declares. A
 * large file is split over several ConfigMaps. The compiler's {@code ProvisionState} writes the
 * file, and {@code provision.DesiredState} reads it in the cluster.
 */
public final class StateFile {
  /** The ConfigMap key that holds the file, or one part of it. */
  public static final String KEY = "cluster.state";

  /** The name in a {@link Kind#REPLICATE} line that matches all topics without their own line. */
  public static final String ALL_OTHER_TOPICS = "*";

  private final List<StateLine> lines = new ArrayList<>();
  private final Map<Kind, Map<String, StateLine>> byName = new EnumMap<>(Kind.class);

  private StateFile() {}

  /** Reads the file from those of the given ConfigMaps that have a part of it. */
  public static StateFile of(Collection<K8sObject> configMaps) {
    StateFile file = new StateFile();
    for (K8sObject map : configMaps) {
      if (map.node().at("data", KEY) instanceof YamlScalar part) {
        file.addLines(part.text(), part::locationOfLine);
      }
    }
    return file;
  }

  /** Parses the text of the file. */
  public static StateFile parse(String text) {
    StateFile file = new StateFile();
    file.addLines(text, StateFile::locationInFile);
    return file;
  }

  private static SourceLocation locationInFile(int line) {
    return new SourceLocation(KEY, line, 1, "");
  }

  private void addLines(String text, IntFunction<SourceLocation> locationOfLine) {
    String[] texts = text.split("\n", -1);
    for (int i = 0; i < texts.length; i++) {
      StateLine.parse(texts[i], locationOfLine.apply(i + 1)).ifPresent(line -> {
        lines.add(line);
        byName.computeIfAbsent(line.kind(), kind -> new HashMap<>()).put(line.name(), line);
      });
    }
  }

  /** Returns whether the file has no lines, as in a bundle without a provisioner. */
  public boolean isEmpty() {
    return lines.isEmpty();
  }

  /** Returns all lines, in file order. */
  public List<StateLine> lines() {
    return List.copyOf(lines);
  }

  /** Returns the lines of a kind, in file order. */
  public List<StateLine> lines(Kind kind) {
    return lines.stream().filter(line -> line.kind() == kind).toList();
  }

  /** Returns the last line with the given kind and {@linkplain StateLine#name name}. */
  public Optional<StateLine> find(Kind kind, String name) {
    return Optional.ofNullable(byName.getOrDefault(kind, Map.of()).get(name));
  }

  /** Returns whether the file has a line with the given kind and name. */
  public boolean has(Kind kind, String name) {
    return find(kind, name).isPresent();
  }

  /** Returns the ACLs of each user in file order, sorted by user. Incomplete lines are ignored. */
  public Map<String, Set<Acl>> acls() {
    Map<String, Set<Acl>> acls = new TreeMap<>();
    for (StateLine line : lines) {
      List<String> tokens = line.arguments();
      if ((line.kind() == Kind.ALLOW || line.kind() == Kind.DENY) && tokens.size() >= 4) {
        String host = tokens.size() > 4 ? tokens.get(4) : Acl.ANY;
        acls.computeIfAbsent(line.name(), user -> new LinkedHashSet<>())
            .add(Acl.of(
                line.kind() == Kind.DENY, tokens.get(1), tokens.get(2), tokens.get(3), host));
      }
    }
    return acls;
  }

  /** Returns a new set of the node ids in the lines of a kind, such as {@link Kind#DRAIN}. */
  public SortedSet<Integer> nodeIds(Kind kind) {
    SortedSet<Integer> ids = new TreeSet<>();
    lines(kind).forEach(line -> line.nodeId().ifPresent(ids::add));
    return ids;
  }

  /** Returns whether undeclared users lose their access, unless they are exempt. */
  public boolean revokesUndeclaredUsers() {
    return has(Kind.UNDECLARED, "revoke");
  }

  /** Returns whether a user loses its access once kafka.yaml no longer declares it. */
  public boolean isRevokedIfUndeclared(String user) {
    return revokesUndeclaredUsers()
        && !isExempt(has(Kind.LOGIN, "mutual-tls") ? "CN=" + user : user);
  }

  /** Returns whether an exemption matches a principal, which is given without {@code User:}. */
  public boolean isExempt(String name) {
    return byName.getOrDefault(Kind.EXEMPT, Map.of()).keySet().stream().anyMatch(pattern -> {
      String encoded = URLEncoder.encode(name, UTF_8);
      boolean isPrefix = pattern.length() > 1 && pattern.endsWith("*");
      return isPrefix
          ? encoded.startsWith(pattern.substring(0, pattern.length() - 1))
          : encoded.equals(pattern);
    });
  }

  /**
   * Returns whether the provisioner exempts a principal, without {@code User:}, from default
   * quotas.
   */
  public boolean isUnthrottled(String name) {
    return has(Kind.UNTHROTTLED, URLEncoder.encode(name, UTF_8));
  }

  /** Returns whether the provisioner only reports differences. */
  public boolean isPaused() {
    return has(Kind.CORRECTIONS, "paused");
  }

  /** Returns the reason why the guarantees do not cover a topic, or empty if they cover it. */
  public Optional<String> exemptionOf(String topic) {
    return find(Kind.UNGUARANTEED, topic).map(StateFile::decodeReason);
  }

  private static String decodeReason(StateLine line) {
    String encoded =
        String.join(" ", line.arguments().subList(1, line.arguments().size()));
    try {
      return URLDecoder.decode(encoded, UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return encoded;
    }
  }

  /** Returns the zone of each broker over which the provisioner spreads existing replicas. */
  public Map<Integer, String> racks() {
    Map<Integer, String> racks = new TreeMap<>();
    for (StateLine line : lines(Kind.RACK)) {
      if (line.arguments().size() > 1) {
        line.nodeId().ifPresent(id -> racks.put(id, line.arguments().get(1)));
      }
    }
    return racks;
  }

  /** Returns whether declared topics without a replication factor get missing replicas. */
  public boolean replicatesDeclaredTopics() {
    return replicatesAllTopics() || !lines(Kind.FACTOR).isEmpty();
  }

  /** Returns whether the provisioner adds missing replicas to all topics, as after a scale-up. */
  public boolean replicatesAllTopics() {
    return has(Kind.REPLICATE, ALL_OTHER_TOPICS);
  }
}
