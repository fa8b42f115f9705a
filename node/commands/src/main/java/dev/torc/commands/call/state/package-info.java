/** Typed per-server, per-client and per-loop state, so that those classes need no field for each feature. */
@NullMarked
package dev.torc.commands.call.state;

import org.jspecify.annotations.NullMarked;
