package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import org.jspecify.annotations.Nullable;

/** The options of XADD and XTRIM for the maximum length of a stream, or for the first id that stays. */
final class Trimming {
    /** Maximum number of blocks that are removed without the option LIMIT. */
    private static final int BLOCKS_MAX = 100;

    private static final long LIMIT_MIN = 10_000;
    private static final long LIMIT_MAX = 1_000_000;

    private enum Rule {
        NONE,
        LENGTH,
        ID
    }

    private Rule rule = Rule.NONE;
    private long maxLength;
    private @Nullable StreamId minId;
    private boolean roughly;
    private long limit;
    private boolean hasLimit;
    private boolean onlyIfThere;
    private int behind;

    /** Returns whether XADD must not create the stream. */
    boolean onlyIfThere() {
        return onlyIfThere;
    }

    /** Returns the first argument after the options. */
    int behind() {
        return behind;
    }

    /**
     * Reads the options from argument 2 on.
     *
     * @param adds true for XADD, where an id follows the options
     * @return false after an error reply
     */
    boolean read(Call call, boolean adds) {
        int i = 2;
        while (i < call.count() && !(adds && call.is(i, "*"))) {
            boolean hasOperand = i + 1 < call.count();
            if (call.is(i, "maxlen") && hasOperand || call.is(i, "minid") && hasOperand) {
                i = rule(call, i);
                if (i == 0) {
                    return false;
                }
            } else if (call.is(i, "limit") && hasOperand) {
                if (!limit(call, i + 1)) {
                    return false;
                }
                i += 2;
            } else if (adds && call.is(i, "nomkstream")) {
                onlyIfThere = true;
                i++;
            } else if (adds) {
                break;
            } else {
                return refuse(call, Errors.SYNTAX);
            }
        }
        behind = i;
        return true;
    }

    /** Checks the combination of options. Returns false after an error reply. */
    boolean check(Call call, boolean adds) {
        if (limit != 0 && rule == Rule.NONE) {
            return refuse(call, StreamErrors.LIMIT_WITHOUT_TRIMMING);
        }
        if (!adds && rule == Rule.NONE) {
            return refuse(call, StreamErrors.XTRIM_WITHOUT_RULE);
        }
        return !hasLimit || roughly || refuse(call, StreamErrors.LIMIT_WITHOUT_TILDE);
    }

    private static boolean refuse(Call call, ErrorReply error) {
        call.reply().error(error);
        return false;
    }

    /** Reads MAXLEN or MINID. Returns the argument after it, or 0 after an error reply. */
    private int rule(Call call, int option) {
        if (rule != Rule.NONE) {
            call.reply().error(StreamErrors.MAXLEN_AND_MINID);
            return 0;
        }
        int value = option + 1;
        roughly = call.is(value, "~");
        if (value + 1 < call.count() && (roughly || call.is(value, "="))) {
            value++;
        } else {
            roughly = false;
        }
        if (call.is(option, "minid")) {
            rule = Rule.ID;
            minId = Ids.one(call, value);
            return minId == null ? 0 : value + 1;
        }
        rule = Rule.LENGTH;
        if (!call.requireInteger(value)) {
            return 0;
        }
        maxLength = call.integer(value);
        if (maxLength < 0) {
            call.reply().error(StreamErrors.STREAM_MAXLEN_NEGATIVE);
            return 0;
        }
        return value + 1;
    }

    private boolean limit(Call call, int value) {
        if (!call.isInteger(value)) {
            return refuse(call, Errors.NOT_AN_INTEGER);
        }
        limit = call.integer(value);
        hasLimit = true;
        return limit >= 0 || refuse(call, StreamErrors.STREAM_LIMIT_NEGATIVE);
    }

    /**
     * Removes entries that exceed the limit. With {@code ~} it removes only whole blocks. Returns the number of removed
     * entries.
     */
    int apply(Call call, Stream stream) {
        if (rule == Rule.NONE) {
            return 0;
        }
        int length = stream.length();
        StreamId from = minId;
        long excess = switch (rule) {
            case NONE -> 0;
            case LENGTH -> Math.max(0, length - maxLength);
            case ID -> from == null || length == 0 ? 0 : stream.from(from) - stream.first();
        };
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

    /** Returns the maximum number of entries that one call may remove with {@code ~}. */
    private long mostAtOnce(Call call) {
        if (hasLimit) {
            return limit == 0 ? Long.MAX_VALUE : limit;
        }
        long entries = call.server().settings().dataTypes.streamBlockEntries.value();
        return entries == 0 ? LIMIT_MIN : Math.min(BLOCKS_MAX * Math.min(entries, LIMIT_MAX), LIMIT_MAX);
    }
}
