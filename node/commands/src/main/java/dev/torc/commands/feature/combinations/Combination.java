package dev.torc.commands.feature.combinations;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Keys that a client has used together.
 *
 * @param keys in order; none includes another
 * @param command the first command that used them, in printable ASCII
 * @param client that command's client, in printable ASCII
 */
public record Combination(int db, Need need, List<NamePattern> keys, String command, String client) {
    /** Why the keys belong together. */
    public enum Need {
        /** A command or script used keys of several slots. */
        ONE_SHARD,
        /** A command or script used keys of one slot. They need a rule only if a rule would separate them. */
        ONE_SLOT,
        /**
         * The keys of a {@link #ONE_SLOT} combination that have a hash tag. They follow the tag unless a rule has them.
         */
        HASH_TAG,
        /** With several shards, a script used an undeclared key of another slot, which was on its shard by chance. */
        BY_CHANCE,
        /** A frequent transaction uses these keys, and is faster within one shard. */
        SPEED,
        /** A script has scanned, flushed or invalidated the database, or SORT has followed a pattern. */
        DATABASE,
        /** A script went on to keys of another database, which no rule can cover. */
        SEVERAL_DATABASES,
        /** MOVE or COPY took these keys to or from another database, which works only if no rule covers them. */
        NO_RULE,
        /** A client has done something that several shards refuse under any rule, such as FLUSHALL in a script. */
        ONLY_SHARD;

        /** Whether the need comes from what a command does, whatever its keys are. */
        boolean isOfCommand() {
            return this == DATABASE || this == SEVERAL_DATABASES || this == ONLY_SHARD;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Need of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    private static final int MAX_LABEL_CHARACTERS = 120;

    public Combination {
        keys = NamePattern.minimal(keys);
        command = label(command);
        client = label(client);
    }

    private static String label(String text) {
        String start = text.substring(0, Math.min(text.length(), MAX_LABEL_CHARACTERS));
        return start.chars().allMatch(c -> c >= ' ' && c <= '~') ? start : start.replaceAll("[^ -~]", "?");
    }

    /** Describes a client with the fields of CLIENT LIST that it has. */
    public static String client(String address, String name, String user, String library) {
        return "addr=" + address
                + (name.isEmpty() ? "" : " name=" + name)
                + (user.equals("default") ? "" : " user=" + user)
                + (library.isEmpty() ? "" : " lib-name=" + library);
    }

    /** Returns a name that is the same on all nodes. */
    public String id() {
        List<String> names = keys.stream().map(NamePattern::encoded).toList();
        return "%08x".formatted(Objects.hash(db, need.word(), names) + culprit().hashCode());
    }

    /**
     * Tells apart the combinations that keys cannot, so that forgetting one keeps the others. It omits the client's
     * address, which changes with each deployment.
     */
    private String culprit() {
        int afterAddress = client.indexOf(' ');
        return need.isOfCommand() ? command + (afterAddress < 0 ? "" : client.substring(afterAddress)) : "";
    }

    /** Returns the combination that stands for any number of commands and clients with this one's need. */
    Combination ofSeveral() {
        return new Combination(db, need, keys, "another command", "one of several clients");
    }

    /** Returns the command that adds a rule for these keys. */
    public String remedy() {
        return "torc cluster placement add" + (db == 0 ? "" : " --database " + db)
                + keys.stream().map(key -> " " + key.option()).collect(joining());
    }

    /** Returns the command and its client, for people. */
    public String origin() {
        return command + " from " + client;
    }

    Combination with(Collection<NamePattern> more) {
        List<NamePattern> all = new ArrayList<>(keys);
        all.addAll(more);
        return new Combination(db, need, all, command, client);
    }

    boolean isLike(Combination other) {
        return db == other.db && need == other.need && culprit().equals(other.culprit());
    }

    /** Whether the other combination says nothing that this one does not. */
    boolean includes(Combination other) {
        return isLike(other) && other.isWithin(keys);
    }

    /** Whether some patterns include all keys of this combination. */
    public boolean isWithin(Collection<NamePattern> patterns) {
        return keys.stream().allMatch(key -> patterns.stream().anyMatch(pattern -> pattern.includes(key)));
    }

    /** Whether one of some patterns shares a name with this combination. */
    public boolean overlaps(Collection<NamePattern> patterns) {
        return keys.stream().anyMatch(key -> patterns.stream().anyMatch(key::overlaps));
    }
}
