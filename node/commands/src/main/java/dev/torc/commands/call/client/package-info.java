/**
 * The connected clients: what commands know of them, what they have queued, and messages from other threads to them.
 */
@NullMarked
package dev.torc.commands.call.client;

import org.jspecify.annotations.NullMarked;
