package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** XNACK: a consumer gives pending entries back, so that any other one can claim them at once. */
final class XnackCommand {
    private static final int GROUP = 2;
    private static final int MODE = 3;

    private static final long NOT_GIVEN = -1;

    /** What happens to an entry's number of deliveries. */
    private enum Mode {
        /** The last delivery does not count. */
        SILENT,
        /** The number stays. */
        FAIL,
        /** The number becomes the greatest one. */
        FATAL
    }

    private final Mode mode;
    private long deliveries = NOT_GIVEN;
    private boolean creates;
    private int firstId;
    private int endOfIds;

    private XnackCommand(Mode mode) {
        this.mode = mode;
    }

    static void release(Call call) {
        Stream stream = StreamCommands.write(call);
        PendingEntries.openGroup(call, stream);
        XnackCommand command = new XnackCommand(Options.oneOf(call, MODE, Mode.values(), StreamErrors.BAD_XNACK_MODE));
        command.read(call);
        List<StreamId> ids = Ids.all(call, command.firstId, command.endOfIds);
        call.reply().integer(command.run(call, stream, ids));
    }

    private void read(Call call) {
        for (int i = MODE + 1; i < call.count(); i++) {
            boolean hasOperand = i + 1 < call.count();
            if (call.is(i, "force")) {
                creates = true;
            } else if (call.is(i, "ids") && hasOperand) {
                long count = Options.atLeast(call, i + 1, 1, StreamErrors.XNACK_NUMBER_NOT_POSITIVE);
                if (count > call.count() - i - 2) {
                    throw new CommandException(StreamErrors.XNACK_NUMBER_DIFFERS);
                }
                firstId = i + 2;
                endOfIds = firstId + (int) count;
                i = endOfIds - 1;
            } else if (call.is(i, "retrycount") && hasOperand) {
                deliveries = Options.requireAtLeast(call, ++i, 0, StreamErrors.XNACK_RETRY_COUNT);
            } else {
                throw new CommandException("ERR Unrecognized XNACK option '" + call.textToZero(i) + "'");
            }
        }
        if (firstId == 0) {
            throw new CommandException(StreamErrors.XNACK_WITHOUT_IDS);
        }
    }

    private int run(Call call, Stream stream, List<StreamId> ids) {
        Group group = stream.group();
        group.beginQueue(call.address(GROUP), call.length(GROUP));
        int released = 0;
        for (StreamId id : ids) {
            Pending before = group.pending(id);
            if (before != null || creates && stream.contains(id)) {
                group.put(new Pending(id, group.released(), 0, deliveriesAfter(before)), before);
                released++;
            }
        }
        stream.rows().countAs(released);
        return released;
    }

    private long deliveriesAfter(@Nullable Pending before) {
        if (deliveries != NOT_GIVEN) {
            return deliveries;
        }
        long counted = before == null ? 0 : before.deliveries();
        return switch (mode) {
            case SILENT -> counted == 0 ? 0 : counted - 1;
            case FAIL -> counted;
            case FATAL -> Long.MAX_VALUE;
        };
    }
}
