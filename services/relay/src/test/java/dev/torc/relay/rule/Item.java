package dev.torc.relay.rule;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of the imagined database, with its key in the caches and what clients have done to that key. */
final class Item {
    enum Form {
        STRING,
        TAGGED_STRING,
        HASH,
        TAGGED_HASH;

        boolean isHash() {
            return this == HASH || this == TAGGED_HASH;
        }

        boolean isTagged() {
            return this == TAGGED_STRING || this == TAGGED_HASH;
        }
    }

    /**
     * A command that other regions hear of.
     *
     * @param floor values of a lower version are old from now on; 0 if that was not acknowledged, or is no change
     * @param endMs when the command had ended
     */
    record Touch(String region, long floor, long endMs) {}

    /** A value that must stay until the next touch. */
    record Promise(String region, long version, long endMs) {}

    final String key;
    final Form form;
    final String tag;
    final String pattern;
    final List<Touch> touches = new ArrayList<>();

    /** The version of the row in the database. */
    long version;

    @Nullable Promise promise;

    Item(boolean isReplicated, Form form, int number) {
        // Replicated and other keys share tags and patterns.
        this.key = (isReplicated ? "r" : "p") + ":g" + number % 2 + ":{" + form.ordinal() + "." + number + "}";
        this.form = form;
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
}
