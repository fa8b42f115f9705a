/** Lists the keys changed since a position, so that a near cache survives a reconnect. */
@NullMarked
package dev.torc.nearcache;

import org.jspecify.annotations.NullMarked;
