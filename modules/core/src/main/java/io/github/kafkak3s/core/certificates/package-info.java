/**
 * A small certificate authority (CA) and the formats that Kafka reads: PEM and PKCS #12. The API
 * uses only JDK types. Bouncy Castle encodes the certificates, and is loaded only when a
 * certificate is signed.
 */
package io.github.kafkak3s.core.certificates;
