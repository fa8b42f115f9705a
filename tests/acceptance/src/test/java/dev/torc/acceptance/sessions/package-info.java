/** Tests of clients that have their own sessions behind a proxy. */
@NullMarked
package dev.torc.acceptance.sessions;

import org.jspecify.annotations.NullMarked;
