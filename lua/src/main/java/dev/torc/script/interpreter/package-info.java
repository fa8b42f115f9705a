/**
 * Runs scripts. {@link dev.torc.script.interpreter.Chunk} is the entry point.
 *
 * <p>A script becomes a tree of small objects: a {@link dev.torc.script.interpreter.Node} for each expression, a
 * {@link dev.torc.script.interpreter.Step} for each statement. The JVM compiles them as it compiles all Java code, so
 * the first run of a script is fast too. Names are resolved in advance: a variable is a slot in the frame of its call.
 */
@NullMarked
package dev.torc.script.interpreter;

import org.jspecify.annotations.NullMarked;
