/**
 * Code that runs in child processes on the class path of a Kafka release. It depends only on the
 * JDK and on Kafka's client library, which is not on the plugin's class path.
 */
package io.github.kafkak3s.brokers.local.child;
