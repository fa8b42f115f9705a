/**
 * Operator requests, each a pure function from one topology to the next. The requester commits the result by
 * compare-and-set, and the active manager converges on it.
 */
@NullMarked
package dev.torc.topology.operator;

import org.jspecify.annotations.NullMarked;
