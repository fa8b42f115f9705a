package dev.torc.commands.feature.events;

import static dev.torc.settings.KeyspaceEventsSetting.GENERIC;
import static dev.torc.settings.KeyspaceEventsSetting.HASH;
import static dev.torc.settings.KeyspaceEventsSetting.LIST;
import static dev.torc.settings.KeyspaceEventsSetting.SET;
import static dev.torc.settings.KeyspaceEventsSetting.SORTED_SET;
import static dev.torc.settings.KeyspaceEventsSetting.STRING;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The key-space events of each command that writes, with Redis's names and in Redis's order. A rule is applied only if
 * the command has changed a key. Each new command that writes needs a line here.
 */
public final class EventNames {
    /** Publishes a command's events. */
    interface Rule {
        void tell(CommandEvents of);
    }

    private static final Map<String, Rule> RULES = new HashMap<>();

    private EventNames() {}

    static {
        // Strings
        stores(STRING, "set", "setnx", "getset", "msetnx");
        stores(STRING, "append", "append");
        stores(STRING, "setrange", "setrange");
        stores(STRING, "incrby", "incr", "decr", "incrby", "decrby");
        stores(STRING, "incrbyfloat", "incrbyfloat");
        stores(STRING, "setbit", "setbit", "bitfield");
        stores(STRING, "set", "bitop");
        stores(STRING, "pfadd", "pfadd", "pfmerge");
        add(of -> set(of, hasExpiryOption(of)), "set");
        add(of -> set(of, true), "setex", "psetex");
        add(of -> {}, "pfdebug");
        add(EventNames::setSeveral, "mset");
        add(EventNames::setSeveralWithExpiry, "msetex");
        add(of -> {}, "increx"); // its handler tells

        // Any type
        stores(GENERIC, "del", "del", "unlink", "getdel", "delex");
        stores(GENERIC, "expire", "expire", "pexpire", "expireat", "pexpireat");
        stores(GENERIC, "persist", "persist");
        stores(GENERIC, "restore", "restore", "restore-asking");
        stores(GENERIC, "copy_to", "copy");
        stores(GENERIC, "tag", "tag");
        add(of -> {}, "fetch", "release", "torc|spread", "region|merge", "region|forget");
        add(EventNames::memcached, "memcached");
        stores(LIST, "sortstore", "sort");
        add(EventNames::getWithExpiry, "getex");
        add(EventNames::rename, "rename", "renamenx");
        add(EventNames::move, "move");

        // Hashes
        stores(HASH, "hset", "hset", "hsetnx", "hmset");
        stores(HASH, "hincrby", "hincrby");
        stores(HASH, "hincrbyfloat", "hincrbyfloat");
        takes(HASH, "hdel", "hdel");
        // Their handlers tell, as only they know which fields have a time now and which are gone
        add(of -> {}, "hexpire", "hpexpire", "hexpireat", "hpexpireat", "hpersist", "hgetex", "hsetex", "hgetdel");

        // Lists
        stores(LIST, "lpush", "lpush", "lpushx");
        stores(LIST, "rpush", "rpush", "rpushx");
        stores(LIST, "linsert", "linsert");
        stores(LIST, "lset", "lset");
        takes(LIST, "lrem", "lrem");
        takes(LIST, "ltrim", "ltrim");
        takes(LIST, "lpop", "lpop", "blpop");
        takes(LIST, "rpop", "rpop", "brpop");
        add(of -> takeFrom(of, LIST, 1, "left", "lpop", "rpop"), "lmpop");
        add(of -> takeFrom(of, LIST, 2, "left", "lpop", "rpop"), "blmpop");
        add(of -> moveElement(of, "rpop", "lpush"), "rpoplpush", "brpoplpush");
        add(
                of -> moveElement(
                        of,
                        of.arguments.is(3, "left") ? "lpop" : "rpop",
                        of.arguments.is(4, "left") ? "lpush" : "rpush"),
                "lmove",
                "blmove");

        // Streams: their handlers tell, as only they know what was trimmed or which consumer is new
        add(of -> {}, "xadd", "xtrim", "xdel", "xsetid", "xreadgroup", "xack", "xclaim", "xautoclaim");
        add(of -> {}, "xgroup|create", "xgroup|setid", "xgroup|destroy", "xgroup|createconsumer", "xgroup|delconsumer");

        // Sets
        stores(SET, "sadd", "sadd");
        stores(SET, "sinterstore", "sinterstore");
        stores(SET, "sunionstore", "sunionstore");
        stores(SET, "sdiffstore", "sdiffstore");
        takes(SET, "srem", "srem");
        takes(SET, "spop", "spop");
        add(EventNames::moveMember, "smove");

        // Sorted sets
        add(of -> store(of, SORTED_SET, isIncrement(of) ? "zincr" : "zadd"), "zadd");
        stores(SORTED_SET, "zadd", "geoadd");
        stores(SORTED_SET, "zincr", "zincrby");
        stores(SORTED_SET, "zinterstore", "zinterstore");
        stores(SORTED_SET, "zunionstore", "zunionstore");
        stores(SORTED_SET, "zdiffstore", "zdiffstore");
        stores(SORTED_SET, "zrangestore", "zrangestore");
        stores(SORTED_SET, "georadiusstore", "georadius", "georadiusbymember");
        stores(SORTED_SET, "geosearchstore", "geosearchstore");
        takes(SORTED_SET, "zrem", "zrem");
        takes(SORTED_SET, "zremrangebyrank", "zremrangebyrank");
        takes(SORTED_SET, "zremrangebyscore", "zremrangebyscore");
        takes(SORTED_SET, "zremrangebylex", "zremrangebylex");
        takes(SORTED_SET, "zpopmin", "zpopmin", "bzpopmin");
        takes(SORTED_SET, "zpopmax", "zpopmax", "bzpopmax");
        add(of -> takeFrom(of, SORTED_SET, 1, "min", "zpopmin", "zpopmax"), "zmpop");
        add(of -> takeFrom(of, SORTED_SET, 2, "min", "zpopmin", "zpopmax"), "bzmpop");
    }

