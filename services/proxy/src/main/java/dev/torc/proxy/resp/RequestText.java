package dev.torc.proxy.resp;

import dev.torc.memory.Memory;
import java.util.ArrayList;
import java.util.List;

/** Formats the first words of a request for people. */
public final class RequestText {
    private static final int BYTES_MAX = 1024;
    private static final int WORDS_MAX = 16;
    private static final int WORD_MAX = 128;

    private RequestText() {}

    /**
     * Returns the first words of a request.
     *
     * @param address of a request as nodes get it
     */
    public static List<String> words(long address, int length) {
        String text = Memory.toLatin1(address, Math.min(length, BYTES_MAX));
        if (!text.startsWith("*")) {
            // the request is in memcached's protocol
            return List.of(text.lines().findFirst().orElse("").split(" ", WORDS_MAX));
        }
        List<String> words = new ArrayList<>();
        int at = text.indexOf('$');
        while (at >= 0 && text.charAt(at) == '$' && words.size() < WORDS_MAX) {
            int line = text.indexOf("\r\n", at);
            if (line < 0) {
                break;
            }
            int bytes = Integer.parseInt(text, at + 1, line, 10);
            int end = Math.min(line + 2 + bytes, text.length());
            String word = text.substring(Math.min(line + 2, end), end);
            words.add(word.length() > WORD_MAX ? word.substring(0, WORD_MAX) + "... (" + bytes + " bytes)" : word);
            at = line + 2 + bytes + 2;
            at = at < text.length() ? at : -1;
        }
        return words;
    }
}
