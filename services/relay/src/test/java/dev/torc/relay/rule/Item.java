package dev.torc.relay.rule;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of the imagined database, with its key in the caches and what clients have done to that key. */
final class Item {
    /** Most versions that a key stores. A counter has a bit for each. */
    private static final int STORED_MAX = 60;

    /**
     * A command that other regions hear of.
     *
     * @param floor values of a lower version are old from now on; 0 if that was not acknowledged, or is no change
     * @param isAddition whether lower versions may stay in the value beside this one
     * @param isConfirmed whether its reply has waited for replicas
     * @param endMs when the command had ended
     */
    record Touch(String region, long floor, boolean isAddition, boolean isConfirmed, long endMs) {
        Touch lost() {
            return new Touch(region, 0, isAddition, isConfirmed, endMs);
        }
    }

    /** A value that must stay until the next touch. */
    record Promise(String region, long version, long endMs) {}

    final String key;
    final Form form;
    final String tag;
    final String pattern;
    final List<Touch> touches = new ArrayList<>();

    /** The versions that clients have tried to store, in ascending order. */
    final List<Long> stored = new ArrayList<>();

    /**
     * The versions that a list's home added before it had heard all changes. Such a write counts as a SET of the whole
     * list, so it wins over an earlier pattern of another region.
     */
    final List<Long> blindPushes = new ArrayList<>();

    /** The version of the row in the database. */
    long version;

    @Nullable Promise promise;

    private final int number;

    Item(boolean isReplicated, Form form, int number) {
        // Replicated and other keys share tags and patterns.
        this.key = (isReplicated ? "r" : "p") + ":g" + number % 2 + ":{" + form + "." + number + "}";
        this.form = form;
        this.number = number;
        this.tag = "tag" + number % 3;
        this.pattern = "?:g" + number % 2 + ":*";
    }

    boolean isReplicated() {
        return key.startsWith("r");
    }

    /** Returns the name of another key in the same slot. */
    String spare() {
        return "spare" + key.substring(1) + key.charAt(0);
    }

    /** Notes that a client is about to store the row's version. */
    void willStore() {
        if (!stored.contains(version)) {
            stored.add(version);
        }
    }

    long bitOf(long of) {
        return 1L << stored.indexOf(of);
    }

    /** Returns -1 for a bit that nobody has added: an increment was counted twice, or taken away. */
    long versionOfBit(int bit) {
        return bit < stored.size() ? stored.get(bit) : -1;
    }

    /** Returns this item, or a new one with its tag and pattern if this one has stored too many versions. */
    Item orNext() {
        return stored.size() < STORED_MAX ? this : new Item(isReplicated(), form, number + 600);
    }
}
