/**
 * The code that runs in Kafka's pods, packaged as {@code node.jar}. It targets Java 11 and depends
 * only on libraries in the Kafka image.
 *
 * <p>This package has only the entry points, because committed bundles contain their names: the
 * format guard ({@link io.github.kafkak3s.node.EmptyDisk}), the Java agent
 * ({@link io.github.kafkak3s.node.NodeAgent}) and the classes that Kafka's config names.
 */
package io.github.kafkak3s.node;
