package io.github.kafkak3s.core.kafka;

/**
 * The settings that make Kafka in a generated pod reload its certificates for each new connection.
 */
public final class CertificateReload {
  /** The property that selects Kafka's SSL engine factory (KIP-519). */
  public static final String ENGINE_FACTORY_PROPERTY = "ssl.engine.factory.class";

  /**
   * The factory class in {@code node.jar}. It treats {@code ssl.keystore.location} as a directory.
   */
  public static final String ENGINE_FACTORY_CLASS = "io.github.kafkak3s.node.MountedCertificate";

  private CertificateReload() {}
}
