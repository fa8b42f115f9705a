package dev.torc.commands.feature.region.state;

/**
 * When a key expires, and who said so last.
 *
 * @param stamp of the command that set the time
 * @param atMs Unix milliseconds or {@link #NEVER}
 */
public record Expiry(long stamp, long atMs) implements Comparable<Expiry> {
    /** Stands for no expiry time. */
    public static final long NEVER = -1;

    @Override
    public int compareTo(Expiry other) {
        int byStamp = Long.compare(stamp, other.stamp);
        return byStamp != 0 ? byStamp : Long.compareUnsigned(atMs, other.atMs);
    }

    public boolean isOver(long nowMs) {
        return atMs != NEVER && nowMs > atMs;
    }
}
