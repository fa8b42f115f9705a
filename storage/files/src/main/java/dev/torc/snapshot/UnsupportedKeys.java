package dev.torc.snapshot;

import dev.torc.snapshot.rdb.RdbReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the keys whose values Torc cannot store, and keeps the names of the first ones. Safe for use by several
 * threads.
 */
public final class UnsupportedKeys {
    private static final int NAMED_MAX = 20;
    private static final int NAME_LENGTH_MAX = 100;

    private final List<String> named = new ArrayList<>();
    private long count;

    /** Adds the key that the reader has just read. */
    void add(RdbReader entry, String kind) {
        add(entry.db(), entry.key().toArray(), kind);
    }

    /** @param kind readable description of the value, such as {@code a hash whose fields expire} */
    public synchronized void add(int db, byte[] key, String kind) {
        count++;
        if (named.size() < NAMED_MAX) {
            named.add("'" + shortened(new String(key, StandardCharsets.UTF_8)) + "'"
                    + (db == 0 ? "" : " of database " + db) + " (" + kind + ")");
        }
    }

    private static String shortened(String key) {
        String shown = key.length() <= NAME_LENGTH_MAX ? key : key.substring(0, NAME_LENGTH_MAX) + "…";
        StringBuilder printable = new StringBuilder();
        shown.codePoints().forEach(c -> printable.appendCodePoint(Character.isISOControl(c) ? '?' : c));
        return printable.toString();
    }

    public synchronized long count() {
        return count;
    }

    /** For messages: {@code 'v' (a value of the module vectorset)}. */
    @Override
    public synchronized String toString() {
        return String.join(", ", named) + (count > named.size() ? " and " + (count - named.size()) + " more" : "");
    }
}
