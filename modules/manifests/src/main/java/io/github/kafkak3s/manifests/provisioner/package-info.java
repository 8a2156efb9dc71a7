/** The plugin's only reader of the provisioner's state file. */
package io.github.kafkak3s.manifests.provisioner;
