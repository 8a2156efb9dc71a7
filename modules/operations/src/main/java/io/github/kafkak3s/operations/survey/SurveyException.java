package io.github.kafkak3s.operations.survey;

/** Thrown if a Kubernetes cluster cannot be read or cannot hold Kafka. The message has the help. */
public final class SurveyException extends Exception {
  private static final long serialVersionUID = 1L;

  SurveyException(String message) {
    super(message);
  }

  SurveyException(String message, Throwable cause) {
    super(message, cause);
  }
}
