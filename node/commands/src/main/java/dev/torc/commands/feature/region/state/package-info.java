/**
 * What regions know of a key in replicate mode, as plain objects:
 * {@link dev.torc.commands.feature.region.state.KeyState} has what commands do to it,
 * {@link dev.torc.commands.feature.region.state.Merge} joins what two regions know, and
 * {@link dev.torc.commands.feature.region.state.StateFormat} writes it as bytes. Nothing here knows a store, a clock or
 * a network, so that a test can play thousands of lives.
 */
@NullMarked
package dev.torc.commands.feature.region.state;

import org.jspecify.annotations.NullMarked;
