/**
 * The advice that several checks share, and the tables of known error messages. Only
 * {@code PodDeletion} may suggest deleting or restarting a pod. Advice that mounts, deletes,
 * replaces or formats something must be listed in tools/advice-audit.md.
 */
package io.github.kafkak3s.operations.status.advice;
