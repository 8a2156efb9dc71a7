/** Checks of the Kafka settings that applications have in the manifests. */
package io.github.kafkak3s.lint.rules.clients;
