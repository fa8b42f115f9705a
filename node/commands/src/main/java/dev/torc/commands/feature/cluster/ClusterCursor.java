package dev.torc.commands.feature.cluster;

import dev.torc.commands.feature.hosting.ScanCursor;
import dev.torc.store.hashing.Slots;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The cursor of CLUSTERSCAN, written <code>process-{tag}-position</code>. The tag hashes to the slot, so clients send
 * the cursor to the slot's node like a key.
 *
 * <p>A proxy keeps the cursor in a number, which has room for three digits of the process. It writes a tilde before the
 * position. Servers that would not know themselves by these digits refuse such a cursor.
 *
 * @param process names the process in whose order of keys the position counts; {@code 0} at the start of a slot;
 *     {@code r} and a mark in a {@link RuledScan}
 * @param position a cursor of SCAN within the slot
 */
public record ClusterCursor(String process, int slot, long position) {
    private static final Pattern FORM = Pattern.compile("([^{}]*)-\\{[^}]*}-~?(\\d{1,18})");
    private static final int SHORT_DIGITS = 3;

    private static final Pattern OF_RULES = Pattern.compile("r\\d{1,6}");

    public static ClusterCursor ofRules(int mark, int slot, long position) {
        return new ClusterCursor("r" + mark, slot, position);
    }

    public boolean isOfRules() {
        return OF_RULES.matcher(process).matches();
    }

    public int ruleMark() {
        return Integer.parseInt(process.substring(1));
    }

    int ruleIndex() {
        return ScanCursor.ruleIndex(ruleMark());
    }

    static ClusterCursor startOf(int slot) {
        return new ClusterCursor("0", slot, 0);
    }

    /** Returns null if the text is no cursor. */
    public static @Nullable ClusterCursor parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? new ClusterCursor(parts.group(1), Slots.ofLatin1(text), Long.parseLong(parts.group(2)))
                : null;
    }

    /** Returns whether the position counts in the order of a process. */
    boolean isOf(String otherProcess) {
        return process.length() >= SHORT_DIGITS && otherProcess.startsWith(process);
    }

    /** Returns the first digits of the process as a number below 4,096. */
    public int shortProcess() {
        return HexFormat.fromHexDigits(process, 0, Math.min(process.length(), SHORT_DIGITS));
    }

    /** Returns a proxy's cursor. */
    public static String shortText(int shortProcess, int slot, long position) {
        return HexFormat.of().toHexDigits(shortProcess, SHORT_DIGITS) + "-{" + Slots.tagFor(slot) + "}-~" + position;
    }

    public String text() {
        return process + "-{" + Slots.tagFor(slot) + "}-" + position;
    }
}
