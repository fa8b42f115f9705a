/** Any command over HTTP, sent to the node that has its key, and what the servers say about their commands. */
@NullMarked
package dev.torc.console.shell;

import org.jspecify.annotations.NullMarked;
