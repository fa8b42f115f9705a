package dev.torc.commands.feature.events;

import static dev.torc.settings.KeyspaceEventsSetting.GENERIC;
import static dev.torc.settings.KeyspaceEventsSetting.HASH;
import static dev.torc.settings.KeyspaceEventsSetting.LIST;
import static dev.torc.settings.KeyspaceEventsSetting.MODULE;
import static dev.torc.settings.KeyspaceEventsSetting.SET;
import static dev.torc.settings.KeyspaceEventsSetting.SORTED_SET;
import static dev.torc.settings.KeyspaceEventsSetting.STRING;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.EventSpec;
import dev.torc.commands.call.spec.KeyFlag;
import dev.torc.memory.Memory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The key-space events of the commands that write, with Redis's names and in Redis's order. They are published only if
 * the command has changed a key. Most commands have their event in their spec ({@link EventSpec}). The others have a
 * rule here, because their events depend on their arguments.
 *
 * <p>An event that comes from a spec or a rule needs no code in the handler, which could forget it.
 */
final class EventNames {
    /** Publishes a command's events. */
    interface Rule {
        void tell(CommandEvents of);
    }

    private static final Map<String, Integer> CLASSES = Map.of(
            "generic",
            GENERIC,
            "string",
            STRING,
            "hash",
            HASH,
            "list",
            LIST,
            "set",
            SET,
            "sorted_set",
            SORTED_SET,
            "module",
            MODULE);

    private static final Map<String, Rule> RULES = new HashMap<>();

    private EventNames() {}

    static {
        add(of -> set(of, hasExpiryOption(of)), "set");
        add(of -> set(of, true), "setex", "psetex");
        add(of -> set(of, false), "getset");
        add(EventNames::setSeveral, "mset");
        add(EventNames::setSeveralWithExpiry, "msetex");
        add(EventNames::setDocument, "json.set");
        add(EventNames::setDocuments, "json.mset");
        add(of -> of.publish(MODULE, "json.del", 1), "json.del", "json.forget");
        add(EventNames::memcached, "memcached");
        add(EventNames::getWithExpiry, "getex");
        add(EventNames::rename, "rename", "renamenx");
        add(EventNames::move, "move");
        add(of -> takeFrom(of, LIST, 1, "left", "lpop", "rpop"), "lmpop");
        add(of -> takeFrom(of, LIST, 2, "left", "lpop", "rpop"), "blmpop");
        add(of -> moveElement(of, "rpop", "lpush"), "rpoplpush", "brpoplpush");
        add(
                of -> moveElement(
                        of, of.call().is(3, "left") ? "lpop" : "rpop", of.call().is(4, "left") ? "lpush" : "rpush"),
                "lmove",
                "blmove");
        add(EventNames::moveMember, "smove");
        add(of -> store(of, SORTED_SET, isIncrement(of) ? "zincr" : "zadd"), "zadd");
        add(of -> takeFrom(of, SORTED_SET, 1, "min", "zpopmin", "zpopmax"), "zmpop");
        add(of -> takeFrom(of, SORTED_SET, 2, "min", "zpopmin", "zpopmax"), "bzmpop");
    }

    /** Publishes the events of a command that has just run. */
    static void tell(CommandEvents of) {
        switch (of.call().spec().event()) {
            case EventSpec.Stores event -> store(of, event);
            case EventSpec.Takes event -> take(of, classOf(event.type()), event.name());
            case EventSpec.Own _ -> {}
            case null -> {
                Rule rule = RULES.get(of.call().spec().fullName());
                if (rule != null) {
                    rule.tell(of);
                }
            }
        }
    }

    /** Returns whether a command has a valid event in its spec or a rule here, and not both. */
    static boolean knows(CommandSpec command) {
        boolean hasRule = RULES.containsKey(command.fullName());
        return switch (command.event()) {
            case EventSpec.Stores event -> !hasRule && CLASSES.containsKey(event.type());
            case EventSpec.Takes event -> !hasRule && CLASSES.containsKey(event.type());
            case EventSpec.Own _ -> !hasRule;
            case null -> hasRule;
        };
    }

    private static int classOf(String type) {
        return Objects.requireNonNull(CLASSES.get(type), type);
    }

