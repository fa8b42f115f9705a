package dev.torc.commands.data.bloom;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.commands.call.Options;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Xxh3;
import dev.torc.store.types.BloomType;
import dev.torc.values.bloom.BloomFilter;
import dev.torc.values.bloom.Sizing;
import dev.torc.values.opaque.OpaqueBytes;
import org.jspecify.annotations.Nullable;

/** The BF commands. Each new item and each new layer is one patch, so a command that writes has several effects. */
public final class BloomCommands {
    /** {@link Xxh3} allocates nothing for so many bytes. */
    private static final int HASHED_PIECE = 240;

    /** The fields of BF.INFO, named after the options that select them. */
    private enum Field {
        CAPACITY("Capacity"),
        SIZE("Size"),
        FILTERS("Number of filters"),
        ITEMS("Number of items inserted"),
        EXPANSION("Expansion rate");

        final String title;

        Field(String title) {
            this.title = title;
        }
    }

    private BloomCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        MemoryNeed plain = Growth.need(_ -> Insertion.PLAIN);
        commands.on(
                        "bf.reserve",
                        Locking.KEYS,
                        Growth.need(Insertion::ofReserve),
                        OpaqueValues.handler(BloomCommands::reserve))
                .on("bf.add", Locking.KEYS, plain, OpaqueValues.handler(BloomCommands::add))
                .on("bf.madd", Locking.KEYS, plain, OpaqueValues.handler(call -> addAll(call, Insertion.PLAIN)))
                .on(
                        "bf.insert",
                        Locking.KEYS,
                        Growth.need(Insertion::ofInsert),
                        OpaqueValues.handler(call -> addAll(call, Insertion.ofInsert(call))))
                .on("bf.exists", OpaqueValues.handler(BloomCommands::exists))
                .on("bf.mexists", OpaqueValues.handler(BloomCommands::existAll))
                .on("bf.card", OpaqueValues.handler(BloomCommands::card))
                .on("bf.info", OpaqueValues.handler(BloomCommands::info))
                .on("bf.scandump", BloomCommands::refuseChunks)
                .on("bf.loadchunk", BloomCommands::refuseChunks);
    }

    /** Returns the hash of the item in argument {@code i}. Stored filters depend on it, so it must never change. */
    static long hash(Call call, int i) {
        long hash = 0;
        int done = 0;
        do {
            int piece = Math.min(HASHED_PIECE, call.length(i) - done);
            hash = BloomFilter.scramble(hash) ^ Xxh3.hash(call.address(i) + done, piece);
            done += piece;
        } while (done < call.length(i));
        return hash;
    }

    // ---- writing

    private static void reserve(Call call) {
        Sizing sizing = Insertion.ofReserve(call).sizing();
        Key key = call.key(1);
        if (OpaqueValues.of(call).find(key, BloomType.TYPE, Access.WRITE) != null) {
            throw new CommandException(BloomErrors.EXISTS);
        }
        create(call, key, sizing);
        call.reply().ok();
    }

    /** Stores a header, and lets it grow. So the journal gets none of the zeros. */
    private static OpaqueBytes create(Call call, Key key, Sizing sizing) {
        String refusal = Growth.refusal(call, sizing, 0, BloomFilter.HEADER);
        if (refusal != null) {
            throw new CommandException(refusal);
        }
        OpaqueValues values = OpaqueValues.of(call);
        OpaqueBytes header = values.store(key, BloomFilter.begin(sizing, values.newValue(BloomType.TYPE)));
        return values.apply(key, BloomFilter.grow(header, values.newPatch()));
    }

    private static void add(Call call) {
        addEach(call, open(call, Insertion.PLAIN), Insertion.PLAIN.firstItem());
    }

    private static void addAll(Call call, Insertion insertion) {
        OpaqueBytes filter = open(call, insertion);
        long begin = call.reply().beginDeferred();
        call.reply().endArray(begin, addEach(call, filter, insertion.firstItem()));
    }

    private static OpaqueBytes open(Call call, Insertion insertion) {
        Key key = call.key(1);
        OpaqueBytes filter = OpaqueValues.of(call).find(key, BloomType.TYPE, Access.WRITE);
        if (filter == null && !insertion.creates()) {
            throw new CommandException(BloomErrors.NOT_FOUND);
        }
        return filter == null ? create(call, key, insertion.sizing()) : filter;
    }

    /**
     * Adds items, and replies for each whether it is new. The first item that finds no room gets an error, and ends the
     * command.
     *
     * @return the number of replies
     */
    private static int addEach(Call call, OpaqueBytes opened, int first) {
        OpaqueValues values = OpaqueValues.of(call);
        Key key = call.key(1);
        OpaqueBytes filter = opened;
        for (int i = first; i < call.count(); i++) {
            long hash = hash(call, i);
            boolean isNew = !BloomFilter.mayContain(filter, hash);
            if (isNew && BloomFilter.room(filter) <= 0) {
                String refusal =
                        Growth.refusal(call, BloomFilter.sizing(filter), BloomFilter.layers(filter), filter.length());
                if (refusal != null) {
                    call.reply().error(refusal);
                    return i - first + 1;
                }
                filter = values.apply(key, BloomFilter.grow(filter, values.newPatch()));
            }
            if (isNew) {
                filter = values.apply(key, BloomFilter.add(filter, hash, values.newPatch()));
            }
            call.reply().bool(isNew);
        }
        return call.count() - first;
    }

    // ---- reading

    private static void exists(Call call) {
        replyWhether(call, findToAsk(call), 2);
    }

    private static void existAll(Call call) {
        OpaqueBytes filter = findToAsk(call);
        call.reply().array(call.count() - 2L);
        for (int i = 2; i < call.count(); i++) {
            replyWhether(call, filter, i);
        }
    }

    /** Returns null for a missing key. Redis answers a key of another type like a missing one here. */
    private static @Nullable OpaqueBytes findToAsk(Call call) {
        long record = call.findView(call.key());
        return record != 0 && Record.type(record) == BloomType.TYPE.number()
                ? OpaqueValues.of(call).select(record)
                : null;
    }

    private static void replyWhether(Call call, @Nullable OpaqueBytes filter, int item) {
        call.reply().bool(filter != null && BloomFilter.mayContain(filter, hash(call, item)));
    }

    private static void card(Call call) {
        OpaqueBytes filter = OpaqueValues.of(call).find(call.key(), BloomType.TYPE, Access.READ);
        call.reply().integer(filter == null ? 0 : BloomFilter.items(filter));
    }

    private static void info(Call call) {
        if (call.count() > 3) {
            throw call.wrongArity();
        }
        OpaqueBytes filter = OpaqueValues.of(call).find(call.key(), BloomType.TYPE, Access.READ);
        if (filter == null) {
            throw new CommandException(BloomErrors.NOT_FOUND);
        }
        Reply reply = call.reply();
        Field[] fields = call.count() == 2
                ? Field.values()
                : new Field[] {Options.oneOf(call, 2, Field.values(), BloomErrors.UNKNOWN_FIELD)};
        boolean hasTitles = fields.length > 1 || reply.isResp3();
        if (hasTitles) {
            reply.map(fields.length);
        } else {
            reply.array(1);
        }
        for (Field field : fields) {
            if (hasTitles) {
                reply.simple(field.title);
            }
            replyValue(reply, filter, field);
        }
    }

    private static void replyValue(Reply reply, OpaqueBytes filter, Field field) {
        long value = switch (field) {
            case CAPACITY -> BloomFilter.capacity(filter);
            case SIZE -> filter.length();
            case FILTERS -> BloomFilter.layers(filter);
            case ITEMS -> BloomFilter.items(filter);
            case EXPANSION -> BloomFilter.sizing(filter).expansion();
        };
        if (field == Field.EXPANSION && value == 0) {
            reply.nullValue();
        } else {
            reply.integer(value);
        }
    }

    private static void refuseChunks(Call call) {
        call.reply().error(BloomErrors.NO_CHUNKS);
    }
}
