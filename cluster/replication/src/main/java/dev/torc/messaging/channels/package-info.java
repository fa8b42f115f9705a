/**
 * Messages from server to server: what is published on one reaches the subscribers of the others. A server asks those
 * whose messages it wants, by TORC MESSAGES on their ordinary ports, and is to them a subscriber like any other.
 */
@NullMarked
package dev.torc.messaging.channels;

import org.jspecify.annotations.NullMarked;
