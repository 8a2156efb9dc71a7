/** Keeps topics and their defaults as declared. */
package io.github.kafkak3s.provision.topics;
