package dev.torc.proxy.resp;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.memory.Memory;
import dev.torc.protocol.request.Requests;
import dev.torc.protocol.text.Numbers;

/**
 * Gives access to the words of one command in a client's input, without copying them. One object serves all commands of
 * a loop.
 */
public final class CommandWords implements Arguments {
    private static final int CRLF = '\r' | '\n' << 8;

    private final Requests requests;
    private int first;
    private int count;
    private long start;
    private int length;

    public CommandWords(Requests requests) {
        this.requests = requests;
    }

    /**
     * Moves to a command.
     *
     * @param input where the parsed input begins
     */
    public void turnTo(int command, long input) {
        first = requests.first(command);
        count = requests.count(command);
        long end = input + requests.end(command);
        long before = input + (command == 0 ? 0 : requests.end(command - 1));
        int countLine = 1 + Numbers.length(count) + 2;
        start = address(0) - countLine - 1 - Numbers.length(length(0)) - 2;
        // A command typed by hand has no dollar sign before its first word.
        boolean asItCame = address(0) < end
                && start >= before
                && Memory.getByte(start) == '*'
                && Memory.getByte(start + countLine) == '$'
                && Memory.getShort(start + countLine - 2) == CRLF
                && hasLineEnds();
        length = asItCame ? (int) (end - start) : 0;
    }

    /** Whether CRLF surrounds each word. The parser does not check that, but whoever reads a kept request needs it. */
    private boolean hasLineEnds() {
        for (int i = 0; i < count; i++) {
            if (Memory.getShort(address(i) - 2) != CRLF || Memory.getShort(address(i) + length(i)) != CRLF) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public long address(int i) {
        return requests.addresses()[first + i];
    }

    @Override
    public int length(int i) {
        return requests.lengths()[first + i];
    }

    /**
     * Whether the command is already encoded in RESP, so that its bytes can go to a node. A command typed by hand is
     * not.
     */
    public boolean isEncoded() {
        return length > 0;
    }

    /** Returns the address of the encoded command. */
    public long start() {
        return start;
    }

    public int encodedLength() {
        return length;
    }
}
