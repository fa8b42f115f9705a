package dev.torc.links;

import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A replica's request to follow a primary. Its text is the arguments of {@code TORC FOLLOW}, which are pairs of names
 * and values. Unknown names are ignored, so that newer versions can add some.
 *
 * @param process name of this run of the replica, which no other has
 * @param ip address of the replica, or an empty string for the one that it connects from
 * @param position position up to which it has the journal with these epochs
 * @param copy what it has of an interrupted copy
 * @param takeOver whether the sender is the primary, has paused its clients, and asks the receiver to lead
 * @param formats format level of the replica; 0 for levels 1 and 2, which announce none
 */
public record FollowRequest(
        String process,
        String ip,
        int port,
        int priority,
        long position,
        EpochTable epochs,
        Copy copy,
        boolean takeOver,
        int formats) {
    /** The version of the request itself. Primaries of 1.2.0 refuse any other, so it stays 1. */
    public static final int VERSION = 1;

    /** A longer list of stripes is refused. */
    private static final int STRIPES_MAX = 64;

    /**
     * The part of an interrupted copy that the replica already has.
     *
     * @param process process of the primary, or 0 for none
     * @param lastHashes for each stripe that was begun, the hash up to which the replica has its keys, with the
     *     primary's seed; at least one
     */
    public record Copy(long process, List<Long> lastHashes) {
        public static final Copy NONE = new Copy(0, List.of(0L));
    }

    public List<String> arguments() {
        StringBuilder table = new StringBuilder();
        for (EpochTable.Entry entry : epochs.entries()) {
            table.append(table.isEmpty() ? "" : ",")
                    .append(entry.epoch().number())
                    .append(':')
                    .append(entry.epoch().id())
                    .append(':')
                    .append(entry.firstPosition());
        }
        return List.of(
                "version",
                Integer.toString(VERSION),
                "process",
                process,
                "ip",
                ip,
                "port",
                Integer.toString(port),
                "priority",
                Integer.toString(priority),
                "position",
                Long.toString(position),
                "epochs",
                table.toString(),
                "copy",
                copy.process + ":" + copy.lastHashes.getFirst(),
                "stripes",
                copy.lastHashes.stream().skip(1).map(String::valueOf).collect(Collectors.joining(",")),
                "take-over",
                takeOver ? "yes" : "no",
                "formats",
                Integer.toString(formats));
    }

    /** @throws LinkException if something is missing or wrong, or comes from another version */
    public static FollowRequest parse(List<String> arguments) throws LinkException {
        Map<String, String> named = named(arguments);
        long position = number(named, "position");
        long port = number(named, "port");
        if (position < 0 || port < 0 || port > 65535) {
            throw new LinkException("position " + position + ", port " + port + " (expected: at least 0, 0 to 65535)");
        }
        return new FollowRequest(
                named.getOrDefault("process", ""),
                named.getOrDefault("ip", ""),
                (int) port,
                Math.clamp(number(named, "priority"), 0, Integer.MAX_VALUE),
                position,
                epochs(named.getOrDefault("epochs", "")),
                copy(named.getOrDefault("copy", "0:0"), named.getOrDefault("stripes", "")),
                named.getOrDefault("take-over", "no").equals("yes"),
                formats(named));
    }

    /** Returns the arguments of a request by their names, if it has this {@link #VERSION}. */
    static Map<String, String> named(List<String> arguments) throws LinkException {
        Map<String, String> named = new HashMap<>();
        for (int i = 0; i + 1 < arguments.size(); i += 2) {
            named.put(arguments.get(i), arguments.get(i + 1));
        }
        long version = number(named, "version");
        if (version != VERSION) {
            throw new LinkException("replication protocol " + version + " (expected: " + VERSION + ")");
        }
        return named;
    }

    static int formats(Map<String, String> named) throws LinkException {
        long level = number("formats", named.getOrDefault("formats", "0"));
        if (level < 0 || level > Integer.MAX_VALUE) {
            throw new LinkException("formats " + level + " (expected: a format level)");
        }
        return (int) level;
    }

    private static EpochTable epochs(String text) throws LinkException {
        List<EpochTable.Entry> entries = new ArrayList<>();
        for (String entry : text.isEmpty() ? new String[0] : text.split(",", EpochTable.MAX + 1)) {
            long[] parts = parts(entry, 3);
            entries.add(new EpochTable.Entry(new Epoch(parts[0], parts[1]), parts[2]));
        }
        return Start.table(entries);
    }

    private static Copy copy(String text, String stripes) throws LinkException {
        long[] parts = parts(text, 2);
        List<Long> lastHashes = new ArrayList<>(List.of(parts[1]));
        for (String hash : stripes.isEmpty() ? new String[0] : stripes.split(",", STRIPES_MAX)) {
            lastHashes.add(number("stripes", hash));
        }
        return new Copy(parts[0], List.copyOf(lastHashes));
    }

    private static long[] parts(String text, int count) throws LinkException {
        String[] words = text.split(":", -1);
        if (words.length != count) {
            throw new LinkException("'" + text + "' (expected: " + count + " numbers separated by colons)");
        }
        long[] parts = new long[count];
        for (int i = 0; i < count; i++) {
            parts[i] = number(text, words[i]);
        }
        return parts;
    }

    static long number(Map<String, String> named, String name) throws LinkException {
        return number(name, named.getOrDefault(name, ""));
    }

    private static long number(String what, String text) throws LinkException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new LinkException(what + " '" + text + "' (expected: a number)");
        }
    }
}
