package dev.torc.commands.call.spec;

import java.util.Locale;

/**
 * What Torc's features must know about a command, beyond Redis's flags. A spec has these names in lower case in its
 * {@code traits} line. COMMAND does not show them.
 */
public enum Trait {
    /** The command reads no value of its keys, so none is fetched from the SSD for it. */
    NO_VALUES,
    /** The command uses every database, so a user who has only some may not run it. */
    ALL_DATABASES,
    /** The command may change keys that it does not name, so it requires write permission on all keys. */
    CHANGES_ANY_KEY,

    /** The command's second argument is a pattern of keys to delete. It requires write permission on all matches. */
    NAMES_PATTERN,

    /** The command's arguments from the second on are tags. */
    NAMES_TAGS,

    /** The command has the option TAGS. */
    TAGS_OPTION,

    /** The command's handler finds keys that no argument names, and checks the rights and the slot of each. */
    CHECKS_KEYS,

    /** The command adds to a string, a field or a score. Regions add up what each of them has added. */
    ADDS,
    /** The command does the same if it has the option INCR. */
    ADDS_BY_OPTION,
    /** The command changes only a key's tags. Regions stamp that like a new value. */
    RETAGS,
    /**
     * The command only takes, fills in or keeps what is there: it pops, stores if missing, or sets a time to live.
     * Without an effect it tells other regions nothing, unless its handler makes a {@code Declaration}. Clients poll
     * locks and queues and renew sessions with such commands, so each miss would otherwise end the value in all other
     * regions.
     */
    TENTATIVE,
    /** The command's last, repeated argument names elements. Regions stamp them whether or not they are here. */
    NAMES_ELEMENTS,

    /** The command ends values that it does not name. By default its reply waits for replicas. */
    INVALIDATES,

    /** The command may create a hash whose fields expire. */
    MAKES_EXPIRING_HASH,
    /** The command changes users. */
    CHANGES_USERS,
    /** The command's third argument is a payload of DUMP, which may be of any type. */
    HAS_PAYLOAD,
    /** The command's third argument is effects of the journal, which may be of any type. */
    HAS_EFFECTS,

    /** The command's first argument is a channel to which it sends a message. */
    PUBLISHES,
    /** All arguments of the command are channels to which it subscribes. */
    SUBSCRIBES,
    /** The command's channels are patterns. */
    PATTERNS,
    /** The command ends subscriptions, which needs no right to their channels. */
    UNSUBSCRIBES,
    /** A client that is subscribed in RESP2 may send the command, although it changes no subscription. */
    WHILE_SUBSCRIBED,

    /** Redis sends the command to replicas although it is no write. Read-only scripts must not call it. */
    MAY_REPLICATE,
    /** The command runs at once inside MULTI. */
    NOT_QUEUED,
    /** The command ends MULTI, and is admitted together with the queued commands. */
    ENDS_MULTI,
    /** The command is a step of a cross-shard transaction. It counts as a write, and needs the permission for EXEC. */
    CROSS_SHARD,
    /**
     * The command may wait for a thread that needs a partition, or for a lock that such a thread holds. So it runs
     * before or after the locked part of a transaction, and in no script.
     */
    WAITS_FOR_THREADS,
    /** The command names no keys, but its handler locks partitions. A transaction or script with it locks them all. */
    LOCKS_PARTITIONS,
    /**
     * The command tells where the client's writes end in the journal. A transaction knows that when it has unlocked.
     */
    TELLS_POSITION,
    /** The command calls, shows or changes functions. A transaction keeps the order of such commands. */
    USES_FUNCTIONS,
    /** The command changes the server's role. A replica runs it during a full copy too, as its primary may be lost. */
    CHANGES_ROLE,

    /** A proxy may split the command by key, because its keys do not depend on each other. */
    DIVISIBLE,
    /** In a transaction, a proxy runs the command on every shard, although it concerns no keys. */
    IN_EACH_PART,
    /** The command's keys may be in several slots of one shard, whatever {@code cluster-multi-slot-commands} says. */
    SEVERAL_SLOTS,
    /** Although all shards run it, it concerns only the caller's database. */
    IN_DATABASE,
    /** The command returns the names of all matching keys, so no slot may change its owner meanwhile. */
    LISTS_KEYS,
    /** The command's first argument is a cursor that has a slot like a key. Any node answers the cursor 0. */
    SLOT_CURSOR,
    /** The command is about one connection or one server, so a proxy refuses it. */
    ONE_SERVER;

    long bit() {
        return 1L << ordinal();
    }

    /** Returns the {@link #bit} of the trait with a name from a spec. */
    static long bitOf(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT)).bit();
    }
}
