package io.github.kafkak3s.operations.status.model;

/**
 * The errors of the operating system whose text depends on the C library. Confluent's images have
 * glibc, and Apache's images have musl.
 */
public enum SystemError {
  IO("[Ii]nput/output error", "I/O error"),
  /** Before version 1.2.6, musl has no text for this error, and prints its fallback. */
  DAMAGED_FILE_SYSTEM("Structure needs cleaning", "No error information|Data consistency error"),
  NOT_CONNECTED("Transport endpoint is not connected", "Socket not connected"),
  DISK_QUOTA("Disk quota exceeded", "Quota exceeded"),
  OPEN_FILE_LIMIT("Too many open files", "No file descriptors available"),
  NO_MEMORY("Cannot allocate memory", "Out of memory"),
  ADDRESS_IN_USE("Address already in use", "Address in use"),
  ADDRESS_NOT_AVAILABLE("Cannot assign requested address", "Address not available"),
  DNS_UNAVAILABLE("Temporary failure in name resolution", "(?<![.!?] )Try again");

  /** The texts of musl are common phrases, so they count only at the end of a message. */
  private static final String END_OF_MESSAGE = "(?=\\.?(?m:$)|[)']| \\(|\\.?, because of )";

  private final String regex;

  SystemError(String glibc, String musl) {
    this.regex = glibc + "|(?:" + musl + ")" + END_OF_MESSAGE;
  }

  /** Returns a regular expression for both wordings, without capturing groups. */
  public String regex() {
    return regex;
  }
}
