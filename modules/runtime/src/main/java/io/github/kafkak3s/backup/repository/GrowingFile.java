package io.github.kafkak3s.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Reads a text file while another process appends to it. */
final class GrowingFile {
  private final Path file;
  private long position;

  GrowingFile(Path file) {
    this.file = file;
  }

  /** Returns the lines that have been completed since the previous call. */
  List<String> readNewLines() throws IOException {
    try (SeekableByteChannel channel = Files.newByteChannel(file);
        InputStream in = Channels.newInputStream(channel.position(position))) {
      byte[] bytes = in.readAllBytes();
      int length = bytes.length;
      while (length > 0 && bytes[length - 1] != '\n') {
        length--;
      }
      position += length;
      return new String(bytes, 0, length, UTF_8).lines().collect(Collectors.toList());
    }
  }
}
