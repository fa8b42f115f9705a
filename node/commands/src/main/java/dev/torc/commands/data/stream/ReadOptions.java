package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.protocol.reply.Errors;

/** The options and keys of XREAD and XREADGROUP, and the outer form of their replies. */
final class ReadOptions {
    /** Timeout of a command without the option BLOCK. */
    static final long NO_WAIT = -1;

    private static final long NO_CLAIM = -1;

    long timeoutMs = NO_WAIT;

    /** Greatest number of entries from each stream. */
    long count = Long.MAX_VALUE;

    /** Argument with the name of the group, which is followed by the consumer's. 0 without the option GROUP. */
    int group;

    /** Whether delivered entries need no XACK. */
    boolean noAck;

    /** How long a pending entry must have been idle for the option CLAIM. */
    long minIdleMs = NO_CLAIM;

    int firstKey;
    int keys;

    private ReadOptions() {}

    /** Returns the command's options. */
    static ReadOptions read(Call call, boolean forGroup) {
        ReadOptions options = new ReadOptions();
        options.parse(call, forGroup);
        if ((call.count() - options.firstKey) % 2 != 0) {
            throw new CommandException(forGroup ? StreamErrors.UNBALANCED_XREADGROUP : StreamErrors.UNBALANCED_XREAD);
        }
        options.keys = (call.count() - options.firstKey) / 2;
        if (forGroup && options.group == 0) {
            throw new CommandException(StreamErrors.GROUP_MISSING);
        }
        return options;
    }

    private void parse(Call call, boolean forGroup) {
        for (int i = 1; i < call.count(); i++) {
            int operands = call.count() - i - 1;
            if (call.is(i, "block") && operands > 0) {
                timeoutMs = Options.integerTimeoutMs(call, ++i);
            } else if (call.is(i, "claim") && operands > 0) {
                if (!forGroup) {
                    throw new CommandException(StreamErrors.CLAIM_OF_XREAD);
                }
                if (!call.isInteger(i + 1)) {
                    throw new CommandException(StreamErrors.MIN_IDLE_NOT_AN_INTEGER);
                }
                minIdleMs = Options.atLeast(call, ++i, 0, StreamErrors.MIN_IDLE_NEGATIVE);
            } else if (call.is(i, "count") && operands > 0) {
                count = call.requireInteger(++i) <= 0 ? Long.MAX_VALUE : call.integer(i);
            } else if (call.is(i, "streams") && operands > 0) {
                firstKey = i + 1;
                return;
            } else if (call.is(i, "group") && operands > 1) {
                if (!forGroup) {
                    throw new CommandException(StreamErrors.GROUP_OF_XREAD);
                }
                group = i + 1;
                i += 2;
            } else if (call.is(i, "noack")) {
                if (!forGroup) {
                    throw new CommandException(StreamErrors.NOACK_OF_XREAD);
                }
                noAck = true;
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        throw new CommandException(Errors.SYNTAX);
    }

    /** Returns the argument with the id for the first key. */
    int firstId() {
        return firstKey + keys;
    }

    boolean claims() {
        return minIdleMs != NO_CLAIM;
    }

    // ---- replies: a map from keys to entries; in RESP2 an array of pairs

    /** Writes everything that comes before a stream's entries. */
    static void header(Call call, int key) {
        if (!call.reply().isResp3()) {
            call.reply().array(2);
        }
        call.reply().bulk(call.address(key), call.length(key));
    }

    /** Ends a deferred reply. If there is no stream, removes the reply and returns false. */
    static boolean end(Call call, long begin, int streams) {
        if (streams == 0) {
            call.reply().truncate(begin);
        } else if (call.reply().isResp3()) {
            call.reply().endMap(begin, streams);
        } else {
            call.reply().endArray(begin, streams);
        }
        return streams > 0;
    }
}
