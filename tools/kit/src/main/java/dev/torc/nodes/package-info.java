/** Clients for a cluster's nodes: ask them, read what they measure, and write keys to the primaries of their slots. */
@NullMarked
package dev.torc.nodes;

import org.jspecify.annotations.NullMarked;
