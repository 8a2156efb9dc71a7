/** The restic repository: its snapshots and manifests, their selection and their expiry. */
package io.github.kafkak3s.backup.repository;
