/**
 * Decisions for local reads: which node is nearest, and how a client's requests keep their order between that node and
 * the primary. Each object belongs to one event loop.
 */
@NullMarked
package dev.torc.proxy.zone;

import org.jspecify.annotations.NullMarked;
