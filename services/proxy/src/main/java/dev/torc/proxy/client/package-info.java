/** The clients of a proxy: parses their requests, sends them to the nodes, and returns the replies in order. */
@NullMarked
package dev.torc.proxy.client;

import org.jspecify.annotations.NullMarked;
