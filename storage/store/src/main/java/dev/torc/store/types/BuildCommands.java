package dev.torc.store.types;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Gathers the ordinary commands that build one value, and passes them on. No command is large, unless one element is.
 */
public final class BuildCommands {
    /** Takes one command after the other. */
    @FunctionalInterface
    public interface Sink {
        void send(byte[][] words) throws IOException;
    }

    static final int STRING_PIECE_BYTES = 1 << 20;

    /** Size of a command's elements in bytes, which the last element may exceed. */
    private static final int COMMAND_BYTES = 32 << 10;

    private static final int COMMAND_ELEMENTS = 500;

    private final byte[] key;
    private final Dialect dialect;
    private final Sink sink;
    private final Set<String> leftOut = new LinkedHashSet<>();
    private final List<byte[]> words = new ArrayList<>();
    private long bytes;
    private int elements;

    public BuildCommands(byte[] key, Dialect dialect, Sink sink) {
        this.key = key;
        this.dialect = dialect;
        this.sink = sink;
    }

    /** Sends the last command. Returns the words for all that the server cannot hold, so that it was left out. */
    public List<String> finish() throws IOException {
        flush();
        return List.copyOf(leftOut);
    }

    Dialect dialect() {
        return dialect;
    }

    void leaveOut(String what) {
        leftOut.add(what);
    }

    /** Adds an element's words to a command that takes many elements. A value has only one such command. */
    void add(String name, byte[]... element) throws IOException {
        if (words.isEmpty()) {
            begin(name);
        }
        for (byte[] word : element) {
            words.add(word);
            bytes += word.length;
        }
        if (++elements == COMMAND_ELEMENTS || bytes >= COMMAND_BYTES) {
            flush();
        }
    }

    /**
     * Sends a whole command.
     *
     * @param name the words before the key
     * @param arguments the words after the key: arrays of bytes, or objects that stand for their text
     */
    void command(String name, Object... arguments) throws IOException {
        flush();
        begin(name);
        for (Object argument : arguments) {
            words.add(argument instanceof byte[] array ? array : word(argument.toString()));
        }
        flush();
    }

    static byte[] word(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private void begin(String name) {
        for (String part : name.split(" ", -1)) {
            words.add(word(part));
        }
        words.add(key);
    }

    private void flush() throws IOException {
        if (!words.isEmpty()) {
            byte[][] command = words.toArray(byte[][]::new);
            words.clear();
            bytes = 0;
            elements = 0;
            sink.send(command);
        }
    }
}
