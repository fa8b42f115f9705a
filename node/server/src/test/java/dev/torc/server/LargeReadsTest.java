package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Commands that visit many entries use copies, so that their keys are unlocked soon; inside EXEC they do not. */
@Large
class LargeReadsTest {
    private static final int MEMBERS = 30_000;
    private static final int COMMON = MEMBERS / 2;

    private static final List<String> READS = List.of(
            "SUNION a b",
            "SINTER a b",
            "SDIFF a b missing",
            "SINTERCARD 2 a b",
            "SINTERCARD 2 a b LIMIT 12000",
            "ZUNION 2 scores b WEIGHTS 2 3 WITHSCORES",
            "ZINTER 2 scores b WITHSCORES",
            "ZDIFF 2 scores b",
            "ZINTERCARD 2 a scores",
            "SORT a DESC",
            "SORT a ALPHA LIMIT 5 20000 GET # GET #",
            "SORT words",
            "DUMP words",
            "SINTER a words2",
            "DUMP tagged");

    private static void add(TestClient client, String command, int from, String pattern) throws IOException {
        for (int i = from; i < from + MEMBERS; i += 1000) {
            String members = IntStream.range(i, i + 1000)
                    .mapToObj(n -> pattern.replace("N", Integer.toString(n)))
                    .collect(Collectors.joining(" "));
            assertThat(client.ask(command + " " + members)).isEqualTo(":1000");
        }
    }

    private static List<String> read(TestClient client) throws IOException {
        List<String> replies = new ArrayList<>(List.of(client.reply()));
        if (replies.getFirst().startsWith("*")) {
            for (int left = Integer.parseInt(replies.getFirst().substring(1)); left > 0; left--) {
                replies.add(client.reply());
            }
        }
        return replies;
    }

    @Test
    void replyTheSameInsideAndOutsideOfTransactions() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            add(client, "SADD a", 0, "N");
            add(client, "SADD b", COMMON, "N");
            add(client, "ZADD scores", 0, "N N");
            add(client, "SADD words", 0, "word:N");
            assertThat(client.ask("SET words2 string")).isEqualTo("+OK");
            add(client, "SADD tagged", 0, "word:N");
            assertThat(client.ask("TAG tagged t")).isEqualTo(":1");
            List<List<String>> outside = new ArrayList<>();
            for (String read : READS) {
                client.send(read + "\r\n");
                outside.add(read(client));
            }
            assertThat(outside.get(0)).hasSize(1 + MEMBERS + COMMON).doesNotHaveDuplicates();
            assertThat(outside.get(1)).hasSize(1 + MEMBERS - COMMON);
            assertThat(outside.get(3)).isEqualTo(List.of(":" + (MEMBERS - COMMON)));
            assertThat(outside.get(4)).isEqualTo(List.of(":12000"));
            assertThat(outside.get(9)).hasSize(1 + MEMBERS).startsWith("*" + MEMBERS, "29999", "29998");
            assertThat(outside.get(11).getFirst()).startsWith("-ERR One or more scores");
            assertThat(outside.get(14).getFirst())
                    .as("a payload with a tag")
                    .isNotEqualTo(outside.get(12).getFirst());
            assertThat(outside.get(13).getFirst()).startsWith("-WRONGTYPE");

            assertThat(client.ask("MULTI")).isEqualTo("+OK");
            for (String read : READS) {
                assertThat(client.ask(read)).isEqualTo("+QUEUED");
            }
            assertThat(client.ask("EXEC")).isEqualTo("*" + READS.size());
            for (int i = 0; i < READS.size(); i++) {
                List<String> inside = read(client);
                if (READS.get(i).startsWith("S") && !READS.get(i).startsWith("SORT")) {
                    assertThat(inside.stream().sorted().toList())
                            .as(READS.get(i))
                            .isEqualTo(outside.get(i).stream().sorted().toList());
                } else {
                    assertThat(inside).as(READS.get(i)).isEqualTo(outside.get(i));
                }
            }
        }
    }

    /** The memory of the copies is released. */
    @Test
    void leaveNoMemoryBehind() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            add(client, "SADD a", 0, "N");
            long before = Long.parseLong(client.info("allocator_active"));
            for (int i = 0; i < 20; i++) {
                client.send("SUNION a a\r\n");
                assertThat(read(client)).hasSize(1 + MEMBERS);
            }
            assertThat(Long.parseLong(client.info("allocator_active"))).isLessThan(before + (1 << 20));
        }
    }
}
