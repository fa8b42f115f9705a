package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Glob;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Record;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The options of SCAN, HSCAN, SSCAN and ZSCAN.
 *
 * @param pattern the argument with the pattern; 0 if every name matches
 * @param onlyNames whether values or scores are left out
 * @param type the value of TYPE in lower case, or null
 */
public record ScanOptions(
        long count,
        int pattern,
        boolean onlyNames,
        @Nullable String type) {
    /** Stands for the keys of a database, where other scans have the type of their collection. */
    public static final int KEYS = 0;

    private static final long DEFAULT_COUNT = 10;
    private static final ErrorReply NOVALUES_MISPLACED = ErrorReply.of("ERR NOVALUES option can only be used in HSCAN");

    /**
     * Reads the arguments from {@code from} on.
     *
     * @param of {@link #KEYS}, or the type of the collection
     */
    public static ScanOptions parse(Call call, int from, int of) {
        long count = DEFAULT_COUNT;
        int pattern = 0;
        boolean onlyNames = false;
        String type = null;
        for (int i = from; i < call.count(); i++) {
            boolean more = i + 1 < call.count();
            if (more && call.is(i, "count")) {
                count = Options.requireAtLeast(call, ++i, 1, Errors.SYNTAX);
            } else if (more && call.is(i, "match")) {
                i++;
                pattern = Glob.matchesEverything(call.address(i), call.length(i)) ? 0 : i;
            } else if (more && of == KEYS && call.is(i, "type")) {
                type = call.text(++i).toLowerCase(Locale.ROOT);
            } else if (of == Record.HASH && call.is(i, "novalues")
                    || of == Record.SORTED_SET && call.is(i, "noscores")) {
                onlyNames = true;
            } else {
                throw new CommandException(call.is(i, "novalues") ? NOVALUES_MISPLACED : Errors.SYNTAX);
            }
        }
        return new ScanOptions(count, pattern, onlyNames, type);
    }

    /** Returns the cursor in argument {@code i}. */
    public static long cursor(Call call, int i) {
        if (!Numbers.isCursor(call.address(i), call.lengthToZero(i))) {
            throw new CommandException(Errors.BAD_CURSOR);
        }
        return Numbers.parseCursor(call.address(i), call.lengthToZero(i));
    }
}
