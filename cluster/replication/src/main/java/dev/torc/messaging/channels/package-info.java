/** Pub/sub across servers. A server subscribes to its peers with TORC MESSAGES on their ordinary ports. */
@NullMarked
package dev.torc.messaging.channels;

import org.jspecify.annotations.NullMarked;
