package dev.torc.commands.call;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.spec.Trait;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Handlers and locking of this server's commands. Immutable. */
public final class CommandRegistry {
    /**
     * How a command is run.
     *
     * @param locking null if its key positions decide
     * @param anyKey whether a call may use keys that its arguments do not name; null if none does
     * @param stores whether {@code need} is a value that it stores, which needs room in the journal too
     * @param everywhere whether it concerns all shards of a cluster
     */
    record Entry(
            CommandHandler handler,
            @Nullable Locking locking,
            @Nullable Predicate<Call> anyKey,
            @Nullable MemoryNeed need,
            boolean stores,
            boolean everywhere) {
        private static Entry of(CommandHandler handler, @Nullable Locking locking) {
            return new Entry(handler, locking, null, null, false, false);
        }
    }

    private final CommandTable<Entry> table;
    private final @Nullable CommandSpec[] specs;
    private final @Nullable CommandHandler[] handlers;
    private final Locking[] lockings;
    private final @Nullable MemoryNeed[] needs;
    private final @Nullable MemoryNeed[] stored;
    private final boolean[] everywhere;
    private final @Nullable Predicate<Call>[] anyKey;
    private final @Nullable ScriptHandler[] scripts;
    private final boolean[] writes;
    private final boolean[] constantTime;
    private final boolean[] shorts;
    private final Map<String, Predicate<Call>> waitConditions;

    @SuppressWarnings({"unchecked", "rawtypes"}) // an array of predicates
    private CommandRegistry(CommandTable<Entry> table, Map<String, Predicate<Call>> waitConditions) {
        this.waitConditions = waitConditions;
        this.table = table;
        this.specs = new CommandSpec[table.indexLimit()];
        this.handlers = new CommandHandler[table.indexLimit()];
        this.lockings = new Locking[table.indexLimit()];
        this.needs = new MemoryNeed[table.indexLimit()];
        this.stored = new MemoryNeed[table.indexLimit()];
        this.everywhere = new boolean[table.indexLimit()];
        this.anyKey = new Predicate[table.indexLimit()];
        this.scripts = new ScriptHandler[table.indexLimit()];
        this.writes = new boolean[table.indexLimit()];
        this.constantTime = new boolean[table.indexLimit()];
        this.shorts = new boolean[table.indexLimit()];
        for (CommandSpec spec : table.all()) {
            add(spec);
            spec.subcommands().forEach(this::add);
        }
    }

    private void add(CommandSpec spec) {
        Entry entry = table.handler(spec);
        specs[spec.index()] = spec;
        if (entry != null) {
            handlers[spec.index()] = entry.handler;
            lockings[spec.index()] = entry.locking == null ? lockingOf(spec) : entry.locking;
            needs[spec.index()] = entry.need;
            everywhere[spec.index()] = entry.everywhere;
            anyKey[spec.index()] = entry.anyKey;
            scripts[spec.index()] = entry.handler instanceof ScriptHandler script ? script : null;
            writes[spec.index()] = spec.isWrite() || isScript(spec) && !spec.isReadonly();
            stored[spec.index()] = entry.stores ? entry.need : null;
            constantTime[spec.index()] = spec.isFast()
                    || locking(spec) == Locking.KEY && spec.group().equals("string");
            shorts[spec.index()] = takesConstantTime(spec) && locking(spec) == Locking.KEY && usesOnlyKeys(spec);
        }
    }

    /** Derives the locking from the key positions. */
    private static Locking lockingOf(CommandSpec spec) {
        if (spec.keySpecs().isEmpty()) {
            return Locking.NONE;
        }
        boolean single = !spec.hasMovableKeys() && spec.firstKey() > 0 && spec.firstKey() == spec.lastKey();
        return single ? Locking.KEY : Locking.KEYS;
    }

    /**
     * Returns the same commands under the names of {@code rename-command}.
     *
     * @param names new names by the commands' own names, both in lower case; "" removes a command
     */
    public CommandRegistry renamed(Map<String, String> names) {
        return names.isEmpty() ? this : new CommandRegistry(table.renamed(names), waitConditions);
    }

    public CommandTable<?> table() {
        return table;
    }

    /** Returns the command with an index. */
    public CommandSpec spec(int index) {
        return Objects.requireNonNull(specs[index]);
    }

    /** Returns the command's handler; null for a container without its subcommand. */
    public @Nullable CommandHandler handler(CommandSpec spec) {
        return handlers[spec.index()];
    }

    public Locking locking(CommandSpec spec) {
        return lockings[spec.index()];
    }

    /** Returns which partitions are locked for a command with these arguments. */
    public Locking locking(CommandSpec spec, Call call) {
        Predicate<Call> any = anyKey[spec.index()];
        return any != null && any.test(call) ? Locking.ALL : lockings[spec.index()];
    }

    /** Whether the handler takes locks itself. Under other locks that is safe only if those are all partitions. */
    public boolean locksAsItGoes(CommandSpec spec) {
        return spec.has(Trait.LOCKS_PARTITIONS)
                || locking(spec) == Locking.NONE && (spec.isReadonly() || spec.isWrite());
    }

    /** Whether a command with these arguments may wait for other threads, so that it must not run under locks. */
    public boolean waitsForThreads(CommandSpec spec, Call call) {
        return spec.has(Trait.WAITS_FOR_THREADS)
                && waitConditions.getOrDefault(spec.fullName(), _ -> true).test(call);
    }

    /** Whether the command is a script, which runs other commands. */
    public boolean isScript(CommandSpec spec) {
        return scripts[spec.index()] != null;
    }

