package dev.torc.acceptance.differential;

import static dev.torc.acceptance.differential.StreamSequences.LONG_IDLE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Streams with busy groups and producers get Redis's replies, in all but their times. Their payloads go both ways. */
@Large
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the tests
class StreamSequencesTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("torc.differential.sequences", Effort.of(30, 200));
    private static final int LENGTH = 150;

    private static final List<String> AFTER_A_MOVE = List.of(
            "XINFO STREAM s FULL COUNT 0",
            "XADD s IDMP p m1 * f v",
            "XADD s IDMP q m2 * f v",
            "XADD s IDMPAUTO p * f 1",
            "XREADGROUP GROUP g ann CLAIM " + LONG_IDLE_MS + " STREAMS s >",
            "XINFO STREAM s FULL COUNT 0");

    private Side redisSide;
    private Side torcSide;
    private RespConnection redis;
    private RespConnection torc;

    @BeforeAll
    void start() {
        connect(Servers.underTest());
    }

    void connect(ServerUnderTest tested) {
        redisSide = new Side(Oracle.REDIS.start());
        torcSide = new Side(tested);
        redis = redisSide.client("a", Script.Session.RESP2);
        torc = torcSide.client("a", Script.Session.RESP2);
    }

    @AfterAll
    void stop() {
        if (redisSide != null) {
            redisSide.close();
        }
        if (torcSide != null) {
            torcSide.close();
        }
    }

    @Test
    void generatedCommandsGetRedissReplies() {
        for (long seed = SEED; seed < SEED + SEQUENCES; seed++) {
            List<String> commands = new ArrayList<>(List.of("DEL s"));
            commands.addAll(new StreamSequences(seed).commands(LENGTH));
            commands.add("XCFGSET s IDMP-DURATION 500"); // Redis learns active times only from a type of its own
            compare(commands, "-Dtorc.seed=" + seed);
            exchange();
            compare(AFTER_A_MOVE, "after DUMP and RESTORE, -Dtorc.seed=" + seed);
        }
    }

    /** The lengths of the fields cover each branch of the hash. */
    @Test
    void eachServerRecognisesWhatTheOtherHasAddedWithIdmpauto() {
        Random random = new Random(SEED);
        List<String> commands = new ArrayList<>();
        for (int length = 0; length < 70_000; length += 1 + length / 260 * length) {
            String fields = " f " + "v".repeat(length) + random.nextInt(10) + (" g " + length).repeat(length % 3);
            commands.add("XADD s IDMPAUTO p" + length + " *" + fields);
        }
        commands.add("XINFO STREAM s");
        compare(List.of("DEL s", "XADD s " + StreamSequences.MS + "-0 f v"), "");
        compare(commands, "new");
        exchange();
        compare(commands, "again");
        assertThat(torc.expect("XLEN", "s").text()).isEqualTo(Integer.toString(commands.size()));
    }

    private void exchange() {
        String fromRedis = redis.expect("DUMP", "s").text();
        redis.expect("RESTORE", "s", "0", torc.expect("DUMP", "s").text(), "REPLACE");
        torc.expect("RESTORE", "s", "0", fromRedis, "REPLACE");
    }

    private void compare(List<String> commands, String context) {
        StringBuilder all = new StringBuilder();
        commands.forEach(line -> RespConnection.encode(List.of(line.split(" ", -1)), all));
        List<String> expected = replies(redis, all, commands);
        List<String> actual = replies(torc, all, commands);
        for (int i = 0; i < commands.size(); i++) {
            List<String> played = commands.subList(0, i + 1);
            assertThat(actual.get(i))
                    .as(() -> context + "\n" + String.join("\n", played) + "\n")
                    .isEqualTo(expected.get(i));
        }
    }

    private static List<String> replies(RespConnection server, StringBuilder all, List<String> commands) {
        server.send(all.toString());
        return commands.stream()
                .map(command -> text(server.read(), command.matches("XPENDING.*|XREADGROUP.*")))
                .toList();
    }

    /** @param hasIdleTimes whether the third of four items is an idle time */
    private static String text(RespReply reply, boolean hasIdleTimes) {
        if (!reply.isAggregate()) {
            return reply.wire().strip();
        }
        List<RespReply> items = reply.items();
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            String name = i == 0 ? "" : items.get(i - 1).text();
            RespReply item = items.get(i);
            boolean isIdleTime = hasIdleTimes && i == 2 && items.size() == 4 || name.matches("idle|inactive");
            long number = item.kind() == ':' ? Long.parseLong(item.text()) : -1;
            if (name.startsWith("radix-tree") || number >= LONG_IDLE_MS && number < Long.MAX_VALUE / 2) {
                texts.add("(large)");
            } else {
                texts.add(isIdleTime && number >= 0 ? "(short)" : text(item, hasIdleTimes));
            }
        }
        return texts.stream().collect(Collectors.joining(" ", "[", "]"));
    }
}
