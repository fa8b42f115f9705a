package dev.torc.sql.keys;

import java.io.Serializable;

/**
 * What one query may take. The constructor throws {@link IllegalArgumentException} for a limit below 1.
 *
 * @param rows of the result; further rows are left out
 * @param keysPerSecond that all nodes together look at
 * @param sample how many keys are read to find the columns of a pattern's table
 */
public record Limits(int timeoutSeconds, int rows, int keysPerSecond, int sample) implements Serializable {
    public static final Limits DEFAULT = new Limits(60, 1000, 100_000, 1000);

    public Limits {
        requirePositive("timeout", timeoutSeconds);
        requirePositive("rows", rows);
        requirePositive("rate", keysPerSecond);
        requirePositive("sample", sample);
    }

    private static void requirePositive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " " + value + " (expected: 1 or more)");
        }
    }
}
