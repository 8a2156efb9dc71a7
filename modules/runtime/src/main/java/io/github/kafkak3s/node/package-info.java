/**
 * The code that runs in Kafka's pods, packaged as {@code node.jar}: the format guard
 * ({@link io.github.kafkak3s.node.EmptyDisk}), the Java agent
 * ({@link io.github.kafkak3s.node.NodeAgent}) and certificate reloading
 * ({@link io.github.kafkak3s.node.MountedCertificate}). It targets Java 11 and depends only on
 * libraries in the Kafka image.
 */
package io.github.kafkak3s.node;
