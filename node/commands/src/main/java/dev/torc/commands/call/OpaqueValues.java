package dev.torc.commands.call;

import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.PageHeap;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.JsonType;
import dev.torc.store.types.OpaqueType;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;
import org.jspecify.annotations.Nullable;

/**
 * Finds, stores and patches opaque values for the handlers of one event loop. It serves one key after another:
 * {@link #store} and {@link #apply} change the key that {@link #find} has looked up last.
 */
public final class OpaqueValues {
    private static final StateKey<Call, OpaqueValues> KEY = new StateKey<>(OpaqueValues::new);

    private final Call call;
    private final OpaqueBytes found = new OpaqueBytes();
    private final OpaqueBuffer value;
    private final OpaqueBuffer scratch;
    private final Patch patch;
    private long record;

    private OpaqueValues(Call call) {
        PageHeap pages = call.keyspace().pages();
        this.call = call;
        this.value = new OpaqueBuffer(pages);
        this.scratch = new OpaqueBuffer(pages);
        this.patch = new Patch(pages);
    }

    public static OpaqueValues of(Call call) {
        return call.states().get(KEY);
    }

    /** Wraps a handler that uses this class. A damaged value becomes an error reply, and large buffers are freed. */
    public static CommandHandler handler(CommandHandler handler) {
        return call -> {
            long mark = call.reply().mark();
            try {
                handler.run(call);
            } catch (DamagedValueException e) {
                call.reply().truncate(mark);
                throw new CommandException(damaged(e));
            } finally {
                of(call).clear();
            }
        };
    }

    /**
     * Returns a key's value, or null if the key is missing. Each call returns the same object.
     *
     * @param access {@code READ} finds a read-only view, and any other a value to modify
     * @throws CommandException if the key has another type
     */
    public @Nullable OpaqueBytes find(Key key, OpaqueType type, Partition.Access access) {
        record = access == Partition.Access.READ ? call.findView(key) : call.findToModify(key, type.number(), access);
        if (record != 0 && Record.type(record) != type.number()) {
            throw new CommandException(Errors.WRONG_TYPE);
        }
        return record == 0 ? null : select(record);
    }

    /** Returns the value of a record that has an opaque type and is not offloaded, as {@link #find} does. */
    public OpaqueBytes select(long of) {
        record = of;
        if (found.of(call.values().address(of), Record.stringLength(of)).isIncomplete()) {
            throw new CommandException(
                    "ERR only some pieces of the value have arrived, so try later or delete its key");
        }
        return found;
    }

    /** Returns whether a type is JSON. Clients load and cache such documents whole, as they do strings. */
    public static boolean isDocument(int type) {
        return type >= Record.FIRST_OPAQUE && type == JsonType.TYPE.number();
    }

    /**
     * Replies with the text of a record's document, or with an error in its place. Needs no {@link #handler}.
     *
     * @return the text's length in bytes
     */
    public int replyText(long of) {
        try {
            JsonType.TYPE.print(select(of), scratch());
            call.reply().bulk(scratch.address(0, scratch.length()), scratch.length());
            return scratch.length();
        } catch (DamagedValueException e) {
            call.reply().error(damaged(e));
        } catch (CommandException e) {
            call.reply().error(e.reply());
        } finally {
            clear();
        }
        return 0;
    }

    private static String damaged(DamagedValueException problem) {
        return "ERR the value is damaged, so delete its key: " + problem.getMessage();
    }

    /** Begins a value for {@link #store}. Each call returns the same buffer. */
    public OpaqueBuffer newValue(OpaqueType type) {
        return value.begin(type.number());
    }

    /** Returns an empty buffer for any other bytes, such as a reply's text. Each call returns the same one. */
    public OpaqueBuffer scratch() {
        scratch.truncate(0);
        return scratch;
    }

    /** Gives a key a whole value, and returns it. A key that exists keeps its expiry time and its tags. */
    public OpaqueBytes store(Key key, OpaqueBytes whole) {
        Partition partition = call.partition(key);
        long address = whole.address(0, whole.length());
        return select(
                record == 0
                        ? partition.set(
                                call.db(),
                                key,
                                whole.getByte(0),
                                0,
                                address,
                                whole.length(),
                                Record.NEVER,
                                call.nowMs())
                        : partition.strings().setValue(call.db(), key, record, 0, address, whole.length()));
    }

    /** Begins a patch of the present value. Each call returns the same object. */
    public Patch newPatch() {
        return newPatch(found);
    }

    /** Begins a patch of any value, in the same object. */
    public Patch newPatch(OpaqueBytes of) {
        return patch.begin(of.length());
    }

    /** Changes a key that exists, and returns its value. An empty patch is no change. */
    public OpaqueBytes apply(Key key, Patch change) {
        return change.isEmpty() ? found : apply(key, change.address(), change.length());
    }

    /** Changes a key that exists by a copy of a patch's bytes, and returns its value. */
    public OpaqueBytes apply(Key key, long change, int length) {
        return select(call.partition(key).strings().patch(call.db(), key, record, change, length));
    }

    private void clear() {
        record = 0;
        value.clear();
        scratch.clear();
        patch.clear();
    }
}
