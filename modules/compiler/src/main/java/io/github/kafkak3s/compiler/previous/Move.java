package io.github.kafkak3s.compiler.previous;

/**
 * The move of a bundle from another output directory.
 *
 * @param revision the commit that has the bundle at its old path
 * @param from the old directory, relative to the root of its repository
 * @param to the new directory, relative to the root of its repository
 */
public record Move(String revision, String from, String to) {}
