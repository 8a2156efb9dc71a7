package io.github.kafkak3s.core.kafka;

/** The setting that makes Kafka in a generated pod reject tokens with the name of a super user. */
public final class TokenValidation {
  /** The property that selects the validator, without the prefix of its listener. */
  public static final String HANDLER_PROPERTY = "oauthbearer.sasl.server.callback.handler.class";

  /** The class in {@code node.jar}, which extends Kafka's own validator. */
  public static final String HANDLER_CLASS = "io.github.kafkak3s.node.TokenValidator";

  private TokenValidation() {}
}
