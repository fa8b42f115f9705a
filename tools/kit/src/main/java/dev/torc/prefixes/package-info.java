/** {@code torc prefixes}: sums the nodes' figures by key prefix. {@link dev.torc.store.prefixes} defines a prefix. */
@NullMarked
package dev.torc.prefixes;

import org.jspecify.annotations.NullMarked;
