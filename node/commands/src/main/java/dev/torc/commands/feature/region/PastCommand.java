package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * REGION PAST text number: takes over a backup's note of {@linkplain Notes#PAST earlier invalidations}. All partitions
 * are locked.
 */
final class PastCommand {
    private static final Pattern MATCH =
            Pattern.compile("(?s)" + Notes.PAST_MATCH + "([0-9]{1,3}) (.{0," + PatternInvalidations.PATTERN_MAX + "})");

    private PastCommand() {}

    static void run(Call call) {
        String text = NativeText.latin1(call.bytes(2));
        Matcher match = MATCH.matcher(text);
        long number = call.isInteger(3) ? call.integer(3) : -1;
        Keyspace keyspace = call.keyspace();
        if (text.equals(Notes.PAST_TAGS) && !RegionClock.isNumberTooFarAhead(number, call.nowMs())) {
            if (number > keyspace.notes().numberOf(0, text) && !keyspace.note(0, text, number)) {
                throw new CommandException("ERR no room for another note (expected: fewer functions)");
            }
        } else if (match.matches() && number > 0 && number < call.nowMs() + RegionClock.MOST_AHEAD_MS) {
            byte[] pattern = match.group(2).getBytes(StandardCharsets.ISO_8859_1);
            LocalRegion.of(call.server())
                    .matched
                    .past()
                    .remember(Integer.parseInt(match.group(1)), pattern, number, call.nowMs());
        } else {
            throw new CommandException(
                    "ERR note (expected: the text and the number of a note that begins with 'past')");
        }
        call.reply().ok();
    }
}
