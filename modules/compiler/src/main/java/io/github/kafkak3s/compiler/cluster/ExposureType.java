package io.github.kafkak3s.compiler.cluster;

/** The mechanism that forwards connections from external clients to the brokers. */
public enum ExposureType {
  /** A NodePort Service, reachable on every Kubernetes node. */
  NODE_PORT,
  /**
   * A LoadBalancer Service handled by K3s ServiceLB, which opens the port on every Kubernetes node.
   */
  SERVICE_LB,
  /** A LoadBalancer Service with its own IP address. */
  LOAD_BALANCER,
  /** Traefik, which routes by the host name in the client's TLS handshake (SNI). */
  TRAEFIK,
  /** TLSRoutes of the Gateway API, which also route by SNI. */
  TLS_ROUTE
}
