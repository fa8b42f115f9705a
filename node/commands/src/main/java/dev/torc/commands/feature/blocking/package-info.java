/** Tracks the keys that clients watch (WATCH), block on (BLPOP) or load (FETCH). */
@NullMarked
package dev.torc.commands.feature.blocking;

import org.jspecify.annotations.NullMarked;
