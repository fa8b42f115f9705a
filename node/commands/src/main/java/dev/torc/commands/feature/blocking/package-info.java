/** Interest of clients in single keys: keys that they watch (WATCH), wait for (BLPOP) or load (FETCH). */
@NullMarked
package dev.torc.commands.feature.blocking;

import org.jspecify.annotations.NullMarked;
