package dev.torc.commands.call.spec;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One command, or one subcommand of a container such as CONFIG. Immutable once its {@link CommandTable} is built. */
public final class CommandSpec {
    private final int index;
    private final String file;
    private final String group;
    private final String name;
    private final String fullName;
    private final @Nullable CommandSpec container;
    private final int arity;
    private final long flags;
    private final long traits;
    private final int categories;
    private final List<String> databases;
    private final @Nullable EventSpec event;
    private final List<String> tips;
    private final List<KeySpec> keySpecs;
    private final KeyRange keyRange;
    private final boolean isOnNames;
    private final WriteKind writeKind;

    /** The subcommands that have handlers. Set once, by the table. */
    private NameIndex subcommands = NameIndex.EMPTY;

    CommandSpec(int index, String file, String group, @Nullable CommandSpec container, SpecReader.Block block) {
        this.index = index;
        this.file = file;
        this.group = group;
        this.isOnNames = group.equals("hash") || group.equals("set");
        this.container = container;
        this.fullName = block.fullName;
        this.name = fullName.substring(fullName.indexOf('|') + 1);
        this.arity = block.arity;
        this.traits = block.traits;
        this.databases = block.databases;
        this.event = block.event;
        this.tips = List.copyOf(block.tips);
        this.keySpecs = List.copyOf(block.keys);
        this.keyRange = KeyRange.of(keySpecs);
        this.flags = block.flags | (keyRange.movable() ? CommandFlag.MOVABLEKEYS.bit() : 0);
        this.categories = AclCategory.withImplied(block.categories, flags);
        this.writeKind = WriteKind.of(this);
    }

    /**
     * Returns the command's own number, from 0 and below {@link CommandTable#indexLimit}. Arrays of counters and
     * handlers use it.
     */
    public int index() {
        return index;
    }

    /** Returns the name in lower case; a subcommand's is without its container's. */
    public String name() {
        return name;
    }

    /** Returns the name in lower case; a subcommand's is like {@code config|get}. */
    public String fullName() {
        return fullName;
    }

    public String group() {
        return group;
    }

    /** Whether the command is for hashes or sets, where the word after the key mostly names a field or member. */
    public boolean isOnNames() {
        return isOnNames;
    }

    public @Nullable CommandSpec container() {
        return container;
    }

    /** Returns the number of arguments, counting the name and the container's name. Negative: at least so many. */
    public int arity() {
        return arity;
    }

    /** Whether the command may have {@code count} arguments, names included. */
    public boolean allowsArguments(int count) {
        return arity >= 0 ? count == arity : count >= -arity;
    }

    public boolean has(CommandFlag flag) {
        return (flags & flag.bit()) != 0;
    }

    public boolean has(Trait trait) {
        return (traits & trait.bit()) != 0;
    }

    /** Whether the command begins or ends subscriptions. */
    public boolean changesSubscriptions() {
        return has(Trait.SUBSCRIBES) || has(Trait.UNSUBSCRIBES);
    }

    /**
     * Returns where the command's arguments name databases: each entry is a position, or a keyword that a database
     * follows among the options.
     */
    public List<String> databases() {
        return databases;
    }

    /** Returns the command's key-space event. Null if it has none, or if its events depend on its arguments. */
    public @Nullable EventSpec event() {
        return event;
    }

    public boolean isWrite() {
        return has(CommandFlag.WRITE);
    }

    public WriteKind writeKind() {
        return writeKind;
    }

    public boolean isReadonly() {
        return has(CommandFlag.READONLY);
    }

    /** Whether the command reads or deletes the keys of all shards, as KEYS, DBSIZE and the flushes do. */
    public boolean coversKeyspace() {
        return in(AclCategory.KEYSPACE) && (isReadonly() || isWrite()) && tips().contains("request_policy:all_shards");
    }

    public boolean isDenyOom() {
        return has(CommandFlag.DENYOOM);
    }

    /** Whether the command runs queued or prepared commands, which are counted and logged instead of it. */
    public boolean runsQueued() {
        return has(Trait.ENDS_MULTI) || has(Trait.CROSS_SHARD);
    }

    public boolean isAdmin() {
        return has(CommandFlag.ADMIN);
    }

    public boolean isFast() {
        return has(CommandFlag.FAST);
    }

    public boolean isLoading() {
        return has(CommandFlag.LOADING);
    }

    public boolean isStale() {
        return has(CommandFlag.STALE);
    }

    public boolean isNoAuth() {
        return has(CommandFlag.NO_AUTH);
    }

    public boolean isSkipMonitor() {
        return has(CommandFlag.SKIP_MONITOR);
    }

    public boolean isSkipSlowlog() {
        return has(CommandFlag.SKIP_SLOWLOG);
    }

    public boolean isBlocking() {
        return has(CommandFlag.BLOCKING);
    }

    public boolean isAllowBusy() {
        return has(CommandFlag.ALLOW_BUSY);
    }

    public boolean in(AclCategory category) {
        return (categories & category.bit()) != 0;
    }

    /** Returns the flags' names in the order of COMMAND INFO. */
    public List<String> flagNames() {
        return CommandFlag.names(flags);
    }

    /** Returns the categories with their {@code @}, in the order of COMMAND INFO. */
    public List<String> categoryNames() {
        return AclCategory.names(categories);
    }

    /** Returns the position of the first key, or 0 if no key has a fixed position. */
    public int firstKey() {
        return keyRange.first();
    }

    /** Returns the position of the last key. Negative positions count from the end; -1 is the last argument. */
    public int lastKey() {
        return keyRange.last();
    }

    public int keyStep() {
        return keyRange.step();
    }

    /** Whether the command has keys or writes. */
    public boolean concernsKeys() {
        return isWrite() || !keySpecs.isEmpty() || hasMovableKeys();
    }

    /**
     * Whether {@link #firstKey}, {@link #lastKey} and {@link #keyStep} may miss keys, so that {@link KeyFinder} is
     * needed.
     */
    public boolean hasMovableKeys() {
        return has(CommandFlag.MOVABLEKEYS);
    }

    /** Whether the command may use keys that its arguments do not name, as SORT BY does. */
    public boolean mayTouchUnnamedKeys() {
        return keyRange.unnamed();
    }

    public List<KeySpec> keySpecs() {
        return keySpecs;
    }

    public List<String> tips() {
        return tips;
    }

    public boolean hasSubcommands() {
        return subcommands != NameIndex.EMPTY;
    }

    public Collection<CommandSpec> subcommands() {
        return subcommands.all();
    }

    /** Returns the subcommand whose name, in any case, is at an address, or null. */
    public @Nullable CommandSpec subcommand(long address, int length) {
        return subcommands.find(address, length);
    }

    public @Nullable CommandSpec subcommand(String subcommandName) {
        return subcommands.find(subcommandName);
    }

    /** Returns the documentation. The first call reads the whole group's. */
    public CommandDocs docs() {
        return CommandDocs.of(this);
    }

    /** Returns the spec file, which has the documentation too. */
    String file() {
        return file;
    }

    void attach(NameIndex index) {
        this.subcommands = index;
    }

    @Override
    public String toString() {
        return fullName;
    }
}