    /** Returns the rule of a command; null if it publishes nothing. */
    static @Nullable Rule of(CommandSpec command) {
        return RULES.get(command.fullName());
    }

    /** Whether there is a rule for the command of this name. */
    public static boolean has(String command) {
        return RULES.containsKey(command);
    }

    private static void add(Rule rule, String... commands) {
        for (String command : commands) {
            RULES.put(command, rule);
        }
    }

    /** Adds commands that store values: they publish the event, or "del" if nothing was left to store. */
    private static void stores(int ofClass, String event, String... commands) {
        add(of -> store(of, ofClass, event), commands);
    }

    /** Adds commands that remove elements: they publish the event, and then "del" if nothing is left. */
    private static void takes(int ofClass, String event, String... commands) {
        add(of -> take(of, ofClass, event), commands);
    }

    private static void store(CommandEvents of, int ofClass, String event) {
        for (ChangedKey key : of.changed) {
            if (of.isGone(key)) {
                of.publish(GENERIC, "del", key);
            } else {
                of.publish(ofClass, event, key);
            }
        }
    }

    private static void take(CommandEvents of, int ofClass, String event) {
        for (ChangedKey key : of.changed) {
            of.publish(ofClass, event, key);
            of.deletedIfGone(key);
        }
    }

    /**
     * Publishes the events of a pop from the first of several keys that has elements.
     *
     * @param number the argument with the number of keys, which follow it; behind them is the end to pop from
     */
    private static void takeFrom(
            CommandEvents of, int ofClass, int number, String end, String atThisEnd, String atTheOther) {
        boolean there = of.arguments.is(number + 1 + of.integer(number), end);
        take(of, ofClass, there ? atThisEnd : atTheOther);
    }

    private static void set(CommandEvents of, boolean withExpiry) {
        ChangedKey key = of.changed.getFirst();
        of.publish(STRING, "set", key);
        if (withExpiry) {
            of.publish(GENERIC, "expire", key);
        }
    }

    private static boolean hasExpiryOption(CommandEvents of) {
        return of.hasWord(3, "ex", "px", "exat", "pxat");
    }

    /** Whether ZADD has the option INCR, which stands before the first score. */
    private static boolean isIncrement(CommandEvents of) {
        int i = 2;
        while (of.isWord(i, "nx", "xx", "gt", "lt", "ch")) {
            i++;
        }
        return of.isWord(i, "incr");
    }

    /** Publishes an event for each key of MSET; one that is given twice gets two. */
    private static void setSeveral(CommandEvents of) {
        for (int i = 1; i < of.arguments.count(); i += 2) {
            of.publish(STRING, "set", i);
        }
    }

    private static void setSeveralWithExpiry(CommandEvents of) {
        int end = 2 + 2 * of.integer(1);
        boolean expires = of.hasWord(end, "ex", "px", "exat", "pxat");
        for (int i = 2; i < end; i += 2) {
            if (expires) {
                of.publish(GENERIC, "expire", i);
            }
            of.publish(STRING, "set", i);
        }
    }

    /** Publishes the events of a memcached request. "touch" and "gat" only change the time to live. */
    private static void memcached(CommandEvents of) {
        int first = Memory.getByte(of.arguments.address(2));
        boolean touches = first == 't' || first == 'g';
        store(of, touches ? GENERIC : STRING, touches ? "expire" : "set");
    }

    private static void getWithExpiry(CommandEvents of) {
        ChangedKey key = of.changed.getFirst();
        store(of, GENERIC, of.hasExpiry(key) ? "expire" : "persist");
    }

    private static void rename(CommandEvents of) {
        of.publish(GENERIC, "rename_from", 1);
        of.publish(GENERIC, "rename_to", 2);
    }

    private static void move(CommandEvents of) {
        for (String event : List.of("move_from", "move_to")) {
            for (ChangedKey key : of.changed) {
                if (event.equals("move_from") == (key.db() == of.run.db())) {
                    of.publish(GENERIC, event, key);
                }
            }
        }
    }

    /** Publishes the events of moving an element between lists: first the push, then the pop. */
    private static void moveElement(CommandEvents of, String taken, String added) {
        of.publish(LIST, added, 2);
        of.publish(LIST, taken, 1);
        of.changed.stream().filter(key -> of.isArgument(key, 1)).forEach(of::deletedIfGone);
    }

    private static void moveMember(CommandEvents of) {
        of.publish(SET, "srem", 1);
        of.changed.stream().filter(key -> of.isArgument(key, 1)).forEach(of::deletedIfGone);
        of.publish(SET, "sadd", 2);
    }
}
