/**
 * Kinds of keys, as {@code SHIELD SUGGEST KINDS} tells them, and the rules of the shield that they call for. A server
 * judges its own kinds. A tool judges those of a whole cluster in the same way, since a lock at one node speaks against
 * a pattern that another would propose.
 */
@NullMarked
package dev.torc.protocol.kinds;

import org.jspecify.annotations.NullMarked;
