/**
 * Client-side caching (CLIENT TRACKING): clients with near caches are told when keys change.
 *
 * <p>By default the server remembers which client has read which key, in
 * {@link dev.torc.commands.feature.tracking.TrackedKeys} of each partition, until it has announced a change. In
 * broadcast mode it remembers nothing, and announces all keys with a client's prefixes.
 */
@NullMarked
package dev.torc.commands.feature.tracking;

import org.jspecify.annotations.NullMarked;
