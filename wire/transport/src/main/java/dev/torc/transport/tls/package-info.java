/**
 * TLS for every transport. A {@code TlsConnection} sits between a socket and its handler, on the same event loop as
 * plain connections. BoringSSL or the JDK encrypts the records; neither is loaded until TLS is configured.
 */
@NullMarked
package dev.torc.transport.tls;

import org.jspecify.annotations.NullMarked;
