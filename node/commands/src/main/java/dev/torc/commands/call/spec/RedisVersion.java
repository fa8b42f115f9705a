package dev.torc.commands.call.spec;

import dev.torc.settings.Settings;

/** The version of Redis that Torc is compatible with. */
public final class RedisVersion {
    /** The version whose commands Torc has. Snapshots name it, and clients see it unless a setting tells another. */
    public static final String TEXT = "8.8.0";

    private RedisVersion() {}

    /** Returns the version that clients see in INFO, HELLO, LOLWUT and scripts. */
    public static String toldBy(Settings settings) {
        return settings.server.redisVersion.isSet() ? settings.server.redisVersion.value() : TEXT;
    }

    /** Returns a version with a byte for each part, as scripts see it. */
    public static int number(String version) {
        int number = 0;
        for (String part : version.split("\\.", -1)) {
            number = number << Byte.SIZE | Integer.parseInt(part);
        }
        return number;
    }
}
