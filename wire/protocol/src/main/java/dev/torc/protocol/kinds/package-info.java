/**
 * Derives shield suggestions from the kinds of keys in {@code SHIELD SUGGEST KINDS}. Tools apply the same logic to a
 * whole cluster, because a lock on one node rules out a pattern that another would suggest.
 */
@NullMarked
package dev.torc.protocol.kinds;

import org.jspecify.annotations.NullMarked;
