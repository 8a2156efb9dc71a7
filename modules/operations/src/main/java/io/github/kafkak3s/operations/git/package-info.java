/**
 * Git access: finds the deployed commit and its manifests, so that a change can be compared with
 * them.
 */
package io.github.kafkak3s.operations.git;
