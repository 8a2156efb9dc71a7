/** Models Kubernetes DNS resolution for the host names in a bundle. */
package io.github.kafkak3s.manifests.dns;
