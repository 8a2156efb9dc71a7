/** Keeps users, passwords, ACLs and quotas as declared. */
package io.github.kafkak3s.provision.access;
