/** Tests of clients of a cluster's nodes. */
@NullMarked
package dev.torc.nodes;

import org.jspecify.annotations.NullMarked;
