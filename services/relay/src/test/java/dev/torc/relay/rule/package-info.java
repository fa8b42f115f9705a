/**
 * The one rule of invalidation, as a random client that checks it. The same client plays against simulated regions and
 * against processes with a real broker.
 */
@NullMarked
package dev.torc.relay.rule;

import org.jspecify.annotations.NullMarked;
