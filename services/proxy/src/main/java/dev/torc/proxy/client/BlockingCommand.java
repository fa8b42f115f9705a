package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.proxy.link.PassingError;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.Resp;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A command that waits for a key, and what it needs to go on waiting at another node: the rest of its timeout, and its
 * place in each stream.
 *
 * <p>XREAD's {@code $} means "behind the last entry", and the next node may have more entries by then. So XREVRANGE
 * goes ahead of the command, in the same request, and a later attempt names the id that it has found.
 *
 * <p>The proxy has to ask beforehand, because a node's refusal does not tell which id {@code $} stood for.
 */
final class BlockingCommand {
    /** The timeout of FETCH without WAIT. */
    private static final long FETCH_MS = 10_000;

    /** Shortest rest of a timeout. Redis may round a shorter one to 0, which means forever. */
    private static final long REST_LEAST_MS = 2;

    private static final String BEFORE_ALL = "0-0";

    /**
     * A stream whose id is {@code $} or {@code +}.
     *
     * @param key index of its name among the words
     * @param wantsLast whether the id is {@code +}, which waits only if the stream is empty
     */
    private record OpenEnd(int key, int id, boolean wantsLast) {}

    /** Streams whose last id is unknown, in the order of the questions. */
    private final List<OpenEnd> open = new ArrayList<>(0);

    /** Ids for later attempts, by the index of the word; null where the client's word stays. */
    private final @Nullable String[] ids;

    private final boolean inSeconds;

    /** Index of the timeout among the words; 0 if the command has none. */
    private int timeout;

    /** The client's timeout; 0 if it has no end. Read when the command is first sent again. */
    private long timeoutMs = -1;

    /** Number of questions of this attempt that got an error. */
    private int refused;

    /** Whether a node has refused a question for good. */
    private boolean forbidden;

    /** Bytes of the command itself, which is the end of the request. */
    private int length;

    private BlockingCommand(int words, int timeout, boolean inSeconds) {
        this.ids = new String[words];
        this.timeout = timeout;
        this.inSeconds = inSeconds;
    }

    /** Reads a command with the flag {@code blocking}. Returns null if its options say that it does not wait. */
    static @Nullable BlockingCommand of(CommandSpec spec, CommandWords words) {
        return switch (spec.name()) {
            case "xread", "xreadgroup" -> ofStreams(words, spec.isReadonly());
            case "fetch" -> {
                int timeout = 0;
                for (int i = 2; i + 1 < words.count(); i += 2) {
                    timeout = words.is(i, "wait") ? i + 1 : timeout;
                }
                yield new BlockingCommand(words.count(), timeout, false);
            }
            case "blmpop", "bzmpop" -> new BlockingCommand(words.count(), 1, true);
            default -> new BlockingCommand(words.count(), words.count() - 1, true);
        };
    }

    private static @Nullable BlockingCommand ofStreams(CommandWords words, boolean mayHaveOpenEnds) {
        int timeout = 0;
        int at = 1;
        while (at + 1 < words.count() && !words.is(at, "streams")) {
            timeout = words.is(at, "block") ? at + 1 : timeout;
            at += words.is(at, "group") ? 3 : words.is(at, "noack") ? 1 : 2;
        }
        if (timeout == 0) {
            return null;
        }
        BlockingCommand command = new BlockingCommand(words.count(), timeout, false);
        int streams = mayHaveOpenEnds ? (words.count() - at - 1) / 2 : 0;
        for (int key = at + 1; key <= at + streams; key++) {
            boolean wantsLast = words.is(key + streams, "+");
            if (wantsLast || words.is(key + streams, "$")) {
                command.open.add(new OpenEnd(key, key + streams, wantsLast));
            }
        }
        return command;
    }

    boolean namesTimeout() {
        return timeout > 0;
    }

    /** Returns how many commands go ahead of this one in the next attempt. */
    int questions() {
        return open.size();
    }

    /** Whether a further attempt could miss entries of a stream. */
    boolean hasLostItsPlace() {
        return forbidden && !open.isEmpty();
    }

    /** Encodes the first attempt. */
    Encoder encode(CommandWords words, Encoder to) {
        open.forEach(end -> ask(words.address(end.key), words.length(end.key), to));
        int before = to.length();
        length = to.all(words).length() - before;
        return to;
    }

    private static void ask(long key, int keyLength, Encoder to) {
        to.command(6).word("XREVRANGE").word(key, keyLength);
        to.word("+").word("-").word("COUNT").word("1");
    }

    /** Takes a reply that precedes the command's own. */
    void passed(long address, int replyLength) {
        int type = Memory.getByte(address);
        if (type == '-') {
            refused++;
            forbidden |= PassingError.of(address, replyLength, true) == null;
        } else if (type == '*') {
            OpenEnd end = open.remove(refused);
            if (Resp.number(address) == 0) {
                ids[end.id] = BEFORE_ALL;
            } else if (!end.wantsLast) {
                ids[end.id] = Resp.text(Resp.firstElement(Resp.firstElement(address)));
            }
        }
    }

    /**
     * Encodes a further attempt. The request must keep these bytes, whether a node takes them or not.
     *
     * @param request has the bytes of the last attempt
     * @param elapsedMs time since the client has sent the command
     */
    void encodeAgain(ClientRequest request, long elapsedMs, Encoder to) {
        long command = request.address() + request.length() - length;
        long[] words = new long[(int) Resp.number(command)];
        words[0] = Resp.firstElement(command);
        for (int i = 1; i < words.length; i++) {
            words[i] = Resp.next(words[i - 1]);
        }
        refused = 0;
        open.forEach(end -> ask(Resp.firstElement(words[end.key]), (int) Resp.number(words[end.key]), to));
        if (timeoutMs < 0) {
            timeoutMs = timeout == 0 ? FETCH_MS : milliseconds(words[timeout]);
        }
        long restMs = Math.max(REST_LEAST_MS, timeoutMs - elapsedMs);
        String rest = inSeconds ? BigDecimal.valueOf(restMs, 3).toPlainString() : Long.toString(restMs);
        int before = to.length();
        to.command(words.length + (timeout == 0 ? 2 : 0));
        for (int i = 0; i < words.length; i++) {
            String changed = i > 0 && i == timeout && timeoutMs > 0 ? rest : i < ids.length ? ids[i] : null;
            if (changed == null) {
                to.word(Resp.firstElement(words[i]), (int) Resp.number(words[i]));
            } else {
                to.word(changed);
            }
        }
        if (timeout == 0) {
            to.word("WAIT").word(rest);
            timeout = words.length + 1;
        }
        length = to.length() - before;
    }

    /** Reads a timeout. Returns 0 for one that must stay as it is: without end, or for the node to refuse. */
    private long milliseconds(long bulk) {
        String text = Resp.number(bulk) > Short.MAX_VALUE ? "" : Resp.text(bulk);
        if (!text.matches(inSeconds ? "[0-9.eE+-]+" : "[1-9][0-9]*")) {
            return 0;
        }
        try {
            double ms = Math.ceil(Double.parseDouble(text) * (inSeconds ? 1000 : 1));
            return ms > 0 && ms < 1e15 ? (long) ms : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
