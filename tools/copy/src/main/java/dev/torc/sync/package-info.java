/**
 * {@code torc sync}: copies a server's keys into another one and follows its changes.
 *
 * <p>A change reaches the target in one of two ways. A command is replayed at the target if that is possible. Otherwise
 * its keys are fetched from the source ({@link dev.torc.sync.Follower}).
 */
@NullMarked
package dev.torc.sync;

import org.jspecify.annotations.NullMarked;
