package io.github.kafkak3s.faults.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A history on disk, with one event per line. Several processes can append to it at once. */
public final class HistoryFile {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final File file;
  private final List<Event> events = new ArrayList<>();
  private long position;

  public HistoryFile(Path directory) {
    file = directory.resolve("history.txt").toFile();
  }

  public void append(Event event) {
    try (OutputStream out = new FileOutputStream(file, true)) {
      String line = event.getClass().getSimpleName() + " " + JSON.writeValueAsString(event) + "\n";
      out.write(line.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the history up to now, without a line that is still being written. */
  public synchronized History read() {
    long now = System.currentTimeMillis();
    try (RandomAccessFile in = new RandomAccessFile(file, "rw")) {
      byte[] added = new byte[Math.toIntExact(in.length() - position)];
      in.seek(position);
      in.readFully(added);
      String text = new String(added, UTF_8);
      String completeLines = text.substring(0, text.lastIndexOf('\n') + 1);
      for (String line : completeLines.lines().toList()) {
        String[] typeAndFields = line.split(" ", 2);
        Class<?> type = Class.forName(Event.class.getName() + "$" + typeAndFields[0]);
        events.add((Event) JSON.readValue(typeAndFields[1], type));
      }
      position += completeLines.getBytes(UTF_8).length;
      return new History(events, now);
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalStateException("Cannot read " + file, e);
    }
  }
}
