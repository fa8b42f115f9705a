package dev.torc.commands.call;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.HostedClient;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFinder;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.call.state.States;
import dev.torc.heap.SharedHeap;
import dev.torc.memory.CheckedMode;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Keyspace;
import dev.torc.store.Origin;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.ValueLookup;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.stream.Stream;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A running command: its arguments, its client, and where its reply goes. There is one object per event loop, reused
 * for each command, so handlers must not keep it.
 */
public final class Call implements Arguments {
    /** Bytes of {@link #scratch}. */
    public static final int SCRATCH_BYTES = 48 << 10;

    /** About how many bytes of the protocol stand around an argument. */
    private static final int FRAMING_BYTES = 8;

    /** The size of a request with at most so many arguments is added up without a loop, and without its framing. */
    private static final int FEW_ARGUMENTS = 4;

    private static final int QUEUED_ARGUMENTS = 64;
    private static final int HASHED_ARGUMENTS = 512;

    private final ServerState server;
    private final Keyspace keyspace;
    private final Reply reply;
    private final NativeBuffer scratch = NativeBuffer.permanent(SCRATCH_BYTES);
    private final Key key = new Key();
    private final OpenCollections collections;
    private final UnlockedRest rest;
    private final ValueLookup values;
    private final long[] queuedAddresses = new long[QUEUED_ARGUMENTS];
    private final int[] queuedLengths = new int[QUEUED_ARGUMENTS];
    private final KeyPositions keys = new KeyPositions();

    /** The command for which {@link #keys} were found among the current arguments, or null. */
    private @Nullable CommandSpec keysOf;

    /** Pairs of a {@link #requestNumber} and an argument's hash, which checks, locks and the handler all need. */
    private final long[] hashes = new long[2 * HASHED_ARGUMENTS];

    private long requestNumber = 1;

    private long[] addresses = new long[0];
    private int[] lengths = new int[0];
    private int first;
    private int count;

    /** The result of {@link #bytesOfMany} for the current arguments, or 0. */
    private long summedBytes;

    private @Nullable Client client;
    private final States<Call> states = new States<>(this);
    private @Nullable KeyWaiting waits;
    private @Nullable InnerCommands inner;
    private @Nullable CommandSpec spec;
    private long nowMs;
    private boolean waiting;
    private boolean resumed;
    private boolean inScript;
    private boolean isWatching;

    /** See {@link #searched}; -1 for any other command. */
    private long searchNs = -1;

    private @Nullable RdbWriter compressing;
    private @Nullable RdbWriter plain;

    /** How many more bytes of arguments may be copied to the heap as text. */
    private long textLeft;

    /** Bit i: argument i is a secret. The last bit stands for all arguments from 63 on. */
    private long redacted;

