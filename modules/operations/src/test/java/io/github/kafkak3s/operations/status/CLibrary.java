package io.github.kafkak3s.operations.status;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rewrites a log as if Kafka's image had a given C library. */
enum CLibrary {
  GLIBC,
  MUSL;

  record Wording(String glibc, String musl) {}

  /** The output of {@code strerror} and {@code gai_strerror} in glibc 2.36 and musl 1.2.3. */
  static final List<Wording> WORDINGS = List.of(
      new Wording("Input/output error", "I/O error"),
      new Wording("Cannot allocate memory", "Out of memory"),
      new Wording("Device or resource busy", "Resource busy"),
      new Wording("Too many open files", "No file descriptors available"),
      new Wording("Address already in use", "Address in use"),
      new Wording("Cannot assign requested address", "Address not available"),
      new Wording("Network is unreachable", "Network unreachable"),
      new Wording("Transport endpoint is not connected", "Socket not connected"),
      new Wording("Connection timed out", "Operation timed out"),
      new Wording("No route to host", "Host is unreachable"),
      new Wording("Structure needs cleaning", "No error information"),
      new Wording("Disk quota exceeded", "Quota exceeded"),
      new Wording("Name or service not known", "Name does not resolve"),
      new Wording("Temporary failure in name resolution", "Try again"));

  static Stream<String> inBothWordings(String text) {
    return Stream.of(values()).map(library -> library.reword(text)).distinct();
  }

  String reword(String text) {
    String result = text;
    for (Wording wording : WORDINGS) {
      String from = this == MUSL ? wording.glibc : wording.musl;
      String to = this == MUSL ? wording.musl : wording.glibc;
      result = result.replaceAll(Pattern.quote(from) + "\\b", to);
    }
    return result;
  }
}
