package dev.torc.snapshot.rdb;

import dev.torc.store.Record;
import dev.torc.store.types.ValueType;
import dev.torc.values.Kind;
import org.jspecify.annotations.Nullable;

/** Constants of the RDB format. Source: redis-server 7.0's rdb.h; {@code docs/format/rdb.md} describes the layout. */
final class Rdb {
    /** The format's version that Torc writes. */
    static final int VERSION = 10;

    /** Files and payloads from this version on are Valkey's. Types from 22 on have another meaning there. */
    static final int VERSION_VALKEY = 80;

    /** The version of Redis 8.10, which sends payloads to its replicas with 0 for a checksum. */
    static final int VERSION_UNSUMMED = 15;

    /** The first version whose files end in a checksum. */
    static final int VERSION_CHECKSUM = 5;

    /** Earlier bases of a journal begin with these letters and {@link #VERSION_BASE}. The rest is RDB version 10. */
    static final String MAGIC_BASE = "TORC";

    static final int VERSION_BASE = 3;

    static final int HEADER_BYTES = 9;
    static final int CHECKSUM_BYTES = 8;

    static final int TYPE_STRING = 0;
    static final int TYPE_LIST = 1;
    static final int TYPE_SET = 2;
    /** A sorted set whose scores are text. */
    static final int TYPE_SORTED_SET = 3;

    static final int TYPE_HASH = 4;
    /** A sorted set whose scores are binary numbers. */
    static final int TYPE_SORTED_SET_2 = 5;

    /** The value of a module, in pieces that a reader can skip. */
    static final int TYPE_MODULE_2 = 7;

    static final int TYPE_HASH_ZIPMAP = 9;
    static final int TYPE_LIST_ZIPLIST = 10;
    static final int TYPE_SET_INTSET = 11;
    static final int TYPE_SORTED_SET_ZIPLIST = 12;
    static final int TYPE_HASH_ZIPLIST = 13;
    static final int TYPE_LIST_QUICKLIST = 14;
    static final int TYPE_HASH_LISTPACK = 16;
    static final int TYPE_SORTED_SET_LISTPACK = 17;
    static final int TYPE_LIST_QUICKLIST_2 = 18;
    static final int TYPE_SET_LISTPACK = 20;

    /** A stream as Redis 5 and 6 write it. */
    static final int TYPE_STREAM = 15;

    /** A stream as Redis 7.0 writes it. It adds counters of added and read entries, and the greatest deleted id. */
    static final int TYPE_STREAM_2 = 19;

    /** A stream as Redis 7.2 writes it. It adds the time at which a consumer last got entries. */
    static final int TYPE_STREAM_3 = 21;

    /** A stream as Redis 8.6 writes it. It adds the ids by which producers recognise their messages. */
    static final int TYPE_STREAM_4 = 26;

    /** A stream as Redis 8.8 writes it. It adds the ids of pending entries that their consumers gave back. */
    static final int TYPE_STREAM_5 = 27;

    /** An array, a type that Redis has since 8.8. A reader can skip it. */
    static final int TYPE_ARRAY = 28;

    /** A compact hash of Redis 8.10 in a payload: the names of its fields, then a listpack of its values. */
    static final int TYPE_HASH_NAMED_LISTPACK = 29;

    /** A compact hash in a file: a listpack with the id of one of its {@link HashTemplates}, and the values. */
    static final int TYPE_HASH_SHARED_LISTPACK = 30;

    /** A compact hash in a payload: the names of its fields, then a string for each value. */
    static final int TYPE_HASH_NAMED = 31;

    /** A compact hash in a file: the id of one of its {@link HashTemplates}, then a string for each value. */
    static final int TYPE_HASH_SHARED = 32;

    /** {@link #TYPE_HASH_EXPIRING} as release candidates of Redis 7.4 write it, with absolute times. */
    static final int TYPE_HASH_EXPIRING_FIRST = 22;

    /** The same as a listpack. */
    static final int TYPE_HASH_EXPIRING_LISTPACK_FIRST = 23;

    /** A hash with fields that have or had expiry times, as Redis 7.4 writes it. */
    static final int TYPE_HASH_EXPIRING = 24;

    /** A listpack of a hash with fields that have or had expiry times, as Redis 7.4 writes it. */
    static final int TYPE_HASH_EXPIRING_LISTPACK = 25;

    /**
     * A stream as its rows, written like a hash. Only earlier bases of Torc's journal have it: the journal names rows,
     * and a stream that is rebuilt from Redis's form has other ones.
     */
    static final int TYPE_STREAM_ROWS = 0xA0;

    /** Added to the codes of Valkey's types that have another meaning in Redis's files. */
    static final int VALKEY = 0x100;

    /** A hash with fields that have or had expiry times, as Valkey 9 writes it. */
    static final int TYPE_HASH_EXPIRING_VALKEY = VALKEY + 22;

    /** Marks a block of {@link #TYPE_LIST_QUICKLIST_2} that is one long element and not a listpack. */
    static final int NODE_PLAIN = 1;

    static final int NODE_PACKED = 2;

    /** Opcode before one of the {@link HashTemplates}. */
    static final int HASH_TEMPLATE = 0xF2;

