package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Glob;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The options of SCAN, HSCAN, SSCAN and ZSCAN.
 *
 * @param pattern the argument with the pattern; 0 if every name matches
 * @param type the value of TYPE in lower case, or null
 */
public record ScanOptions(long count, int pattern, @Nullable String type) {
    private static final long DEFAULT_COUNT = 10;

    /** Reads the arguments from {@code from} on. Returns null after an error reply. */
    public static @Nullable ScanOptions parse(Call call, int from, boolean allowsType) {
        long count = DEFAULT_COUNT;
        int pattern = 0;
        String type = null;
        for (int i = from; i < call.count(); i += 2) {
            boolean more = i + 1 < call.count();
            if (more && call.is(i, "count")) {
                if (!call.requireInteger(i + 1)) {
                    return null;
                }
                count = call.integer(i + 1);
                if (count < 1) {
                    call.reply().error(Errors.SYNTAX);
                    return null;
                }
            } else if (more && call.is(i, "match")) {
                pattern = Glob.matchesEverything(call.address(i + 1), call.length(i + 1)) ? 0 : i + 1;
            } else if (more && allowsType && call.is(i, "type")) {
                type = call.text(i + 1).toLowerCase(Locale.ROOT);
            } else {
                call.reply().error(Errors.SYNTAX);
                return null;
            }
        }
        return new ScanOptions(count, pattern, type);
    }
}
