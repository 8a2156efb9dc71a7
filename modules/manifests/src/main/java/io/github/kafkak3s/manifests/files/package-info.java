/** Finds and parses manifest files, and groups them into bundles that are applied together. */
package io.github.kafkak3s.manifests.files;
