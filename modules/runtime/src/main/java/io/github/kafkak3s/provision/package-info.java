/**
 * The provisioner: applies topics, users and features to a running cluster, and moves replicas when
 * brokers are added or removed. Start reading at {@link io.github.kafkak3s.provision.Provision}.
 *
 * <p>It runs in the JVM of the Kafka image with that image's client jars, so it is written for Java
 * 11 and depends only on kafka-clients 3.9 or later.
 */
package io.github.kafkak3s.provision;
