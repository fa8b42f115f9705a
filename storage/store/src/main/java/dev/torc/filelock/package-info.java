/**
 * Exclusive directory locks. The journal, the SSD tier, nodes and managers use {@link dev.torc.filelock.LockedFile}.
 */
@NullMarked
package dev.torc.filelock;

import org.jspecify.annotations.NullMarked;
