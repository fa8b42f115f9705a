package dev.torc.journal;

/**
 * The part of the log that one primary has written. After a crash, a log continues at its torn end, although a replica
 * may have the lost frames. So the same positions get different contents. If two logs have a common epoch, they are the
 * same up to the point where it ends in either log.
 *
 * @param number grows with each epoch of a log; a cluster's manager sets it
 * @param id random number that no other epoch has; never 0
 */
public record Epoch(long number, long id) {
    /** The epoch of an empty log and of files in version 1. */
    public static final Epoch NONE = new Epoch(0, 0);

    @Override
    public String toString() {
        return number + "-" + Long.toHexString(id);
    }
}
