package dev.torc.snapshot.rdb;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.PackedValue;
import dev.torc.store.Record;
import dev.torc.store.types.Dialect;
import dev.torc.store.types.ExpiringHashType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.View;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes DUMP payloads for other servers. A server refuses a payload of a later version, and does not know the encodings
 * of later versions.
 */
public final class PayloadDialects {
    private PayloadDialects() {}

    /**
     * Returns a payload with a version that a server takes, or null if the server does not know its encoding.
     *
     * @param read the reader that has read the payload
     */
    public static byte @Nullable [] relabel(byte[] payload, RdbReader read, Dialect dialect) {
        boolean hasKeyMeta = payload[0] == (byte) Rdb.KEY_META;
        if (isForeign(read.type(), dialect)
                || !knows(dialect, read.code())
                || hasKeyMeta && !knows(dialect, Rdb.TYPE_STREAM_4)) {
            return null;
        }
        if (read.activeTimes() > 0 && oldestStream(dialect) == Rdb.TYPE_STREAM_3) {
            return null; // the server would skip the field, but has a type with these times
        }
        return DumpPayload.withVersion(payload, dialect.isTorc() ? read.version() : version(dialect, read.code()));
    }

    /**
     * Returns the payload of a record's value in the plainest encoding that holds it, or null if the server does not
     * know even that.
     *
     * @param extension the record's extension, or 0 for none
     * @param leftOut gets the words for what the server cannot hold
     */
    public static byte @Nullable [] write(
            int type, PackedValue value, long extension, Dialect dialect, Consumer<String> leftOut) {
        if (isForeign(type, dialect)) {
            return null;
        }
        RdbWriter writer = new RdbWriter(false).oldestStream(oldestStream(dialect));
        try (NativeBuffer written = DumpPayload.of(writer, type, Record.LARGE, value, extension)) {
            byte[] payload = written.toArray();
            int code = payload[0];
            if (knows(dialect, code)) {
                return DumpPayload.withVersion(payload, version(dialect, code));
            }
            if (code != Rdb.TYPE_HASH_EXPIRING) {
                return null;
            }
        }
        if (!dialect.hasFieldExpiry()) {
            leftOut.accept(ExpiringHashType.TIMES);
        }
        return hash(value, dialect.hasFieldExpiry() ? Rdb.TYPE_HASH_EXPIRING_VALKEY : Rdb.TYPE_HASH, dialect);
    }

    /** Returns whether a type has an encoding of Torc's own, and the server is another product. */
    private static boolean isForeign(int type, Dialect dialect) {
        return Record.isOpaqueType(type)
                && !dialect.isTorc()
                && !OpaqueTypes.of(type).hasRedisEncoding();
    }

    /** Writes a hash whose fields expire in Valkey's encoding, or as a plain hash. */
    private static byte[] hash(PackedValue value, int code, Dialect dialect) {
        View view = new View();
        view.of(value.address(), value.length());
        Collection hash = new Collection(view, 0).open(Kind.EXPIRING_HASH, null);
        RdbWriter out = new RdbWriter(false);
        try (NativeBuffer buffer =
                NativeBuffer.confined(DumpPayload.room(out, Record.EXPIRING_HASH, value.address(), value.length()))) {
            out.to(buffer).oneByte(code & 0xFF);
            out.length(hash.count());
            for (int i = 0; i < hash.count(); i++) {
                long field = hash.entry(i);
                out.string(hash.name(field), hash.nameLength(field));
                out.string(hash.value(field), hash.valueLength(field));
                if (code == Rdb.TYPE_HASH_EXPIRING_VALKEY) {
                    out.time(hash.score(field) == Kind.NEVER ? -1 : (long) hash.score(field));
                }
            }
            out.footer(buffer.address(), version(dialect, code));
            return buffer.toArray(0, (int) (out.position() - buffer.address()));
        }
    }

    private static int oldestStream(Dialect dialect) {
        return !dialect.isTorc() && knows(dialect, Rdb.TYPE_STREAM_3) ? Rdb.TYPE_STREAM_3 : Rdb.TYPE_STREAM_2;
    }

    private static boolean knows(Dialect dialect, int code) {
        return switch (dialect.product()) {
            case TORC -> code <= Rdb.TYPE_ARRAY || code > Rdb.VALKEY; // as the releases do
            case VALKEY ->
                code <= Rdb.TYPE_STREAM_3 || code == Rdb.TYPE_HASH_EXPIRING_VALKEY && dialect.hasFieldExpiry();
            case REDIS -> code <= Release.of(dialect).lastCode;
        };
    }

    private static int version(Dialect dialect, int code) {
        return switch (dialect.product()) {
            case TORC -> Rdb.versionFor(code);
            case VALKEY -> code > Rdb.VALKEY ? Rdb.VERSION_VALKEY : Rdb.versionFor(Rdb.TYPE_STREAM_3);
            case REDIS -> Release.of(dialect).rdbVersion;
        };
    }

    /** A release of Redis that added encodings. */
    private record Release(int from, int rdbVersion, int lastCode) {
        static final List<Release> LATEST_FIRST = List.of(
                new Release(808, 14, Rdb.TYPE_ARRAY),
                new Release(806, 13, Rdb.TYPE_STREAM_4),
                new Release(704, 12, Rdb.TYPE_HASH_EXPIRING_LISTPACK),
                new Release(702, 11, Rdb.TYPE_STREAM_3),
                new Release(700, 10, Rdb.TYPE_STREAM_2),
                new Release(500, 9, Rdb.TYPE_STREAM),
                new Release(0, 6, Rdb.TYPE_LIST_QUICKLIST));

        static Release of(Dialect dialect) {
            for (Release release : LATEST_FIRST) {
                if (dialect.version() >= release.from) {
                    return release;
                }
            }
            return LATEST_FIRST.getLast();
        }
    }
}