    /** Returns the flags that the call's script declares, or null if it declares none or the command is no script. */
    public @Nullable Set<ScriptFlag> scriptFlags(CommandSpec spec, Call call) {
        ScriptHandler script = scripts[spec.index()];
        return script == null ? null : script.flags(call);
    }

    /** See {@link ScriptHandler#writesUndeclared}. */
    public boolean writesUndeclared(Call call) {
        return scripts[call.spec().index()] instanceof ScriptHandler script && script.writesUndeclared(call);
    }

    /** Whether the command may change keys, by itself or by commands that it runs. */
    public boolean mayWrite(CommandSpec spec) {
        return writes[spec.index()];
    }

    /** Whether the call's command may change keys. A script may, unless it declares that it does not. */
    public boolean mayWrite(Call call) {
        return mayWrite(call.spec())
                && !(scriptFlags(call.spec(), call) instanceof Set<ScriptFlag> flags
                        && flags.contains(ScriptFlag.NO_WRITES));
    }

    /** Whether the command's time depends on the size of its request and reply at most. */
    public boolean takesConstantTime(CommandSpec spec) {
        return constantTime[spec.index()];
    }

    /** Whether the command uses one key in constant time, and stores no more than its arguments. */
    public boolean isShort(CommandSpec spec) {
        return shorts[spec.index()];
    }

    /** Whether the command only reads or changes keys, and declares no need for memory beyond its arguments. */
    public boolean usesOnlyKeys(CommandSpec spec) {
        return (locking(spec) == Locking.KEY || locking(spec) == Locking.KEYS && !isScript(spec))
                && (spec.isReadonly() || spec.isWrite())
                && memoryNeed(spec) == null
                && !isForAllShards(spec);
    }

    /** Whether the command runs on all shards of a cluster, whichever node gets it. */
    public boolean isForAllShards(CommandSpec spec) {
        return everywhere[spec.index()];
    }

    /** Returns what the command needs beyond its arguments; null if that is negligible. */
    public @Nullable MemoryNeed memoryNeed(CommandSpec spec) {
        return needs[spec.index()];
    }

    /**
     * Returns the part of {@link #memoryNeed} that the journal needs room for too; null if that is only the arguments.
     */
    public @Nullable MemoryNeed storedBytes(CommandSpec spec) {
        return stored[spec.index()];
    }

    public static Builder builder() {
        return new Builder();
    }

    public static final class Builder {
        private final CommandTable.Builder<Entry> table = CommandTable.builder();
        private final Set<String> containers = new LinkedHashSet<>();
        private final Map<String, Predicate<Call>> waitConditions = new HashMap<>();

        private Builder() {}

        /** Attaches a handler that is locked by the command's key positions. */
        public Builder on(String fullName, CommandHandler handler) {
            return add(fullName, Entry.of(handler, null));
        }

        /** Attaches a handler with explicit locking. */
        public Builder on(String fullName, Locking locking, CommandHandler handler) {
            return add(fullName, Entry.of(handler, locking));
        }

        /** Attaches a handler that runs on all primaries of a cluster. Running it twice must do no harm. */
        public Builder onAllShards(String fullName, Locking locking, CommandHandler handler) {
            return add(fullName, new Entry(handler, locking, null, null, false, true));
        }

        /**
         * Attaches a handler that may use keys which its arguments do not name.
         *
         * @param anyKey whether a call may do so: then all partitions are locked
         */
        public Builder onAnyKey(String fullName, Predicate<Call> anyKey, CommandHandler handler) {
            return add(fullName, new Entry(handler, Locking.KEYS, anyKey, null, false, false));
        }

        /**
         * Attaches a handler that runs other commands through {@link Call#inner}. It is locked and journaled like a
         * command that writes, unless its spec says that it only reads.
         */
        public Builder onScript(String fullName, ScriptHandler handler) {
            return add(fullName, new Entry(handler, Locking.KEYS, handler::usesAnyKey, null, false, false));
        }

        /** Says that commands with {@link Trait#WAITS_FOR_THREADS} wait only if a call meets a condition. */
        public Builder waitOnlyIf(Predicate<Call> condition, String... fullNames) {
            for (String name : fullNames) {
                waitConditions.put(name, condition);
            }
            return this;
        }

        /** Attaches a handler that may add much more to memory than the bytes of its arguments. */
        public Builder on(String fullName, MemoryNeed need, CommandHandler handler) {
            return add(fullName, new Entry(handler, null, null, need, false, false));
        }

        /** Attaches a handler that stores a value which its arguments do not have, or not at its full length. */
        public Builder on(String fullName, Locking locking, MemoryNeed value, CommandHandler handler) {
            return add(fullName, new Entry(handler, locking, null, value, true, false));
        }

        /**
         * Attaches a handler that opens collections ({@link Call#open}): they are closed behind it, under the same
         * locks.
         */
        public Builder onCollections(String fullName, CommandHandler handler) {
            return on(fullName, CommandHandler.onCollections(handler));
        }

        private Builder add(String fullName, Entry entry) {
            table.register(fullName, entry);
            int bar = fullName.indexOf('|');
            if (bar >= 0) {
                containers.add(fullName.substring(0, bar));
            }
            return this;
        }

        /** Adds HELP to every container and returns the registry. */
        public CommandRegistry build() {
            for (String container : containers) {
                table.register(container + "|help", Entry.of(HelpText::reply, null));
            }
            return new CommandRegistry(table.build(), Map.copyOf(waitConditions));
        }
    }
}
