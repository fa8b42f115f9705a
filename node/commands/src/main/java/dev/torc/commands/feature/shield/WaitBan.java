package dev.torc.commands.feature.shield;

/**
 * The time for which a connection does not wait for loads, because its wait has held up a pool's SET. The signs of that
 * can mislead, so the first ban is short. It grows while the connection keeps holding up SETs.
 */
public final class WaitBan {
    private static final long MIN_MS = 500;
    private static final long MAX_MS = 60_000;

    private long untilMs;
    private long lengthMs;

    public void impose(long nowMs) {
        boolean isRepeat = lengthMs != 0 && nowMs - untilMs <= 4 * lengthMs;
        lengthMs = isRepeat ? Math.min(4 * lengthMs, MAX_MS) : MIN_MS;
        untilMs = nowMs + lengthMs;
    }

    public boolean holds(long nowMs) {
        return lengthMs != 0 && nowMs < untilMs;
    }
}
