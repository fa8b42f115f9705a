/**
 * What commands do differently for a proxy's clients that have their own sessions at a cluster's only primary.
 * {@code dev.torc.server.hosting} describes how these sessions move.
 */
@NullMarked
package dev.torc.commands.feature.hosting;

import org.jspecify.annotations.NullMarked;
