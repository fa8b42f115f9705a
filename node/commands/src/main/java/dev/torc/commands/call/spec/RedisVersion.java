package dev.torc.commands.call.spec;

/** The version of Redis that Torc is compatible with. */
public final class RedisVersion {
    /**
     * The version that clients and tools see in INFO, HELLO, LOLWUT and snapshots, so that they use the commands that
     * Torc has.
     */
    public static final String TEXT = "8.8.0";

    /** The same with a byte for each part, as scripts see it. */
    public static final int NUMBER = 0x080800;

    private RedisVersion() {}
}
