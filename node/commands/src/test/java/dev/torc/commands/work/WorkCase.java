package dev.torc.commands.work;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Commands that are played at a size n on a new server. The cases stand in the files {@code *.work} beside this class:
 *
 * <pre>
 * == a title begins a case
 * xpending s g                 the command runs once
 * times: sadd s m#             it runs n times, and # is 1 to n
 * clients: subscribe c#        each of n clients runs it; later lines have the same clients
 * mset [k# v]                  the words in brackets stand n times
 * msetex {n} [k# v]            {n} is n, and {n+1} is one more
 * eval "return 1" 0            quotes make one word, in which \n ends a line
 * restore k 0 {reply}          {reply} is the string that the command before has got
 * clients: DISCONNECT          the client leaves; HEAR takes a reply that it waits for
 * ADVANCE 1000                 the clock goes on by milliseconds, and waits end
 * BE-CLUSTER                   the server becomes the only node of a cluster
 * </pre>
 */
record WorkCase(String title, List<Line> lines) {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|[\\[\\]]|[^\\s\\[\\]]+");

    enum Repeat {
        ONCE,
        TIMES,
        CLIENTS
    }

    record Line(String text, Repeat repeat, List<String> pattern) {
        static Line parse(String text) {
            List<String> words = WORD.matcher(text)
                    .results()
                    .map(word ->
                            word.group(1) == null ? word.group() : word.group(1).replace("\\n", "\n"))
                    .toList();
            Repeat repeat = switch (words.getFirst()) {
                case "times:" -> Repeat.TIMES;
                case "clients:" -> Repeat.CLIENTS;
                default -> Repeat.ONCE;
            };
            return new Line(text, repeat, words.subList(repeat == Repeat.ONCE ? 0 : 1, words.size()));
        }

        boolean grows() {
            return repeat != Repeat.ONCE || pattern.contains("[");
        }

        /** Returns the words of the command in one round, from 1 to n. */
        String[] words(int round, int n) {
            List<String> words = new ArrayList<>();
            int at = 0;
            while (at < pattern.size()) {
                if (!pattern.get(at).equals("[")) {
                    words.add(filled(pattern.get(at++), round, n));
                    continue;
                }
                List<String> rest = pattern.subList(at + 1, pattern.size());
                List<String> repeated = rest.subList(0, rest.indexOf("]"));
                for (int i = 1; i <= n; i++) {
                    for (String word : repeated) {
                        words.add(filled(word, i, n));
                    }
                }
                at += repeated.size() + 2;
            }
            return words.toArray(String[]::new);
        }

        /** Fills in the numbers. The {@code #!} in the first line of a script stays. */
        private static String filled(String word, int number, int n) {
            int from = word.startsWith("#!") ? 2 : 0;
            return word.substring(0, from)
                    + word.substring(from)
                            .replace("#", String.valueOf(number))
                            .replace("{n}", String.valueOf(n))
                            .replace("{n+1}", String.valueOf(n + 1));
        }
    }

    static List<WorkCase> all() throws IOException, URISyntaxException {
        Path folder = Path.of(Objects.requireNonNull(WorkCase.class.getResource("values.work"))
                        .toURI())
                .getParent();
        List<WorkCase> cases = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith(".work")).sorted().toList()) {
                for (String text : Files.readAllLines(file)) {
                    if (text.startsWith("== ")) {
                        cases.add(new WorkCase(text.substring(3), new ArrayList<>()));
                    } else if (!text.isBlank() && !text.startsWith("//")) {
                        cases.getLast().lines().add(Line.parse(text));
                    }
                }
            }
        }
        return cases;
    }
}
