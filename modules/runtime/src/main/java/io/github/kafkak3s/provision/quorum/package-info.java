/** Adds controllers to the quorum, and raises feature levels. */
package io.github.kafkak3s.provision.quorum;
