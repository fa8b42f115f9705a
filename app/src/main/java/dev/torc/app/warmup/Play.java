package dev.torc.app.warmup;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The text of a rehearsal. The first word of a line says when the rest, a {@link Line}, is sent:
 *
 * <pre>
 * first      once, before the first round
 * round      before each round
 * greeting   at the start of a connection
 * listener   by a client that never waits for its replies
 * 40         in the rounds, with this weight among the other numbered lines
 * </pre>
 *
 * <p>{@code script NAME} gives the indented lines below it a name. A line that begins with {@code #} is a comment.
 *
 * @param requests the numbered lines, each as often as its weight says
 */
record Play(
        List<Line> first,
        List<Line> round,
        List<Line> greetings,
        List<Line> listeners,
        List<Line> requests,
        Map<String, String> scripts) {
    private static final String INDENT = "    ";

    /** Reads the play that comes with Torc. */
    static Play read() {
        try (InputStream text = Objects.requireNonNull(Play.class.getResourceAsStream("rehearsal.play"))) {
            return parse(new String(text.readAllBytes(), StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Play parse(String text) {
        Play play = new Play(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new HashMap<>());
        String script = "";
        for (String line : text.lines().toList()) {
            if (line.startsWith(INDENT)) {
                play.scripts.merge(script, line.substring(INDENT.length()) + "\n", String::concat);
            } else if (line.startsWith("script ")) {
                script = line.substring("script ".length());
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                int space = line.indexOf(' ');
                play.add(line.substring(0, space), Line.parse(line.substring(space + 1)));
            }
        }
        return play;
    }

    private void add(String when, Line line) {
        switch (when) {
            case "first" -> first.add(line);
            case "round" -> round.add(line);
            case "greeting" -> greetings.add(line);
            case "listener" -> listeners.add(line);
            default -> requests.addAll(Collections.nCopies(Integer.parseInt(when), line));
        }
    }
}
