package dev.torc.snapshot;

import dev.torc.journal.EntryPieces;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.rdb.CollectionReader;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.ModuleReader;
import dev.torc.snapshot.rdb.PayloadDialects;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.CollectionEditor;
import dev.torc.store.CollectionView;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.OpaqueView;
import dev.torc.store.Origin;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import dev.torc.store.types.BuildCommands;
import dev.torc.store.types.CollectionType;
import dev.torc.store.types.Dialect;
import dev.torc.store.types.ExpiringHashType;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.store.types.StringType;
import dev.torc.store.types.ValueDigest;
import dev.torc.store.types.ValueType;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.stream.Stream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds one value for a tool, and converts it between its forms: a DUMP payload, the effects of the native form,
 * ordinary commands, and a digest. The value is the only key of a small keyspace, so the server's own code converts it.
 * Nothing expires here.
 *
 * <p>An instance is reusable, and confined to the thread that creates and closes it. Methods that take {@code leftOut}
 * pass it a description of anything that the server cannot store.
 */
public final class HeldValue implements AutoCloseable {
    /**
     * Equal values have equal digests, whatever server they come from.
     *
     * @param details digest of the times at which a hash's fields expire, or of a stream's last id and groups
     */
    public record Digest(long contents, long details) {}

    @FunctionalInterface
    public interface StreamFiller {
        void fill(Stream empty) throws IOException;
    }

    /** The words for an {@link Extension} that is left out. */
    public static final String EXTENSION = "tags, FRESH time or memcached's flags";

    private final PageHeap pages = new PageHeap(PageHeap.RANGE);
    private final Keyspace keyspace;
    private final NativeBuffer name = NativeBuffer.automatic(1);
    private final Key key = new Key();
    private final Partition partition;
    private final CollectionBuffer buffer;
    private final CollectionReader collections;
    private final CollectionView view = new CollectionView();
    private final RdbReader reader = new RdbReader();
    private final ValueDigest digests = new ValueDigest();
    private final Change renamed = new Change();

    public HeldValue() {
        keyspace = new Keyspace(16, 1, pages, new SplittableRandom(0)::nextLong, 0);
        key.set(name.address(), 1, keyspace.hasher());
        partition = keyspace.partitionOf(key);
        buffer = new CollectionBuffer(keyspace);
        collections = new CollectionReader(pages, buffer);
        partition.lock(); // nobody else knows this keyspace, so the lock is never released
    }

    // ---- in

    /**
     * Takes the value and the extension of a DUMP payload of any version of Redis, Valkey or Torc.
     *
     * @throws RdbFormatException if the payload is damaged, or its type is {@linkplain RdbFormatException#isUnsupported
     *     unsupported}
     */
    public HeldValue read(byte[] payload) {
        try (NativeBuffer copy = NativeBuffer.copyOf(payload)) {
            return read(open(copy), Record.NEVER);
        }
    }

    /** Takes the entry that a reader has just read from a file, and throws like {@link #read(byte[])}. */
    public HeldValue read(RdbReader entry) {
        return read(entry, entry.expireAtMs());
    }

    private RdbReader open(NativeBuffer payload) {
        if (!DumpPayload.isIntact(payload.address(), (int) payload.size())) {
            throw new RdbFormatException("a payload with a wrong checksum", 0);
        }
        DumpPayload.read(reader, payload.address(), (int) payload.size());
        return reader;
    }

    private HeldValue read(RdbReader from, long expireAtMs) {
        clear();
        if (from.type() == Record.STRING) {
            try (NativeBuffer string = NativeBuffer.confined(from.value().length())) {
                from.value().copyTo(string.address());
                store(string, expireAtMs, from.extension());
            }
        } else if (Record.isOpaqueType(from.type())) {
            try (ModuleReader modules = new ModuleReader(pages)) {
                OpaqueBytes value = modules.read(from);
                long address = value.address(0, value.length());
                partition.setExtended(0, key, from.type(), 0, address, value.length(), expireAtMs, from.extension(), 0);
            }
        } else {
            collections.read(from);
            storeBuffer(expireAtMs, from.extension());
        }
        return this;
    }

