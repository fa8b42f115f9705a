/**
 * Translates memcached's requests for the nodes, and the nodes' replies back. The nodes are Torc's, or memcached
 * servers. {@link dev.torc.proxy.memcached.Translator} is the only way in. Its caller has parsed the request and let
 * the client in, and does the sending.
 */
@NullMarked
package dev.torc.proxy.memcached;

import org.jspecify.annotations.NullMarked;
