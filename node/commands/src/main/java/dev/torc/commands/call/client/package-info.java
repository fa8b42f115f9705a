/** Per-client state: options, queued commands, and messages from other threads. */
@NullMarked
package dev.torc.commands.call.client;

import org.jspecify.annotations.NullMarked;
