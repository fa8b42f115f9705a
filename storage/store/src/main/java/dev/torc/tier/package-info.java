/**
 * Values on an SSD. {@link dev.torc.tier.ValueLog} writes them to a {@link dev.torc.tier.Drive} in the order in which
 * they come, and finds them by their position. It knows nothing of keys. The package starts no thread, and gets time
 * and drive from its caller.
 */
@NullMarked
package dev.torc.tier;

import org.jspecify.annotations.NullMarked;
