package dev.torc.topology;

import java.nio.charset.StandardCharsets;

/**
 * The value at {@link Paths#MANAGER}, which the active manager renews.
 *
 * @param confirmsState false while the manager cannot rule out that the tree was restored from an older copy
 */
public record ActiveManager(String id, boolean confirmsState) {
    private static final String CONFIRMED = "torc-manager 1 ";

    /** Older managers only compare the value with their own, so they need not know version 2. */
    public byte[] encode() {
        String text = confirmsState ? CONFIRMED + id : "torc-manager 2 " + id + " unconfirmed";
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the name of the manager that wrote a value. */
    public static String idIn(byte[] value) {
        return new String(value, StandardCharsets.US_ASCII).replaceFirst("(?s)torc-manager \\d+ (\\S+).*", "$1");
    }

    public static boolean isConfirmation(byte[] value) {
        return new String(value, StandardCharsets.US_ASCII).startsWith(CONFIRMED);
    }
}
