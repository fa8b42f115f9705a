package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options of XADD and XTRIM for the maximum length of a stream, or for the first id that stays. */
final class Trimming {
    /** Maximum number of blocks that are removed without the option LIMIT. */
    private static final int BLOCKS_MAX = 100;

    private static final long LIMIT_MIN = 10_000;
    private static final long LIMIT_MAX = 1_000_000;

    /** Whether MAXLEN or MINID was given. */
    private boolean hasRule;

    private long maxLength;
    private @Nullable StreamId minId;
    private boolean roughly;
    private long limit;
    private boolean hasLimit;
    private @Nullable References references;

    /** Reads an option. Returns the argument after it, or {@code i} if it is none of these. */
    int option(Call call, int i) {
        boolean hasOperand = i + 1 < call.count();
        if (hasOperand && (call.is(i, "maxlen") || call.is(i, "minid"))) {
            return rule(call, i);
        }
        if (hasOperand && call.is(i, "limit")) {
            limit = Options.requireAtLeast(call, i + 1, 0, StreamErrors.STREAM_LIMIT_NEGATIVE);
            hasLimit = true;
            return i + 2;
        }
        if (references == null) {
            references = References.of(call, i);
            return references == null ? i : i + 1;
        }
        return i;
    }

    /** Checks the combination of options. */
    void check(boolean adds) {
        if (limit != 0 && !hasRule) {
            throw new CommandException(StreamErrors.LIMIT_WITHOUT_TRIMMING);
        }
        if (!adds && !hasRule) {
            throw new CommandException(StreamErrors.XTRIM_WITHOUT_RULE);
        }
        if (hasLimit && !roughly) {
            throw new CommandException(StreamErrors.LIMIT_WITHOUT_TILDE);
        }
    }

    /** Reads MAXLEN or MINID. Returns the argument after it. */
    private int rule(Call call, int option) {
        if (hasRule) {
            throw new CommandException(StreamErrors.MAXLEN_AND_MINID);
        }
        hasRule = true;
        int value = option + 1;
        if (value + 1 < call.count() && (call.is(value, "~") || call.is(value, "="))) {
            roughly = call.is(value, "~");
            value++;
        }
        if (call.is(option, "minid")) {
            minId = Ids.one(call, value);
            return value + 1;
        }
        maxLength = Options.requireAtLeast(call, value, 0, StreamErrors.STREAM_MAXLEN_NEGATIVE);
        return value + 1;
    }

    /**
     * Removes entries that exceed the limit. With {@code ~} and KEEPREF it removes only whole blocks. Returns the
     * number of removed entries.
     */
    int apply(Call call, Stream stream) {
        if (!hasRule) {
            return 0;
        }
        int length = stream.length();
        long excess =
                minId == null ? Math.max(0, length - maxLength) : length == 0 ? 0 : stream.from(minId) - stream.first();
        if (references != null && references != References.KEEP && excess > 0) {
            return trimEach(call, stream, references, (int) excess);
        }
        if (roughly && excess > 0) {
            long size = StreamCommands.blockEntries(call, stream);
            long most = Math.min(excess, mostAtOnce(call));
            // A block ends where the number of entries ever added is a multiple of the block's size, and at the end of
            // the stream.
            long removedBefore = stream.entriesAdded() - length;
            excess = most == length ? length : Math.max(0, most - (removedBefore + most) % size);
        }
        if (excess > 0) {
            stream.trim((int) excess);
        }
        return (int) excess;
    }

    /**
     * Looks at the entries one by one, as the groups may need some. Like Redis it ends with the first block that is not
     * too old as a whole, or before a block that could take it beyond the LIMIT.
     */
    private int trimEach(Call call, Stream stream, References asked, int excess) {
        int length = stream.length();
        long size = StreamCommands.blockEntries(call, stream);
        long most = roughly ? mostAtOnce(call) : Long.MAX_VALUE;
        StreamId last = asked.lastRemovable(stream);
        List<StreamId> gone = new ArrayList<>();
        long removedBefore = stream.entriesAdded() - length;
        int seen = 0;
        for (boolean goesOn = true; goesOn && seen < length; ) {
            int block = (int) Math.min(size - Math.floorMod(removedBefore + seen, size), length - seen);
            if (gone.size() + block > most) {
                break;
            }
            goesOn = (minId != null ? seen : gone.size()) + block <= excess;
            for (int end = seen + block; seen < end; seen++) {
                StreamId id =
                        stream.id(stream.end() - length + seen); // rows of pending entries come and go before them
                if ((minId != null ? seen : gone.size()) == excess || id.compareTo(last) > 0) {
                    goesOn = false;
                    break;
                }
                if (asked.release(stream, id)) {
                    gone.add(id);
                }
            }
        }
        stream.trim(gone);
        return gone.size();
    }

    /** Returns the maximum number of entries that one call may remove with {@code ~}. */
    private long mostAtOnce(Call call) {
        if (hasLimit) {
            return limit == 0 ? Long.MAX_VALUE : limit;
        }
        long entries = call.server().settings().dataTypes.streamBlockEntries.value();
        return entries == 0 ? LIMIT_MIN : Math.min(BLOCKS_MAX * Math.min(entries, LIMIT_MAX), LIMIT_MAX);
    }
}
