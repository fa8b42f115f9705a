/** The key that a cluster's processes derive from its password, and the rules for using it between them. */
@NullMarked
package dev.torc.transport.peer;

import org.jspecify.annotations.NullMarked;
