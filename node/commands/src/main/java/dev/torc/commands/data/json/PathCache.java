package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.store.hashing.Xxh3;
import dev.torc.values.json.path.JsonPath;
import dev.torc.values.opaque.OpaqueBytes;
import org.jspecify.annotations.Nullable;

/** The short paths that one event loop has parsed lately. Each has one place, which its hash selects. */
final class PathCache {
    static final JsonPath LEGACY_ROOT = JsonPath.parse(new byte[] {'.'});

    private static final int PLACES = 128;
    private static final int LENGTH_MAX = 128;

    private record Entry(byte[] text, JsonPath path) {}

    private final @Nullable Entry[] entries = new Entry[PLACES];
    private final OpaqueBytes argument = new OpaqueBytes();

    /** Returns the path in argument {@code i}. */
    JsonPath get(Call call, int i) {
        if (call.length(i) > LENGTH_MAX) {
            return JsonPath.parse(call.bytes(i));
        }
        argument.of(call.address(i), call.length(i));
        int place = (int) Xxh3.hash(call.address(i), call.length(i)) & (PLACES - 1);
        Entry entry = entries[place];
        if (entry == null || !isArgument(entry.text)) {
            byte[] text = argument.toArray(0, argument.length());
            entry = new Entry(text, JsonPath.parse(text));
            // A filter may hold a regular expression, which takes far more memory than its text.
            entries[place] = hasFilter(text) ? entries[place] : entry;
        }
        return entry.path;
    }

    private boolean isArgument(byte[] text) {
        if (text.length != argument.length()) {
            return false;
        }
        for (int at = 0; at < text.length; at++) {
            if (text[at] != (byte) argument.getByte(at)) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasFilter(byte[] text) {
        for (byte character : text) {
            if (character == '?') {
                return true;
            }
        }
        return false;
    }
}
