package dev.torc.commands.data.json;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Plays the cases of {@code replies.script} in both protocols. */
class JsonRepliesTest {
    @TestFactory
    Stream<DynamicTest> commandsReplyAsTheScriptSays() throws IOException {
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("replies.script"))) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n== "))
                    .skip(1)
                    .map(text -> text.lines().toList())
                    .flatMap(lines -> Stream.of(2, 3)
                            .map(protocol -> dynamicTest(
                                    lines.getFirst() + ", RESP" + protocol,
                                    () -> play(lines.subList(1, lines.size()), protocol))));
        }
    }

    private static void play(List<String> lines, int protocol) {
        SoftAssertions softly = new SoftAssertions();
        try (JsonServer server = new JsonServer()) {
            server.send("hello " + protocol);
            for (String line : lines) {
                String[] parts = line.split(" =3?> ");
                String expected = parts[protocol == 3 ? parts.length - 1 : 1];
                String reply = server.send(parts[0]);
                boolean begins = expected.endsWith("…") && reply.startsWith(expected.replace("…", ""));
                if (!begins || reply.contains("internal error")) {
                    softly.assertThat(reply).as(parts[0]).isEqualTo(expected);
                }
            }
        }
        softly.assertAll();
    }
}
