package dev.torc.protocol.request;

import dev.torc.heap.SharedHeap;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The commands found in one input, as flat arrays: addresses and lengths of all arguments, and for each command where
 * its arguments begin and where its bytes end. One per event loop, filled by {@link RequestParser#parse} and
 * overwritten by the next call.
 *
 * <p>Argument i of command c, its name being argument 0, is at index {@code first(c) + i} of {@link #addresses} and
 * {@link #lengths}. The arrays are replaced when they grow: fetch them after each parse.
 */
public final class Requests {
    private static final int USUAL_ARGUMENTS = 1024;

    /** Most arguments whose arrays are kept. Larger arrays are dropped when they are no longer needed. */
    private static final int KEPT_ARGUMENTS = 64 << 10;

    /** Includes the arrays that a command makes for its keys. */
    private static final long HEAP_BYTES_PER_ARGUMENT = 40;

    private final int maxCommands;
    private final int[] first;
    private final int[] count;
    private final int[] end;

    long[] addresses = new long[USUAL_ARGUMENTS];
    int[] lengths = new int[USUAL_ARGUMENTS];

    /** Number of complete commands. */
    private int commands;

    private int arguments;

    /** Bytes of the first command that lie apart from the input. */
    private int filledIn;

    private int consumed;
    private long needed;
    private @Nullable String error;

    /** @param maxCommands how many commands one parse returns at most */
    public Requests(int maxCommands) {
        this.maxCommands = maxCommands;
        this.first = new int[maxCommands];
        this.count = new int[maxCommands];
        this.end = new int[maxCommands];
    }

    // ---- commands

    public int commands() {
        return commands;
    }

    /** Returns the index of a command's first argument, its name. */
    public int first(int command) {
        return first[command];
    }

    /** Returns the number of a command's arguments, its name included: at least 1. */
    public int count(int command) {
        return count[command];
    }

    /** Returns the offset in the input at which a command ends. */
    public int end(int command) {
        return end[command];
    }

    /** Returns how many bytes a command has, with the empty requests before it. */
    public int bytes(int command) {
        return end[command] - (command == 0 ? -filledIn : end[command - 1]);
    }

    /** Returns the addresses of all arguments of all commands. */
    public long[] addresses() {
        return addresses;
    }

    /** Returns the lengths in bytes of all arguments of all commands. */
    public int[] lengths() {
        return lengths;
    }

    /** Gives the first command the argument that was {@linkplain PartialRequest#leaveOut left out} of its input. */
    public void fillIn(int argument, long address, int length) {
        addresses[argument] = address;
        lengths[argument] = length;
        filledIn = length;
    }

    // ---- what the input ended in

    /**
     * Returns how many bytes of the input are finished once the commands have run. The next input must begin with the
     * byte after them.
     */
    public int consumed() {
        return consumed;
    }

    /**
     * After INCOMPLETE, returns how many bytes from {@link #consumed} on must be there before parsing again makes
     * sense. For a large argument that is its end. The number can exceed an int.
     */
    public long needed() {
        return needed;
    }

    /** After PROTOCOL_ERROR, returns Redis's error text without the code ERR, else null. */
    public @Nullable String error() {
        return error;
    }

    // ---- for the parser

    int maxCommands() {
        return maxCommands;
    }

    int arguments() {
        return arguments;
    }

    void clear() {
        if (addresses.length > KEPT_ARGUMENTS && arguments <= KEPT_ARGUMENTS / 4) {
            addresses = new long[USUAL_ARGUMENTS];
            lengths = new int[USUAL_ARGUMENTS];
        }
        commands = 0;
        arguments = 0;
        filledIn = 0;
        consumed = 0;
        needed = 0;
        error = null;
    }

    /**
     * Makes room for {@code more} arguments behind those of the complete commands, and returns the index of the first.
     */
    int reserve(int more) {
        int wanted = arguments + more;
        if (wanted > addresses.length) {
            grow(wanted);
        }
        return arguments;
    }

    /** Makes room for a command's arguments, unless there are too many for the heap. */
    boolean tryReserve(int more) {
        if (more > KEPT_ARGUMENTS && !SharedHeap.PROCESS.hasRoom(more * HEAP_BYTES_PER_ARGUMENT, 0)) {
            return false;
        }
        reserve(more);
        return true;
    }

    private void grow(int wanted) {
        int size = Math.max(wanted, addresses.length + (addresses.length >> 1));
        addresses = Arrays.copyOf(addresses, size);
        lengths = Arrays.copyOf(lengths, size);
    }

    /** Completes a command whose arguments were added behind those of the commands before it. */
    void add(int argumentCount, int endOffset) {
        int command = commands++;
        first[command] = arguments;
        count[command] = argumentCount;
        end[command] = endOffset;
        arguments += argumentCount;
        consumed = endOffset;
    }

    void skipTo(int offset) {
        consumed = offset;
    }

    void incomplete(long neededBytes) {
        needed = neededBytes;
    }

    void failed(String text) {
        error = text;
    }
}
