package io.github.kafkak3s.compiler.render;

import java.util.Map;

/**
 * A Kubernetes object that is ready to be written.
 *
 * @param fileName the output file name, without a directory
 * @param tree the object as maps, lists and scalars; quantities are strings
 */
public record RenderedObject(String fileName, Map<String, Object> tree) {}
