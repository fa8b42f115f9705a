package dev.torc.acceptance.matrix;

import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Commands of one row that are sent together. They are written as text, with a semicolon between two commands:
 *
 * <ul>
 *   <li>{@code $} is the row's key, which RENAME and COPY change, and {@code %} is the row's lasting name;
 *   <li>{@code ~100} is a word of 100 random bytes;
 *   <li>single quotes enclose a word with blanks.
 * </ul>
 */
record Step(List<List<String>> commands) {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|;|[^ ;]+");

    /** Longer words are values, and contain no names. */
    private static final int NAMING_MAX = 200;

    static Step of(String text) {
        return of(text, 0);
    }

    static Step of(String text, long seed) {
        Random random = new Random(seed);
        List<List<String>> commands = new ArrayList<>(List.of(new ArrayList<>()));
        for (MatchResult word : WORD.matcher(text).results().toList()) {
            if (word.group().equals(";")) {
                commands.add(new ArrayList<>());
            } else if (word.group().startsWith("~")) {
                commands.getLast().add(bytes(Integer.parseInt(word.group().substring(1)), random));
            } else {
                commands.getLast().add(word.group(1) == null ? word.group() : word.group(1));
            }
        }
        return new Step(commands);
    }

    private static String bytes(int length, Random random) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return RespReply.latin1(bytes).replace('$', '\0').replace('%', '\0');
    }

    /** Returns these commands and then those of another step. */
    Step and(Step next) {
        List<List<String>> all = new ArrayList<>(commands);
        all.addAll(next.commands);
        return new Step(all);
    }

    /** Returns these commands as a transaction. */
    Step atomic() {
        return commands.size() == 1 ? this : of("MULTI").and(this).and(of("EXEC"));
    }

    /** Returns these commands with more words at the end of the first one. */
    Step withOptions(List<String> options) {
        List<List<String>> all = new ArrayList<>(commands);
        all.set(0, new ArrayList<>(commands.getFirst()));
        all.getFirst().addAll(options);
        return new Step(all);
    }

    /** Returns the commands as a server gets them. */
    List<List<String>> named(String key, String name) {
        return commands.stream()
                .map(words -> words.stream()
                        .map(word -> word.length() > NAMING_MAX
                                ? word
                                : word.replace("$", key).replace("%", name))
                        .toList())
                .toList();
    }

    long bytes() {
        return commands.stream().flatMap(List::stream).mapToLong(String::length).sum();
    }
}
