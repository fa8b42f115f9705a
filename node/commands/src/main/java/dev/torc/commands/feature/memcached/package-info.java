/**
 * Memcached's commands on the same data as Redis's. {@code MEMCACHED key request [data]} runs one request for one key
 * and replies with the bytes that a memcached client expects. The memcached port and proxies call it.
 */
@NullMarked
package dev.torc.commands.feature.memcached;

import org.jspecify.annotations.NullMarked;
