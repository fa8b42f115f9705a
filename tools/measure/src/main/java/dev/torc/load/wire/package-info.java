/**
 * Connections for load generators. Reply scanners parse as little as possible, so that the client is not the
 * bottleneck.
 */
@NullMarked
package dev.torc.load.wire;

import org.jspecify.annotations.NullMarked;
