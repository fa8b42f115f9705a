package dev.torc.app.warmup;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Commands with choices in them, as in {@code SET $key $value ( NX | EX 10 | ) ; GET $key}. Spaces separate words, a
 * semicolon separates commands, and a word in double quotes may have spaces.
 */
record Line(List<Part> parts) {
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\S+");

    sealed interface Part {}

    private record Word(String text) implements Part {}

    private record Choice(List<Line> lines) implements Part {}

    private record NextCommand() implements Part {}

    static Line parse(String text) {
        Deque<String> words = new ArrayDeque<>();
        for (Matcher word = WORD.matcher(text); word.find(); ) {
            words.add(word.group());
        }
        Line line = parse(words);
        if (!words.isEmpty()) {
            throw new IllegalArgumentException(
                    words.peek() + " in " + text + " (expected: only after an opening bracket)");
        }
        return line;
    }

    /** Takes words until the end of an alternative or of the text. */
    private static Line parse(Deque<String> words) {
        List<Part> parts = new ArrayList<>();
        while (!words.isEmpty() && !words.peek().equals("|") && !words.peek().equals(")")) {
            String word = words.remove();
            parts.add(
                    switch (word) {
                        case "(" -> choice(words);
                        case ";" -> new NextCommand();
                        default -> new Word(word.startsWith("\"") ? word.substring(1, word.length() - 1) : word);
                    });
        }
        return new Line(parts);
    }

    private static Choice choice(Deque<String> words) {
        List<Line> lines = new ArrayList<>();
        do {
            lines.add(parse(words));
        } while (words.remove().equals("|"));
        return new Choice(lines);
    }

    /**
     * Returns the words of each command.
     *
     * @param chooser gets the number of alternatives, and returns the index of one
     */
    List<List<String>> commands(IntUnaryOperator chooser, Placeholders blanks) {
        List<List<String>> commands = new ArrayList<>();
        commands.add(new ArrayList<>());
        addTo(commands, chooser, blanks);
        return commands;
    }

    private void addTo(List<List<String>> commands, IntUnaryOperator chooser, Placeholders blanks) {
        for (Part part : parts) {
            switch (part) {
                case Word(String text) -> commands.getLast().add(blanks.fill(text));
                case Choice(List<Line> lines) ->
                    lines.get(chooser.applyAsInt(lines.size())).addTo(commands, chooser, blanks);
                case NextCommand() -> commands.add(new ArrayList<>());
            }
        }
    }
}