    /** @param reply writes this loop's replies */
    public Call(ServerState server, Reply reply) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.reply = reply;
        this.collections = new OpenCollections(keyspace);
        this.rest = new UnlockedRest(collections);
        this.values = new ValueLookup(keyspace, this::mayRerun);
    }

    /**
     * Points at a command's arguments: {@code count} of them from index {@code first} of the two arrays, the command's
     * name included.
     */
    public void arguments(long[] addresses, int[] lengths, int first, int count) {
        this.addresses = addresses;
        this.lengths = lengths;
        this.first = first;
        this.count = count;
        this.keysOf = null;
        this.requestNumber++;
        this.summedBytes = 0;
        this.textLeft = TextTooLongException.TEXT_BYTES_MAX;
    }

    /** Points at the arguments of a {@link KeptRequest}. */
    public void arguments(long kept) {
        int arguments = KeptRequest.count(kept);
        arguments(new long[arguments], new int[arguments], 0, arguments);
        KeptRequest.find(kept, addresses, lengths);
    }

    /**
     * Points at the arguments of a command that MULTI has queued. Allocates nothing for a usual command, and overwrites
     * the arguments of the queued command before it.
     */
    public void queuedArguments(long kept) {
        int arguments = KeptRequest.count(kept);
        if (arguments > QUEUED_ARGUMENTS) {
            arguments(kept);
        } else {
            KeptRequest.find(kept, queuedAddresses, queuedLengths);
            arguments(queuedAddresses, queuedLengths, 0, arguments);
        }
    }

    /** The command that a call points at, for code that runs other commands with the call and then returns to it. */
    public record Request(
            long[] addresses, int[] lengths, int first, int count, CommandSpec spec, long redacted, boolean waiting) {}

    public Request request() {
        return new Request(addresses, lengths, first, count, spec(), redacted, waiting);
    }

    public void request(Request to) {
        arguments(to.addresses, to.lengths, to.first, to.count);
        spec = to.spec;
        redacted = to.redacted;
        waiting = to.waiting;
    }

    /** Marks argument {@code i} as a secret, which MONITOR and SLOWLOG show as "(redacted)". */
    public void redact(int i) {
        redacted |= 1L << Math.min(i, Long.SIZE - 1);
    }

    /** Whether argument {@code i} must not be shown. */
    public boolean isRedacted(int i) {
        return (redacted >>> Math.min(i, Long.SIZE - 1) & 1) != 0;
    }

    public void begin(Client client, CommandSpec spec, long nowMs) {
        redacted = 0;
        waiting = false;
        resumed = false;
        values.releaseViews();
        this.client = client;
        this.spec = spec;
        this.nowMs = nowMs;
    }

    /** Runs a handler, and replies with the error if it throws a {@link CommandException}. */
    public void run(CommandHandler handler) {
        try {
            handler.run(this);
        } catch (CommandException e) {
            reply.error(e.reply());
        }
    }

    /** Begins a command again that has waited for a key. */
    public void resume(Client by, CommandSpec command, long now) {
        begin(by, command, now);
        resumed = true;
    }

    /** Whether the command runs again after waiting for a key. */
    public boolean isResumed() {
        return resumed;
    }

    /**
     * Notes that the command answers with what a search has found. Its reply may tell of any key. Not for fast
     * commands.
     *
     * @param elapsedNs how long other threads have worked on it, which counts as the command's time
     */
    public void searched(long elapsedNs) {
        searchNs = elapsedNs;
    }

    public boolean hasSearched() {
        return searchNs >= 0;
    }

    /** Returns the time of {@link #searched}, or 0, and forgets the search. */
    public long takeSearchNs() {
        long elapsedNs = Math.max(searchNs, 0);
        searchNs = -1;
        return elapsedNs;
    }

    // ---- waiting

    /** Whether a script runs the command. */
    public boolean inScript() {
        return inScript;
    }

    public void inScript(boolean isScripted) {
        inScript = isScripted;
    }

    /** Whether the command may depend on what its client has read: it is in a script, or in an EXEC after WATCH. */
    public boolean isConditional() {
        return inScript || isWatching;
    }

    public void watching(boolean isInWatchedExec) {
        isWatching = isInWatchedExec;
    }

    /** Whether the command may wait. None may inside MULTI or a script. */
    public boolean mayWait() {
        return !client().inExec();
    }

    /**
     * Makes the client wait until one of the command's keys gets a value. For handlers that have found none, and have
     * neither replied nor changed anything. If the command may not wait, its timeout ends at once.
     *
     * @param type the value's type, as {@link Record} has it
     * @param firstKey the argument with the first of these keys, which follow each other
     * @param timeoutMs 0 for no timeout
     * @param waiter called when there is a value, or when the time is over
     */
    public void await(int type, int firstKey, int keys, long timeoutMs, KeyWaiter waiter) {
        if (mayWait()) {
            long leftMs = client().hosted() instanceof HostedClient hosted ? hosted.remainingMs(timeoutMs) : timeoutMs;
            Objects.requireNonNull(waits).begin(type, firstKey, keys, leftMs, waiter);
        } else {
            waiter.timeOver(this);
        }
    }

    /** Whether the client is to know that this server belongs to a cluster. */
    public boolean showsCluster() {
        return server().cluster() != null && client().hosted() == null;
    }

    /** Notes that the command has not replied, because its client waits. */
    public void waitOn() {
        waiting = true;
    }

    public boolean isWaiting() {
        return waiting;
    }

    /** Set once by the dispatcher. */
    public void waits(KeyWaiting to) {
        waits = to;
    }

    /** Returns what runs other commands in the course of this one. */
    public InnerCommands inner() {
        return Objects.requireNonNull(inner);
    }

    /** Set once by the dispatcher. */
    public void inner(InnerCommands to) {
        inner = to;
    }

    // ---- arguments

    /** Returns the number of arguments, the command's name included. */
    @Override
    public int count() {
        return count;
    }

    /** Returns the address of argument {@code i}; 0 is the command's name. */
    @Override
    public long address(int i) {
        return addresses[first + i];
    }

    /** Returns the bytes of argument {@code i}. */
    @Override
    public int length(int i) {
        return lengths[first + i];
    }

    /** Returns argument {@code i} as a 64-bit integer, or throws Redis's error. */
    public long requireInteger(int i) {
        return Options.integer(address(i), length(i), Errors.NOT_AN_INTEGER);
    }

    /** Whether two arguments have the same bytes. */
    public boolean areEqual(int i, int j) {
        return length(i) == length(j) && Memory.equal(address(i), address(j), length(i));
    }

    /** Whether argument {@code i} begins with a character. */
    public boolean startsWith(int i, char c) {
        return length(i) > 0 && Memory.getByte(address(i)) == c;
    }

    /** Whether argument {@code i} is a 32-bit integer. */
    public boolean isInt(int i) {
        return isInteger(i) && integer(i) == (int) integer(i);
    }

    /** Returns argument {@code i} as a 32-bit integer, or throws Redis's error. */
    public int requireInt(int i) {
        long value = requireInteger(i);
        if (value != (int) value) {
            throw new CommandException("ERR value is out of range, value must between -2147483648 and 2147483647");
        }
        return (int) value;
    }

    /**
     * Returns argument {@code i} as text, a character a byte. For rare commands and messages.
     *
     * @throws TextTooLongException if the command has copied too much text to the heap
     */
    @Override
    public String text(int i) {
        takeText(i);
        return Memory.toLatin1(address(i), length(i));
    }

    /** Returns the error for a number of arguments that the spec allows and the handler does not. */
    public CommandException wrongArity() {
        return new CommandException(Rejection.wrongArity(spec()));
    }

    /** Returns the arguments from a position on, each as {@link #text} does. */
    public List<String> texts(int first) {
        return IntStream.range(first, count()).mapToObj(this::text).toList();
    }

    private void takeText(int i) {
        textLeft -= length(i);
        if (textLeft < 0) {
            throw new TextTooLongException();
        }
        SharedHeap.PROCESS.require(length(i), TextTooLongException.TEXT_BYTES_MAX - textLeft - length(i));
    }

    /** Returns argument {@code i} as C prints it, up to a zero byte. */
    public String textToZero(int i) {
        String text = text(i);
        int zero = text.indexOf(0);
        return zero < 0 ? text : text.substring(0, zero);
    }

    /** Returns the length of argument {@code i} as C counts it, up to a zero byte. */
    public int lengthToZero(int i) {
        int length = 0;
        while (length < length(i) && Memory.getByte(address(i) + length) != 0) {
            length++;
        }
        return length;
    }

    /**
     * Copies argument {@code i} to the heap. For rare commands.
     *
     * @throws TextTooLongException if the command has copied too much to the heap
     */
    public byte[] bytes(int i) {
        takeText(i);
        return Memory.toArray(address(i), length(i));
    }

    /** Returns about how many bytes the request has. */
    public long requestBytes() {
        return count > FEW_ARGUMENTS
                ? bytesOfMany()
                : lengthIfThere(0) + lengthIfThere(1) + lengthIfThere(2) + lengthIfThere(3);
    }

    /** The addresses cannot tell the size, because a large value lies apart from its request. */
    private long bytesOfMany() {
        if (summedBytes == 0) {
            for (int i = 0; i < count; i++) {
                summedBytes += length(i) + (long) FRAMING_BYTES;
            }
        }
        return summedBytes;
    }

    private long lengthIfThere(int i) {
        return i < count ? length(i) : 0;
    }

    // ---- keys

    /**
     * Returns the command's keys. They are found once: rights, slots and locks go by this list, and {@link #key(int)}
     * gives a handler no other key.
     */
    public KeyPositions keys() {
        return keys(spec());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a command has one spec
    public KeyPositions keys(CommandSpec of) {
        if (keysOf != of) {
            KeyFinder.find(of, this, keys);
            keysOf = of;
        }
        return keys;
    }

    /** Returns the hash that argument {@code i} has as a key. */
    public long hash(int i) {
        if (i >= HASHED_ARGUMENTS) {
            return keyspace.hasher().hash(address(i), length(i));
        }
        if (hashes[2 * i] != requestNumber) {
            hashes[2 * i] = requestNumber;
            hashes[2 * i + 1] = keyspace.hasher().hash(address(i), length(i));
        }
        return hashes[2 * i + 1];
    }

    /** Returns the home slot of the key in argument {@code i}. */
    public int home(int i) {
        return keyspace().homes().of(db(), Hasher.slot(hash(i)), address(i), length(i));
    }

    /**
     * Returns argument {@code i} as a key. Each call returns the same object.
     *
     * @throws IllegalStateException if the argument is not one of {@link #keys()}
     */
    public Key key(int i) {
        return key(i, key);
    }

    /** Returns a key like {@link #key(int)} in an object of the caller's, for commands that use several at a time. */
    public Key key(int i, Key into) {
        if (!keys().contains(i)) {
            throw new IllegalStateException("argument " + i + " of " + spec() + " was not checked as a key");
        }
        return into.set(address(i), length(i), hash(i));
    }

    /** Returns any argument as a key, for an administrator's command that names no keys and takes its own locks. */
    public Key anyKey(int i) {
        if (!spec().isAdmin()) {
            throw new IllegalStateException(spec() + " is not for administrators, so it must name its keys");
        }
        return new Key().set(address(i), length(i), hash(i));
    }

    /** Returns the hash of a command's key if it has exactly one, else 0. */
    public long hashOfKey(CommandSpec of) {
        return server.commands().locking(of) == Locking.KEY ? hash(of.firstKey()) : 0;
    }

    /** Makes argument {@code i} the result of {@link #key()}. Called before the handler runs. */
    public void placeKey(int i, long hash) {
        key.set(address(i), length(i), hash);
    }

    /** Returns the command's only key, which was hashed before its partition was locked. For {@link Locking#KEY}. */
    public Key key() {
        return key;
    }

    public Partition partition(Key of) {
        return keyspace.partitionOf(of);
    }

    // ---- collections

    /**
     * Finds a collection to read or change it. Only for handlers attached by
     * {@link CommandRegistry.Builder#onCollections}. The collection is valid until the handler ends.
     *
     * @param type the type of its record
     * @param access {@code WRITE} opens it for modification, and any other as a read-only view
     * @return an empty collection for a missing key
     * @throws CommandException if the key has another type
     */
    public Collection open(Key of, int type, Partition.Access access) {
        boolean writes = access == Partition.Access.WRITE;
        values.expectPartialRead();
        long record = writes ? values.toEdit(db(), of, type, nowMs, modifying(access)) : findView(of, access);
        int actual = record == 0 ? type : Record.type(record);
        if (actual != type && Record.plainType(record) != type) {
            throw new CommandException(Errors.WRONG_TYPE);
        }
        Collection opened = writes && record != 0 && !ValueLookup.isInPlace(record)
                ? collections.open(db(), of, actual, record, values.address(record), nowMs)
                : open(of, actual, record);
        if (actual == Record.EXPIRING_HASH && writes) {
            opened.removeExpired(nowMs, Integer.MAX_VALUE);
        } else if (actual == Record.EXPIRING_HASH) {
            opened.hideExpired(nowMs);
        }
        return opened;
    }

    /** Opens the collection of a record that was found before. A view must only be read. */
    public Collection open(Key of, int type, long record) {
        if (record != 0 && !ValueLookup.isInPlace(record)) {
            return values.hash(record);
        }
        return collections.open(db(), of, type, record, 0, nowMs);
    }

    /**
     * Finds a stream. If the key is missing, the stream does not exist. Each call returns the same object.
     *
     * @throws CommandException if the key has another type
     */
    public Stream openStream(Key of, Partition.Access access) {
        return collections.stream(open(of, Record.STREAM, access));
    }

    /** Returns an empty collection for a result. It is valid until the handler ends. */
    public CollectionBuffer newCollection() {
        return collections.buffer();
    }

    void closeCollections() {
        collections.closeEditors();
        if (!hasRest()) {
            rest.end();
        }
    }

    /** Whether the command has left work for {@link #doRest}. */
    public boolean hasRest() {
        return rest.isWaiting();
    }

    /**
     * Ends a command that only reads collections. Much work is done on copies after the partitions are unlocked, so
     * that others do not wait.
     *
     * @param visited about how many entries the work visits
     * @param work gets the collections or their copies, in the same order
     */
    public void finish(Collection[] collectionsRead, long visited, Consumer<Collection[]> work) {
        rest.finish(collectionsRead, visited, work);
    }

    /** Whether the partitions are unlocked after the handler. They are not in a transaction or a script. */
    public boolean unlocksAfterHandler() {
        return rest.frees();
    }

    /** Ends a command that only reads with work that must hold no lock. Needs {@link #unlocksAfterHandler}. */
    public void finishUnlocked(Runnable work) {
        rest.finishUnlocked(work);
    }

    /**
     * Builds a collection that the command will store. Much work is done on copies after the partitions are unlocked.
     * The handler then runs a second time, and gets the result. So it must not have changed anything, replied or called
     * {@link #newCollection} before.
     *
     * @param inputs all that the result depends on beside the arguments, in the same order in both runs
     * @param visited about how many entries the work visits
     * @param work gets the inputs or their copies
     * @return null if the handler has nothing more to do in this run
     */
    public @Nullable CollectionBuffer build(
            Collection[] inputs, long visited, Function<Collection[], CollectionBuffer> work) {
        return rest.build(inputs, visited, work);
    }

    /** Whether the handler runs for the second time, see {@link #build}. Its look-ups are not counted again. */
    public boolean isRepeated() {
        return rest.repeats();
    }

    /** @param frees whether the partitions are unlocked after the handler */
    public void locked(boolean frees) {
        rest.begin(frees);
    }

    /**
     * Does the work that the handler has left for when the partitions are unlocked.
     *
     * @param again runs the handler under its locks once more, to store what was built
     */
    public void doRest(Runnable again) {
        try {
            run(_ -> rest.run());
            if (rest.repeats()) {
                again.run();
            }
        } finally {
            rest.end();
        }
    }

    // ---- surroundings

    public Client client() {
        return Objects.requireNonNull(client);
    }

    public int db() {
        return client().db();
    }

    /** Returns the command, or the subcommand if it has any. */
    public CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }

    public Reply reply() {
        return reply;
    }

    public ServerState server() {
        return server;
    }

    /** Returns what features keep for this event loop. */
    public States<Call> states() {
        return states;
    }

    public Keyspace keyspace() {
        return keyspace;
    }

    /**
     * Returns {@link #SCRATCH_BYTES} bytes outside the heap with undefined content, for values that a handler computes.
     */
    public long scratch() {
        return scratch.address();
    }

    /** Returns a writer of values in RDB format, compressed if {@code rdbcompression} says so. */
    public RdbWriter rdbWriter() {
        boolean compress = server.settings().persistence.rdbCompression.value();
        RdbWriter writer = compress ? compressing : plain;
        if (writer == null) {
            writer = new RdbWriter(compress);
            if (compress) {
                compressing = writer;
            } else {
                plain = writer;
            }
        }
        return writer;
    }

    /** Returns Unix milliseconds, the same throughout a command. */
    public long nowMs() {
        return nowMs;
    }

    // ---- lookups; each returns the key's record, or 0 if the key is missing

    /** Finds a key's type, length, expiry time and extension. Its value must not be read. */
    public long findMetadata(Key of, Partition.Access access) {
        return partition(of).find(db(), of, nowMs, effective(access));
    }

    /** Finds a value to read, which counts as a hit or miss, and as a use. */
    public long findView(Key of) {
        return findView(of, Partition.Access.READ);
    }

    /** Finds a {@linkplain ValueLookup read-only view} of a value. Read a string through {@link #values}. */
    public long findView(Key of, Partition.Access access) {
        return values.view(db(), of, nowMs, effective(access));
    }

    /**
     * Finds a value to change in place, which counts as a use. That may take memory, so only writes may call this. A
     * value of another type is found like metadata, and the caller must refuse it.
     */
    public long findToModify(Key of, int type) {
        return findToModify(of, type, Partition.Access.WRITE);
    }

    public long findToModify(Key of, int type, Partition.Access access) {
        return values.toModify(db(), of, type, nowMs, modifying(access));
    }

    private Partition.Access modifying(Partition.Access access) {
        if (CheckedMode.ON && spec().isReadonly()) {
            throw new AssertionError(spec() + " is read-only, but looks up a value to modify");
        }
        return effective(access);
    }

    /** Finds a string like {@link #findToModify}, or throws Redis's error if the key has another type. */
    public long findStringToModify(Key of) {
        return requireString(findToModify(of, Record.STRING));
    }

    /** Returns the reader of views. */
    public ValueLookup values() {
        return values;
    }

    /** Replies with a view of a string. */
    public void replyString(long view) {
        if (ValueLookup.isInPlace(view)) {
            long layout = Record.layout(view);
            reply.storedBulk(view, Record.valueAddress(view, layout), Record.valueLength(layout));
        } else {
            reply.bulk(values.address(view), Record.stringLength(view));
        }
    }

    /** Returns the result of a lookup, or throws Redis's error if the key exists and is not a string. */
    public static long requireString(long record) {
        if (record != 0 && Record.type(record) != Record.STRING) {
            throw new CommandException(Errors.WRONG_TYPE);
        }
        return record;
    }

    /** Only a command with one key has surely changed nothing when it finds that its value is on the SSD. */
    private boolean mayRerun() {
        return rest.frees()
                && !resumed
                && server.commands().locking(spec()) == Locking.KEY
                && client().mayAwaitValues();
    }

    /** A handler's second run counts nothing, and neither does a client with CLIENT NO-TOUCH. */
    private Partition.Access effective(Partition.Access access) {
        return isRepeated() ? Partition.Access.PEEK : client().noTouch() ? withoutTouch(access) : access;
    }

    // ---- changes

    /** Stores a string in place of any value, as {@link Partition#setExtended} does. */
    public void setString(Key of, int encoding, long value, int length, long expireAtMs, long extension) {
        partition(of).setExtended(db(), of, Record.STRING, encoding, value, length, expireAtMs, extension, nowMs);
    }

    /** Replaces the string that a lookup has found, and keeps its expiry time, or creates it. It counts as built. */
    public void updateString(Key of, long record, int encoding, long value, int length) {
        if (record == 0) {
            setString(of, encoding, value, length, Record.NEVER, Origin.BUILT.extension());
        } else {
            long built = Origins.setWithValue(this, of, record, Origin.BUILT);
            partition(of).strings().setValue(db(), of, built, encoding, value, length);
        }
    }

    /** Writes bytes into the string that a lookup has found, or creates it. It counts as built. Returns the record. */
    public long setRange(Key of, long record, int offset, long bytes, int length) {
        long built = record == 0 ? 0 : Origins.built(this, of, record); // first, because it may run out of memory
        return partition(of).strings().setRange(db(), of, built, offset, bytes, length, Origin.BUILT, nowMs);
    }

    /**
     * Deletes a key, and returns whether it existed. A value that a client is loading for it is out of date either way.
     */
    public boolean delete(Key of) {
        // The look-up deletes an expired key, which then does not count.
        if (findMetadata(of, Partition.Access.PEEK) == 0) {
            partition(of).outdate(db(), of);
            return false;
        }
        return partition(of).delete(db(), of);
    }

    private static Partition.Access withoutTouch(Partition.Access access) {
        return switch (access) {
            case READ, INSPECT -> Partition.Access.LOOK;
            case WRITE -> Partition.Access.PEEK;
            case LOOK, PEEK, OBSERVE -> access;
        };
    }
}
