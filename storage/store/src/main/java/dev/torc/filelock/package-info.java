/**
 * Gives a folder to one owner at a time, by a lock on a file in it. The journal, the SSD's file, a node's folder and a
 * manager's folder use {@link dev.torc.filelock.LockedFile}.
 */
@NullMarked
package dev.torc.filelock;

import org.jspecify.annotations.NullMarked;
