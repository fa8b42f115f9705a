/** The handler API: the call with its arguments, keys and reply, the server, and the registry. */
@NullMarked
package dev.torc.commands.call;

import org.jspecify.annotations.NullMarked;