    public HeldValue readString(byte[] string) {
        clear();
        try (NativeBuffer copy = NativeBuffer.copyOf(string)) {
            store(copy, Record.NEVER, 0);
        }
        return this;
    }

    /**
     * Takes a collection from the words of a reply: its entries' names, each followed by its value or score, or by both
     * as value and expiry time. Times are Unix milliseconds, or negative for none.
     *
     * @param kind any but a stream
     * @throws NumberFormatException if a score or time is no number
     */
    public HeldValue readWords(Kind kind, List<byte[]> words) {
        clear();
        Collection to = buffer.begin(kind.number());
        for (Iterator<byte[]> next = words.iterator(); next.hasNext(); ) {
            try (NativeBuffer entry = NativeBuffer.copyOf(next.next());
                    NativeBuffer value = NativeBuffer.copyOf(kind.hasValue() ? next.next() : new byte[0])) {
                String text = kind.isScored() ? new String(next.next(), StandardCharsets.US_ASCII) : "0";
                double score = Double.parseDouble(text.replace("inf", "Infinity"));
                score = kind.hasValue() && score < 0 ? Kind.NEVER : score;
                to.addEntry(entry.address(), (int) entry.size(), score, value.address(), (int) value.size());
            }
        }
        storeBuffer(Record.NEVER, 0);
        return this;
    }

    /** Takes a stream that the caller builds, for example from the reply to XINFO STREAM. */
    public HeldValue readStream(StreamFiller filler) throws IOException {
        clear();
        try (Stream stream = new Stream(pages)) {
            stream.open(buffer.begin(Record.STREAM)).create();
            filler.fill(stream);
        }
        storeBuffer(Record.NEVER, 0);
        return this;
    }

    private void store(NativeBuffer string, long expireAtMs, long extension) {
        int length = (int) string.size();
        long assumed = Origin.assume(extension, string.address(), length, expireAtMs);
        partition.setExtended(0, key, Record.STRING, 0, string.address(), length, expireAtMs, assumed, 0);
    }

    private void storeBuffer(long expireAtMs, long extension) {
        if (!buffer.collection().isEmpty()) {
            buffer.store(0, key, partition, expireAtMs, extension, 0);
        }
        buffer.clear();
    }

    /**
     * Makes an effect of any key on the value. A SET begins a new value.
     *
     * @throws dev.torc.store.DivergedValueException if the effect does not fit the value
     */
    public HeldValue apply(Change effect) {
        if (ChangeReplay.concernsAllKeys(effect)) {
            throw new IllegalArgumentException("effect " + effect.effect() + " (expected: one of a key)");
        }
        if (effect.effect() == Change.Effect.SET) {
            clear();
        }
        ChangeReplay.applyLocked(keyspace, rename(effect, 0, name), key, 0);
        return this;
    }

    private Change rename(Change effect, int db, NativeBuffer to) {
        return renamed.begin(effect.effect(), effect.cause(), db, Slots.of(to.address(), (int) to.size()))
                .key(to.address(), (int) to.size())
                .value(effect.type(), effect.encoding(), effect.value(), effect.valueLength())
                .expireAtMs(effect.expireAtMs())
                .offset(effect.offset())
                .extension(effect.extension())
                .sizeBefore(effect.sizeBefore());
    }

    /** Removes the fields of a hash that have expired. A hash without any other field becomes no value. */
    public HeldValue dropExpiredFields(long nowMs) {
        if (type() instanceof ExpiringHashType) {
            try (CollectionEditor editor = new CollectionEditor(keyspace)) {
                editor.open(0, key, Record.EXPIRING_HASH, record(), 0).removeExpired(nowMs, Integer.MAX_VALUE);
            }
        }
        return this;
    }

    /** Drops the value and frees its memory. */
    public void clear() {
        partition.delete(0, key);
        partition.freeDiscarded(Integer.MAX_VALUE);
    }

    // ---- out; all but the first need a value

