/**
 * States that features keep for a server, a client or an event loop. So these classes need no field for each feature.
 */
@NullMarked
package dev.torc.commands.call.state;

import org.jspecify.annotations.NullMarked;
