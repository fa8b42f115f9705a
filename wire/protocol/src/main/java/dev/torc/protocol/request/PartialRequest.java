package dev.torc.protocol.request;

import dev.torc.memory.Memory;
import dev.torc.protocol.text.Numbers;

/**
 * Remembers how far an incomplete request has been read. Reading goes on there when more bytes arrive, so the work is
 * linear in the bytes, however small the pieces. Each session owns one for its whole life.
 *
 * <p>All fields are offsets from the beginning of the incomplete request, since the session may move the bytes
 * meanwhile.
 */
public final class PartialRequest {
    /** Offset of the line or argument that is to be read next. */
    int position;

    /** How many bytes of the line at {@link #position} were already searched for its end. */
    int searched;

    /** Number of arguments of the request; 0 while its first line is incomplete. */
    int arguments;

    /** Number of arguments that are still to be read. */
    int remaining;

    /** Length of the argument at {@link #position}, or -1 if a line is to be read there. */
    int bulkLength = -1;

    /** Whether the next byte begins a new request. */
    public boolean isEmpty() {
        return position == 0 && searched == 0;
    }

    /**
     * Returns how many bytes of the incomplete request are already parsed: all before the argument or line that is
     * arriving.
     */
    public int position() {
        return position;
    }

    /** Returns the length of the argument that is arriving, or -1 if a line is. */
    public int arrivingLength() {
        return bulkLength;
    }

    /** Returns the number of the argument that is arriving. The command's name is 0. */
    public int arrivingArgument() {
        return arguments - remaining;
    }

    /** Returns the length of an argument that has arrived. */
    public int lengthOf(long request, int argument) {
        return announced(lineOf(request, argument));
    }

    /**
     * Rewrites the request so that the arriving argument is empty, for a caller that receives its bytes elsewhere. The
     * input goes on at the new {@link #position}, with what follows these bytes.
     */
    public void leaveOut(long request) {
        long line = lineOf(request, arrivingArgument());
        Memory.putInt(line, '$' | '0' << 8 | '\r' << 16 | '\n' << 24);
        position = (int) (line + Integer.BYTES - request);
        bulkLength = 0;
    }

    /** Returns the address of the line before an argument. The parser has checked all lines up to it. */
    private static long lineOf(long request, int argument) {
        long line = lineEnd(request) + 2;
        for (int i = 0; i < argument; i++) {
            line = lineEnd(line) + 2 + announced(line) + 2;
        }
        return line;
    }

    private static int announced(long line) {
        return (int) Numbers.parseLong(line + 1, (int) (lineEnd(line) - line - 1));
    }

    private static long lineEnd(long line) {
        long at = line;
        while (Memory.getByte(at) != '\r') {
            at++;
        }
        return at;
    }

    /** Forgets the incomplete request. The next input must begin with a request. */
    public void clear() {
        position = 0;
        searched = 0;
        arguments = 0;
        remaining = 0;
        bulkLength = -1;
    }
}