    private static void add(Rule rule, String... commands) {
        for (String command : commands) {
            RULES.put(command, rule);
        }
    }

    private static void store(CommandEvents of, int ofClass, String event) {
        for (ChangedKey key : of.changed()) {
            if (of.isGone(key)) {
                of.publish(GENERIC, "del", key);
            } else if (ofClass == HASH) {
                of.publishOfHash(event, key);
            } else {
                of.publish(ofClass, event, key);
            }
        }
    }

    /**
     * Publishes the events of a command that stores. If it replaces whole values, "overwritten" comes first, but last
     * for COPY and RESTORE.
     */
    private static void store(CommandEvents of, EventSpec.Stores event) {
        int ofClass = classOf(event.type());
        boolean replaces = of.call().spec().keySpecs().stream().anyMatch(keys -> keys.has(KeyFlag.OW));
        if (replaces && ofClass != GENERIC) {
            of.changed().forEach(of::overwritten);
        }
        store(of, ofClass, event.name());
        if (replaces && ofClass == GENERIC) {
            of.changed().forEach(of::overwritten);
        }
    }

    private static void take(CommandEvents of, int ofClass, String event) {
        for (ChangedKey key : of.changed()) {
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
        boolean there = of.call().is(number + 1 + (int) of.call().integer(number), end);
        take(of, ofClass, there ? atThisEnd : atTheOther);
    }

    private static void set(CommandEvents of, boolean withExpiry) {
        ChangedKey key = of.changed().getFirst();
        of.overwritten(key);
        store(of, STRING, "set");
        if (withExpiry && !of.isGone(key)) {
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
        for (int i = 1; i < of.call().count(); i += 2) {
            of.overwritten(i);
            of.publish(STRING, "set", i);
        }
    }

    private static void setSeveralWithExpiry(CommandEvents of) {
        int end = 2 + 2 * (int) of.call().integer(1);
        boolean expires = of.hasWord(end, "ex", "px", "exat", "pxat");
        for (int i = 2; i < end; i += 2) {
            of.overwritten(i);
            if (expires) {
                of.publish(GENERIC, "expire", i);
            }
            of.publish(STRING, "set", i);
        }
    }

    private static void setDocument(CommandEvents of) {
        store(of, MODULE, "json.set");
        if (of.hasWord(4, "ex", "px", "exat", "pxat") && !of.isGone(of.changed().getFirst())) {
            of.publish(GENERIC, "expire", 1);
        }
    }

    private static void setDocuments(CommandEvents of) {
        for (int i = 1; i < of.call().count(); i += 3) {
            of.publish(MODULE, "json.mset", i);
        }
    }

    /** Publishes the events of a memcached request. "touch" and "gat" only change the time to live. */
    private static void memcached(CommandEvents of) {
        int first = Memory.getByte(of.call().address(2));
        boolean touches = first == 't' || first == 'g';
        store(of, touches ? GENERIC : STRING, touches ? "expire" : "set");
    }

    private static void getWithExpiry(CommandEvents of) {
        ChangedKey key = of.changed().getFirst();
        store(of, GENERIC, of.hasExpiry(key) ? "expire" : "persist");
    }

    private static void rename(CommandEvents of) {
        of.publish(GENERIC, "rename_from", 1);
        of.publish(GENERIC, "rename_to", 2);
        of.overwritten(2);
    }

    private static void move(CommandEvents of) {
        for (String event : List.of("move_from", "move_to")) {
            for (ChangedKey key : of.changed()) {
                if (event.equals("move_from") == (key.db() == of.call().db())) {
                    of.publish(GENERIC, event, key);
                }
            }
        }
    }

    /** Publishes the events of moving an element between lists: first the push, then the pop. */
    private static void moveElement(CommandEvents of, String taken, String added) {
        of.publish(LIST, added, 2);
        of.publish(LIST, taken, 1);
        of.changedAt(1).ifPresent(of::deletedIfGone);
    }

    private static void moveMember(CommandEvents of) {
        of.publish(SET, "srem", 1);
        of.changedAt(1).ifPresent(of::deletedIfGone);
        of.publish(SET, "sadd", 2);
    }
}
