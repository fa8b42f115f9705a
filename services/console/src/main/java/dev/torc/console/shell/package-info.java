/** Runs any command over HTTP on the node that owns its key, and serves command documentation. */
@NullMarked
package dev.torc.console.shell;

import org.jspecify.annotations.NullMarked;