    /** Returns null if there is no value. An empty collection counts as none. */
    public @Nullable ValueType type() {
        return find() == 0 ? null : ValueType.ofRecord(find());
    }

    /** Returns Unix milliseconds, or {@link Record#NEVER}. */
    public long expireAtMs() {
        return Record.expireAtMs(record(), Record.layout(record()));
    }

    /** Returns the bytes of the entry's {@link Extension}, or no bytes. */
    public byte[] extension() {
        return Extension.toArray(extensionAddress());
    }

    /** Returns why an opaque value has neither a payload nor commands, or an empty string. */
    public String problem() {
        return Record.isOpaque(record()) ? OpaqueTypes.problem(opaque()) : "";
    }

    public Digest digest() {
        return new Digest(digests.of(partition, record()), digests.details());
    }

    /** Returns a payload that a server's RESTORE takes, or null if only {@link #commands} can build the value there. */
    public byte @Nullable [] payload(Dialect dialect, Consumer<String> leftOut) {
        long extension = dialect.isTorc() ? extensionAddress() : 0;
        byte[] payload;
        try (PackedValue value = new PackedValue(pages)) {
            int type = Record.type(record());
            payload = PayloadDialects.write(type, value.of(partition, record()), extension, dialect, leftOut);
        }
        if (payload != null && !dialect.isTorc() && Extension.hasClientData(extensionAddress())) {
            leftOut.accept(EXTENSION);
        }
        return payload;
    }

    /**
     * Converts a payload like {@link #read(byte[])} and {@link #payload}, but decodes it only if the server does not
     * know its encoding. What Torc cannot read is returned as it is, so the server takes it or says what is wrong.
     * Afterwards the value is held only if the result is null.
     */
    public byte @Nullable [] convert(byte[] payload, Dialect dialect, Consumer<String> leftOut) {
        try (NativeBuffer copy = NativeBuffer.copyOf(payload)) {
            RdbReader value = open(copy);
            byte[] same = PayloadDialects.relabel(payload, value, dialect);
            if (same == null) {
                return read(value, Record.NEVER).type() == null ? payload : payload(dialect, leftOut);
            }
            if (Extension.hasClientData(value.extension()) && !dialect.isTorc()) {
                leftOut.accept(EXTENSION);
            }
            return same;
        } catch (RdbFormatException e) {
            return payload;
        }
    }

    /** Sends the commands that build the value under a key that does not exist. They set no expiry time of the key. */
    public void commands(byte[] under, Dialect dialect, BuildCommands.Sink to, Consumer<String> leftOut)
            throws IOException {
        BuildCommands commands = new BuildCommands(under, dialect, to);
        long record = record();
        long layout = Record.layout(record);
        switch (ValueType.ofRecord(record)) {
            case StringType type ->
                type.build(Record.valueAddress(record, layout), Record.valueLength(layout), commands);
            case CollectionType type -> type.build(view.open(partition, record), commands);
            case OpaqueType type -> type.build(opaque(), commands);
        }
        commands.finish().forEach(leftOut);
        if (Extension.hasClientData(extensionAddress())) {
            leftOut.accept(EXTENSION);
        }
    }

    /** Hands out the entry's native form under a key. */
    public <E extends Exception> void effects(int db, byte[] under, EntryPieces.Taker<E> to) throws E {
        try (EntryPieces pieces = new EntryPieces(pages);
                NativeBuffer other = NativeBuffer.copyOf(under)) {
            pieces.open(partition, 0, record());
            while (pieces.<E>next(effect -> to.take(rename(effect, db, other)))) {}
        }
    }

    private OpaqueBytes opaque() {
        return new OpaqueView().open(partition, record());
    }

    private long extensionAddress() {
        return Record.extension(record(), Record.layout(record()));
    }

    private long find() {
        return partition.find(0, key, Long.MIN_VALUE, Partition.Access.PEEK);
    }

    private long record() {
        long record = find();
        if (record == 0) {
            throw new IllegalStateException("no value is held");
        }
        return record;
    }

    @Override
    public void close() {
        pages.close();
    }
}
