package io.github.kafkak3s.node.peers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The file that the Kafka container mounts as {@code /etc/hosts}. It begins with a copy of the
 * kubelet's entries, including {@code hostAliases}, and ends with a section for the peers.
 */
final class HostsFile {
  private static final String SECTION_START =
      "\n# The last known addresses of the other Kafka nodes, maintained by node.jar.\n";

  /** The length of the longest IPv6 address. A new address then moves no other line. */
  private static final int ADDRESS_WIDTH = 45;

  private final Path file;
  private final String kubeletSection;
  private final List<String> kubeletWords;
  private String peerSection;

  HostsFile(Path file) throws IOException {
    this.file = file;
    String text = Files.readString(file, ISO_8859_1);
    int start = text.contains(SECTION_START) ? text.indexOf(SECTION_START) : text.length();
    this.kubeletSection = text.substring(0, start);
    this.kubeletWords = List.of(kubeletSection.split("\\s+"));
    this.peerSection = text.substring(start);
  }

  /** Returns whether the kubelet's entries contain a name. */
  boolean hasFixedEntry(String host) {
    return kubeletWords.contains(host);
  }

  /** Returns the addresses in the peers' section, by host name. */
  Map<String, List<String>> peers() {
    Map<String, List<String>> peers = new LinkedHashMap<>();
    for (String line : peerSection.split("\n")) {
      String[] words = line.split(" +");
      if (words.length == 2) {
        peers.computeIfAbsent(words[1], any -> new ArrayList<>()).add(words[0]);
      }
    }
    return peers;
  }

  /**
   * Replaces the peers' section if it has changed. The file is overwritten in place, because a
   * mount does not follow a rename. It is never emptied, because Kafka can read it at any time.
   */
  void replacePeers(Map<String, List<String>> peers) throws IOException {
    StringBuilder text = new StringBuilder(SECTION_START);
    peers.forEach((host, addresses) -> {
      for (String address : addresses) {
        text.append(String.format("%-" + ADDRESS_WIDTH + "s %s\n", address, host));
      }
    });
    if (peerSection.contentEquals(text)) {
      return;
    }
    // Blank lines cover the rest of a longer section until the file is truncated.
    String padding = "\n".repeat(Math.max(0, peerSection.length() - text.length()));
    try (RandomAccessFile output = new RandomAccessFile(file.toFile(), "rw")) {
      output.seek(kubeletSection.length());
      output.write((text + padding).getBytes(ISO_8859_1));
      output.setLength((long) kubeletSection.length() + text.length());
    }
    peerSection = text.toString();
  }
}
