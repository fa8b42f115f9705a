/**
 * Features that have state, one package each with the state and its commands. A feature finds its state by a
 * {@link dev.torc.commands.call.state.StateKey}, so a new one changes no other.
 *
 * <p>The packages {@code server}, {@code connection}, {@code cluster} and {@code memcached} inspect and control the
 * other features. No other feature and no command group in {@code data} uses them.
 */
@NullMarked
package dev.torc.commands.feature;

import org.jspecify.annotations.NullMarked;
