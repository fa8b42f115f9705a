package dev.torc.proxy.client;

import java.util.List;
import java.util.Locale;

/** A channel or pattern that a client subscribes to. Each character of the name is one byte. */
record Subscription(Kind kind, String name) {
    /** The beginnings of the channels of key-space events. */
    private static final List<String> EVENTS = List.of(
            "__keyspace@",
            "__keyevent@",
            "__subkeyspace@",
            "__subkeyevent@",
            "__subkeyspaceitem@",
            "__subkeyspaceevent@");

    /** About how many bytes of the heap a subscription takes besides its name. */
    private static final int OVERHEAD_BYTES = 200;

    enum Kind {
        CHANNEL(""),
        PATTERN("p"),
        SHARD_CHANNEL("s");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }

        /** Returns the kind that a command, a confirmation or a message is about, by its name in lower case. */
        static Kind of(String word) {
            return word.startsWith("p")
                    ? PATTERN
                    : word.startsWith("s") && !word.startsWith("sub") ? SHARD_CHANNEL : CHANNEL;
        }

        String confirmation(boolean subscribes) {
            return prefix + (subscribes ? "subscribe" : "unsubscribe");
        }

        String command(boolean subscribes) {
            return confirmation(subscribes).toUpperCase(Locale.ROOT);
        }
    }

    static boolean isEvent(String channel) {
        return EVENTS.stream().anyMatch(channel::startsWith);
    }

    /** Whether key-space events may match. A node tells only its own subscribers of them. */
    boolean hearsEvents() {
        if (kind != Kind.PATTERN) {
            return kind == Kind.CHANNEL && isEvent(name);
        }
        String fixed = name.split("[*?\\[\\\\]", 2)[0];
        return isEvent(fixed) || EVENTS.stream().anyMatch(events -> events.startsWith(fixed));
    }

    static long heapBytes(int nameLength) {
        return (long) OVERHEAD_BYTES + nameLength;
    }
}