    /** Opcode before the data that a module keeps about a key. Valkey marks an unfinished import of slots with it. */
    static final int KEY_META = 0xF3;

    /** Opcode before the number of keys in a slot. */
    static final int SLOT_INFO = 0xF4;

    static final int FUNCTION2 = 0xF5;
    static final int FUNCTION = 0xF6;
    static final int MODULE_AUX = 0xF7;
    static final int IDLE = 0xF8;
    static final int FREQUENCY = 0xF9;
    static final int AUX = 0xFA;
    static final int RESIZE_DB = 0xFB;
    static final int EXPIRE_MS = 0xFC;
    static final int EXPIRE_SECONDS = 0xFD;
    static final int SELECT_DB = 0xFE;
    static final int EOF = 0xFF;

    /** Name of the field that holds the {@link Extension} of the entry after it. */
    static final String EXTENSION = "torc-extension";

    /**
     * Name of a field that says that the next entry belongs to the hidden database. Its value is the entry's expiry
     * time. Other programs take the entry for one of database 0 that expired long ago, and leave it out.
     */
    static final String HIDDEN = "torc-hidden";

    /** Name of a field behind a stream of {@link #TYPE_STREAM_2} that says when its consumers last got entries. */
    static final String ACTIVE = "torc-active";

    static final int LENGTH_32 = 0x80;
    static final int LENGTH_64 = 0x81;

    /**
     * First byte of a string that is stored as an integer of 8 bits. The codes for 16 bits, 32 bits and compressed
     * strings follow.
     */
    static final int INT_8 = 0xC0;

    static final int INT_16 = 0xC1;
    static final int INT_32 = 0xC2;
    static final int LZF = 0xC3;

    private static final Kind[] KINDS = Kind.values();

    private Rdb() {}

    /**
     * Returns the code under which Torc writes a collection that has no compact form. Unless {@link CollectionWriter}
     * and {@link CollectionReader} have a case for it, the value is a count, then each entry's name, value and score,
     * as far as the kind has them.
     */
    static int plainCode(Kind kind) {
        return switch (kind) {
            case LIST -> TYPE_LIST;
            case SET -> TYPE_SET;
            case SORTED_SET -> TYPE_SORTED_SET_2;
            case HASH -> TYPE_HASH;
            case STREAM -> TYPE_STREAM_2;
            case EXPIRING_HASH -> TYPE_HASH_EXPIRING;
        };
    }

    /** Returns the version for a payload of Torc with this type. Servers refuse newer streams under an older one. */
    static int versionFor(int code) {
        return switch (code) {
            case TYPE_STREAM_3 -> 11;
            case TYPE_STREAM_4 -> 13;
            case TYPE_STREAM_5 -> 14;
            default -> VERSION;
        };
    }

    /** Returns the kind of which this is the {@link #plainCode}, or null. */
    static @Nullable Kind plainKind(int code) {
        for (Kind kind : KINDS) {
            if (plainCode(kind) == code) {
                return kind;
            }
        }
        return null;
    }

    /** Returns whether this is the type of a value that Redis 7.0 has without modules. */
    static boolean isValue(int code) {
        return code <= 5 || code >= 9 && code <= 19;
    }

    /** Returns the type of the {@link Record}s that hold such a value, or 0 if Torc cannot store it. */
    static int recordType(int code) {
        return switch (code) {
            case TYPE_STRING -> Record.STRING;
            case TYPE_LIST_ZIPLIST, TYPE_LIST_QUICKLIST, TYPE_LIST_QUICKLIST_2 -> Record.LIST;
            case TYPE_SET_INTSET, TYPE_SET_LISTPACK -> Record.SET;
            case TYPE_SORTED_SET, TYPE_SORTED_SET_ZIPLIST, TYPE_SORTED_SET_LISTPACK -> Record.SORTED_SET;
            case TYPE_HASH_ZIPMAP, TYPE_HASH_ZIPLIST, TYPE_HASH_LISTPACK -> Record.HASH;
            case TYPE_HASH_NAMED_LISTPACK, TYPE_HASH_SHARED_LISTPACK, TYPE_HASH_NAMED, TYPE_HASH_SHARED -> Record.HASH;
            case TYPE_HASH_EXPIRING_LISTPACK,
                    TYPE_HASH_EXPIRING_FIRST,
                    TYPE_HASH_EXPIRING_LISTPACK_FIRST,
                    TYPE_HASH_EXPIRING_VALKEY -> Record.EXPIRING_HASH;
            case TYPE_STREAM, TYPE_STREAM_3, TYPE_STREAM_4, TYPE_STREAM_5, TYPE_STREAM_ROWS -> Record.STREAM;
            default -> {
                Kind kind = plainKind(code);
                yield kind == null ? 0 : kind.number();
            }
        };
    }

    /** Returns the name of a type or opcode, for messages. */
    static String name(int code) {
        if (recordType(code) != 0) {
            return ValueType.of(recordType(code)).plain().description().replaceFirst("an? ", "");
        }
        return switch (code) {
            case 6, TYPE_MODULE_2 -> "module value";
            case TYPE_ARRAY -> "array";
            case FUNCTION, FUNCTION2 -> "function library";
            case MODULE_AUX -> "module data";
            default -> "unknown type or opcode " + (code & 0xFF);
        };
    }
}
