/**
 * Near caches with bounded staleness. Internal, like {@link dev.torc.client.node}.
 *
 * <p>Reading order: {@link dev.torc.client.near.Confirmation} (how long a value may be served),
 * {@link dev.torc.client.near.Tracker} (invalidations from one primary), {@link dev.torc.client.near.NearCache},
 * {@link dev.torc.client.near.NearCaches}.
 */
@NullMarked
package dev.torc.client.near;

import org.jspecify.annotations.NullMarked;
