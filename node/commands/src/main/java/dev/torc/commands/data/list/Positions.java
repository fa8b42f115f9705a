package dev.torc.commands.data.list;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.protocol.reply.Errors;
import dev.torc.values.Collection;

final class Positions {
    private Positions() {}

    static void find(Call call) {
        long rank = 1;
        long count = -1;
        long most = 0;
        for (int i = 3; i < call.count(); i += 2) {
            boolean more = i + 1 < call.count();
            if (more && call.is(i, "rank")) {
                rank = call.requireInteger(i + 1);
                if (rank == 0 || rank == Long.MIN_VALUE) {
                    throw new CommandException(rank == 0 ? ListErrors.RANK_ZERO : ListErrors.NO_OPPOSITE);
                }
            } else if (more && call.is(i, "count")) {
                count = Options.atLeast(call, i + 1, 0, ListErrors.COUNT_NEGATIVE);
            } else if (more && call.is(i, "maxlen")) {
                most = Options.atLeast(call, i + 1, 0, ListErrors.MAXLEN_NEGATIVE);
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        Collection list = ListCommands.read(call);
        find(call, list, rank, count, most);
    }

    /**
     * @param rank the match to begin with: 1 is the first, -1 the last
     * @param count how many matches to reply with; 0 for all, -1 for one outside of an array
     * @param most how many elements to compare; 0 for all
     */
    private static void find(Call call, Collection list, long rank, long count, long most) {
        int size = list.count();
        long looked = most == 0 ? size : Math.min(most, size);
        long skip = Math.abs(rank) - 1;
        long begin = count >= 0 ? call.reply().beginDeferred() : 0;
        int found = 0;
        for (int i = 0; i < looked; i++) {
            int position = rank > 0 ? i : size - 1 - i;
            if (!ListCommands.equals(call, 2, list, position) || skip-- > 0) {
                continue;
            }
            call.reply().integer(position);
            found++;
            if (count != 0 && found >= count) {
                break;
            }
        }
        if (count >= 0) {
            call.reply().endArray(begin, found);
        } else if (found == 0) {
            call.reply().nullValue();
        }
    }
}
