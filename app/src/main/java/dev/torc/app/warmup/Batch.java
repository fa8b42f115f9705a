package dev.torc.app.warmup;

import dev.torc.memory.NativeBuffer;
import java.util.List;

/** Commands that a client sends at once, encoded. On the heap they would stay resident after the rehearsal. */
record Batch(NativeBuffer bytes, int commands) implements AutoCloseable {
    static Batch of(List<List<String>> commands) {
        StringBuilder text = new StringBuilder();
        for (List<String> words : commands) {
            text.append('*').append(words.size()).append("\r\n");
            for (String word : words) {
                text.append('$')
                        .append(word.length())
                        .append("\r\n")
                        .append(word)
                        .append("\r\n");
            }
        }
        return new Batch(NativeBuffer.copyOf(text.toString()), commands.size());
    }

    @Override
    public void close() {
        bytes.close();
    }
}
