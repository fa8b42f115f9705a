/**
 * The CRDT for replicated keys. {@link dev.torc.commands.feature.region.state.KeyState} applies local commands,
 * {@link dev.torc.commands.feature.region.state.Merge} joins two regions' states, and
 * {@link dev.torc.commands.feature.region.state.StateFormat} serializes them. It depends on no store, clock or network,
 * so tests can run thousands of histories.
 */
@NullMarked
package dev.torc.commands.feature.region.state;

import org.jspecify.annotations.NullMarked;
