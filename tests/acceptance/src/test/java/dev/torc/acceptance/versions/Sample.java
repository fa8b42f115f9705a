package dev.torc.acceptance.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Data of each kind that a format level has. The golden files hold it, so only add to it, and under a new level. */
final class Sample {
    /** Sends a command, whose second word is its key. */
    interface Commands {
        RespReply call(String... words) throws IOException;
    }

    /** Commands that write, then a command that reads what they wrote, and its reply. */
    private record Part(int level, List<String> writes, String read, String reply) {}

    private static final String FAR = "4102444800000";

    private static final List<Part> PARTS = List.of(
            new Part(0, List.of("SET text hello", "APPEND text !", "SETRANGE text 0 J"), "GET text", "Jello!"),
            new Part(0, List.of("SET count 41", "INCR count"), "GET count", "42"),
            new Part(0, List.of("SET timed v", "PEXPIREAT timed " + FAR), "PEXPIRETIME timed", FAR),
            new Part(0, List.of("SET gone v", "DEL gone"), "EXISTS gone", "0"),
            new Part(0, List.of("SET long " + "x".repeat(33_000)), "STRLEN long", "33000"),
            new Part(
                    1,
                    List.of("RPUSH list a 100 c d", "LSET list 2 C", "LPOP list", "LINSERT list BEFORE d -5000"),
                    "LRANGE list 0 -1",
                    "100 C -5000 d"),
            new Part(1, List.of("SADD set a b 77", "SREM set a"), "SMISMEMBER set a b 77", "0 1 1"),
            new Part(1, List.of("ZADD zset 1 a 2.5 b 3 c", "ZREM zset c"), "ZRANGE zset 0 -1 WITHSCORES", "a 1 b 2.5"),
            new Part(1, List.of("HSET hash f 1 g 2", "HDEL hash f", "HSET hash h 3"), "HGETALL hash", "g 2 h 3"),
            new Part(1, List.of("RPUSH large" + " item".repeat(300), "RPOP large"), "LLEN large", "299"),
            new Part(1, List.of("SET tagged v TAGS 1 kept"), "GET tagged", "v"),
            new Part(
                    2,
                    List.of("XADD stream 1-1 f a", "XADD stream 2-0 f b", "XADD stream 3-0 g c", "XDEL stream 2-0"),
                    "XRANGE stream - +",
                    "1-1 f a 3-0 g c"),
            new Part(
                    2,
                    List.of("HSET fields f 1 g 2", "HPEXPIREAT fields " + FAR + " FIELDS 1 f"),
                    "HPEXPIRETIME fields FIELDS 2 f g",
                    FAR + " -1"),
            new Part(
                    4,
                    List.of(
                            "JSON.SET document $ {\"n\":1,\"a\":[1,2,3],\"o\":[{\"f\":0.5},{\"f\":null}],\"s\":\""
                                    + "x".repeat(200) + "\"}",
                            "JSON.NUMINCRBY document $.n 41",
                            "JSON.ARRAPPEND document $.o true"),
                    "JSON.GET document $['n','a','o']",
                    "[42,[1,2,3],[{\"f\":0.5},{\"f\":null},true]]"),
            new Part(
                    4,
                    List.of("BF.RESERVE filter 0.001 2", "BF.MADD filter a b", "BF.ADD filter c"),
                    "BF.MEXISTS filter a b c d",
                    "1 1 1 0"),
            new Part(7, List.of("SET lock token NX"), "TORC CLASS lock", "short-lived"),
            new Part(7, List.of("SETBIT bits 9 1"), "TORC CLASS bits", "state"),
            new Part(7, List.of("SET cached 123"), "TORC CLASS cached", "cache-entry"));

    private Sample() {}

    static void write(Commands server, int level) throws IOException {
        for (int each = 0; each <= level; each++) {
            writeOnly(server, each);
        }
        if (level >= Build.FIRST.level) {
            writeWithLease(server, "leased");
        }
    }

    /** Writes what a level adds. */
    static void writeOnly(Commands server, int level) throws IOException {
        for (Part part : PARTS) {
            for (String command : part.level == level ? part.writes : List.<String>of()) {
                RespReply reply = server.call(command.split(" ", -1));
                assertThat(reply.isError()).as("%.40s: %s", command, reply).isFalse();
            }
        }
    }

    /** Level 2 marks such a write in the journal, and level 1 takes the mark for a part of the encoding. */
    static void writeWithLease(Commands server, String key) throws IOException {
        String token = server.call("FETCH", key).items().get(1).text();
        assertThat(server.call("SET", key, "loaded", "LEASE", token).text()).isEqualTo("OK");
    }

    static void verify(Commands server, int level) throws IOException {
        for (Part part : PARTS) {
            if (part.level <= level) {
                assertThat(flat(server.call(part.read.split(" ", -1))))
                        .as(part.read)
                        .isEqualTo(part.reply);
            }
        }
        if (level >= Build.FIRST.level) {
            assertThat(server.call("GET", "leased").text()).isEqualTo("loaded");
        }
    }

    /** Returns a reply's texts with blanks between them. */
    static String flat(RespReply reply) {
        return reply.isAggregate()
                ? reply.items().stream().map(Sample::flat).collect(Collectors.joining(" "))
                : reply.text();
    }

    /** Sends a command with spaces between its words, and returns the reply's texts in the same form. */
    static String ask(RunningServer server, String command) {
        return flat(server.client().call(command.split(" ")));
    }
}
