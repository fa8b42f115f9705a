/**
 * The discovery part of Redis Sentinel's protocol, which leads clients to the proxy on the primary's machine. It
 * monitors nothing and decides nothing. The port needs no login, so this package reaches neither nodes nor passwords.
 */
@NullMarked
package dev.torc.proxy.sentinel;

import org.jspecify.annotations.NullMarked;
