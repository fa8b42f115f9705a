package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import org.jspecify.annotations.Nullable;

/** The options of XADD. XTRIM has those that concern {@link Trimming}. */
final class AddOptions {
    final Trimming trimming = new Trimming();

    /** Whether XADD must not create the stream. */
    boolean onlyIfThere;

    /** The argument with the producer of IDMP or IDMPAUTO, or 0. */
    int producer;

    /** The first argument after the options. */
    int behind;

    /** Whether an idempotent id follows the producer. */
    private boolean namesMessage;

    /**
     * Reads the options from argument 2 on.
     *
     * @param adds true for XADD, where an id follows the options
     */
    void read(Call call, boolean adds) {
        int i = 2;
        while (i < call.count() && !(adds && call.is(i, "*"))) {
            int next = trimming.option(call, i);
            if (next == i && adds) {
                next = option(call, i);
                if (next == i) {
                    break;
                }
            } else if (next == i) {
                throw new CommandException(Errors.SYNTAX);
            }
            i = next;
        }
        behind = i;
    }

    /** Reads an option that only XADD has, and returns what {@link Trimming#option} does. */
    private int option(Call call, int i) {
        if (call.is(i, "nomkstream")) {
            onlyIfThere = true;
            return i + 1;
        }
        int operands = call.is(i, "idmp") ? 2 : call.is(i, "idmpauto") ? 1 : 0;
        if (operands == 0 || i + operands >= call.count()) {
            return i;
        }
        namesMessage = operands == 2;
        if (producer != 0) {
            throw new CommandException(StreamErrors.IDMP_TWICE);
        }
        if (call.length(i + 1) == 0) {
            throw new CommandException(
                    namesMessage ? StreamErrors.IDMP_WITHOUT_PRODUCER : StreamErrors.IDMPAUTO_WITHOUT_PRODUCER);
        }
        if (namesMessage && call.length(i + 2) == 0) {
            throw new CommandException(StreamErrors.IDMP_WITHOUT_MESSAGE);
        }
        producer = i + 1;
        return producer + operands;
    }

    /** Returns the message of IDMP or IDMPAUTO, or null. The command must have pairs of fields behind its id. */
    @Nullable Message message(Call call) {
        if (producer == 0) {
            return null;
        }
        return namesMessage
                ? new Message(producer, call.address(producer + 1), call.length(producer + 1))
                : Message.ofFields(call, producer, behind + 1);
    }
}
