/**
 * Translates memcached requests and replies for Torc or memcached backends. {@link dev.torc.proxy.memcached.Translator}
 * is the entry point; its caller parses, authenticates and sends.
 */
@NullMarked
package dev.torc.proxy.memcached;

import org.jspecify.annotations.NullMarked;
