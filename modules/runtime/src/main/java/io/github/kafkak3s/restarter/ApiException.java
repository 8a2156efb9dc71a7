package io.github.kafkak3s.restarter;

/** A request to the Kubernetes API that failed. The message is a complete log line. */
final class ApiException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int statusCode;
  private final String serverMessage;

  /** Creates the exception for a response with an error status. */
  ApiException(String request, int statusCode, String serverMessage) {
    super("The Kubernetes API answered " + request + " with " + statusCode + ": " + serverMessage);
    this.statusCode = statusCode;
    this.serverMessage = serverMessage;
  }

  /** Creates the exception for a request without a usable response. */
  ApiException(String server, Exception cause) {
    super("Cannot reach the Kubernetes API at " + server + ": " + cause, cause);
    this.statusCode = 0;
    this.serverMessage = "";
  }

  /** Returns the HTTP status code, or 0 if there was no response. */
  int statusCode() {
    return statusCode;
  }

  String serverMessage() {
    return serverMessage;
  }
}
