/**
 * Renders a resolved cluster as Kubernetes objects, with one side-effect-free renderer per kind,
 * then applies the user's JSON patches. The objects are returned as trees of maps, lists and
 * scalars; no files are read or written.
 */
package io.github.kafkak3s.compiler.render;
