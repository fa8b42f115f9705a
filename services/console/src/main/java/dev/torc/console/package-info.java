/**
 * The web console and its HTTP API, which act with the logged-in user's permissions. {@link dev.torc.console.Console}
 * wires the parts together.
 */
@NullMarked
package dev.torc.console;

import org.jspecify.annotations.NullMarked;
