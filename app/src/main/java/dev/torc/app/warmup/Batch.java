package dev.torc.app.warmup;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Commands that a client sends at once, encoded. */
record Batch(MemorySegment bytes, int commands) {
    Batch copyTo(Arena arena) {
        return new Batch(arena.allocate(bytes.byteSize()).copyFrom(bytes), commands);
    }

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
        return new Batch(MemorySegment.ofArray(text.toString().getBytes(StandardCharsets.ISO_8859_1)), commands.size());
    }
}
