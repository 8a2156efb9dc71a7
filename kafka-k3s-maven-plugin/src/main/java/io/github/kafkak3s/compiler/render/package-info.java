/**
 * Renders a resolved cluster as Kubernetes objects, with one side-effect-free renderer per kind,
 * then applies the user's JSON patches. The result is plain trees; no files are read or written.
 */
package io.github.kafkak3s.compiler.render;
