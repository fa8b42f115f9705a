package dev.torc.acceptance.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.matrix.DataPath.Arrival;
import dev.torc.peers.Forwarder;
import dev.torc.peers.RespReader;
import dev.torc.protocol.text.QuotedWords;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Paths through a server's files and to its replicas. */
final class ServerPaths {
    /** Makes the data large enough for parallel work. Its database has no row. */
    private static final String PADDING = "SELECT 7; DEBUG POPULATE 3400 padding 10000; SELECT 0";

    private static final long PADDING_BYTES = 34_000_000;
    private static final String NO_PADDING = "SELECT 7; FLUSHDB; SELECT 0";

    private ServerPaths() {}

    static Arrival save(Play play) throws IOException {
        Server server = play.fill(play.server());
        writeDuring(play, server, "BGSAVE", "rdb_bgsave_in_progress");
        server.restart();
        return Arrival.at(server);
    }

    static Arrival journal(Play play) throws IOException {
        Server server = play.fill(play.server("appendonly yes"));
        play.write(server, 1);
        server.restart();
        return Arrival.at(server);
    }

    static Arrival rewrite(Play play) throws IOException {
        Server server = play.fill(play.server("appendonly yes"));
        writeDuring(play, server, "BGREWRITEAOF", "aof_rewrite_in_progress");
        assertThat(server.info("persistence", "aof_last_bgrewrite_status")).isEqualTo("ok");
        server.restart();
        return Arrival.at(server);
    }

    /** Several threads serialise the base. */
    static Arrival parallelRewrite(Play play) throws IOException {
        Server server = play.fill(play.server("appendonly yes", "event-loops 8"));
        server.expect(PADDING);
        writeDuring(play, server, "BGREWRITEAOF", "aof_rewrite_in_progress");
        assertThat(server.info("persistence", "aof_last_bgrewrite_status")).isEqualTo("ok");
        server.expect(NO_PADDING);
        server.restart();
        return Arrival.at(server);
    }

    /** Holds a snapshot up until clients have written everything. */
    private static void writeDuring(Play play, Server server, String command, String isRunning) {
        server.expect("CONFIG SET snapshot-max-rate 1; " + command);
        server.await("persistence", isRunning, "1");
        play.write(server, 1);
        assertThat(server.info("persistence", isRunning)).as(isRunning).isEqualTo("1");
        server.expect("CONFIG SET snapshot-max-rate 0");
        server.await("persistence", isRunning, "0");
    }

    /** DEBUG RELOAD holds clients up, so they write before and after it. */
    static Arrival reload(Play play) throws IOException {
        Server server = play.fill(play.server());
        play.write(server, 0.5);
        server.expect("DEBUG RELOAD");
        play.write(server, 1);
        return Arrival.at(server);
    }

    /** The replica gets a full copy with no room for any data, and is read while it follows. */
    static Arrival replica(Play play) throws IOException {
        Server primary = play.fill(play.server());
        Server replica = play.server(
                "maxmemory 1",
                "replicaof " + Server.HOST + " " + play.gate(primary, 0.7).port());
        Arrival arrival = new Arrival(primary, replica);
        arrival.awaitReader();
        replica.endPressure();
        play.useSsd(replica);
        play.write(primary, 1);
        return arrival;
    }

    /** Workers store a full copy, and the changes that come between its slices. */
    static Arrival parallelCopy(Play play) throws IOException {
        Server primary = play.fill(play.server());
        primary.expect(PADDING);
        double total = play.story.bytes + PADDING_BYTES;
        Forwarder gate = play.keep(new Forwarder(primary.port)
                .countReplies(bytes -> play.write(primary, 0.7 * Math.min(1, bytes / total))));
        Server replica = play.server("event-loops 2", "replicaof " + Server.HOST + " " + gate.port());
        Arrival arrival = new Arrival(primary, replica);
        arrival.awaitReader();
        assertLanes(gate);
        primary.expect(NO_PADDING);
        play.write(primary, 1);
        return arrival;
    }

    /** The replica gets everything as changes, after its link has stood still. */
    static Arrival catchUp(Play play) throws IOException {
        Server primary = play.server("repl-backlog-size 256mb", "repl-timeout 900");
        Lock passage = new ReentrantLock();
        Forwarder gate = play.keep(new Forwarder(primary.port).countReplies(_ -> {
            passage.lock();
            passage.unlock();
        }));
        Server replica =
                play.server("event-loops 2", "repl-timeout 900", "replicaof " + Server.HOST + " " + gate.port());
        Arrival arrival = new Arrival(primary, replica);
        arrival.awaitReader();
        passage.lock();
        try {
            play.write(play.fill(primary), 1);
        } finally {
            passage.unlock();
        }
        arrival.awaitReader();
        assertLanes(gate);
        assertThat(primary.info("stats", "sync_full")).as("full copies").isEqualTo("1");
        return arrival;
    }

    private static void assertLanes(Forwarder toPrimary) {
        if (Runtime.getRuntime().availableProcessors() > 1) {
            assertThat(Thread.getAllStackTraces().keySet())
                    .as("the replica's workers")
                    .anyMatch(thread -> thread.getName().startsWith("torc-lane-" + toPrimary.address() + "-"));
        }
    }

    /** A primary writes on after its replica has taken over. It saves these writes, and they go to the new primary. */
    static Arrival divergedWrites(Play play) throws IOException {
        Server old = play.server();
        Server next = play.server("replicaof " + Server.HOST + " " + old.port);
        play.fill(old, row -> !row.meanwhile.isEmpty());
        new Arrival(old, next).awaitReader();
        next.expect("REPLICAOF NO ONE");
        play.fill(old, row -> row.meanwhile.isEmpty());
        play.write(old, 0.7);
        old.expect("REPLICAOF " + Server.HOST + " " + next.port);
        new Arrival(next, old).awaitReader();
        old.close();
        try (Stream<Path> files = Files.list(old.folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".resp")).toList()) {
                next.call(commandsIn(file)); // the later pieces of a value that has expired get errors
            }
        }
        play.write(next, 1);
        return Arrival.at(next);
    }

    /** Accepts every change in a file: the echoed commands, and the copies under their keys' names. */
    private static List<List<String>> commandsIn(Path file) throws IOException {
        InputStream in = new ByteArrayInputStream(Files.readAllBytes(file));
        RespReader reader = new RespReader(in);
        List<List<String>> commands = new ArrayList<>();
        while (in.available() > 0) {
            List<String> words = reader.next().items().stream()
                    .map(word -> word.text().replaceFirst("^diverged:\\d+:\\{\\w+}:", ""))
                    .toList();
            commands.add(
                    words.getFirst().equals("ECHO")
                            ? Objects.requireNonNull(QuotedWords.split(words.getLast()))
                            : words);
        }
        return commands;
    }

    /** The replica gets everything as changes, and takes over when its primary has ended. */
    static Arrival promotion(Play play) throws IOException {
        Server primary = play.server();
        Server replica = play.server("replicaof " + Server.HOST + " " + primary.port);
        Arrival following = new Arrival(primary, replica);
        following.awaitReader();
        play.fill(primary);
        following.awaitReader();
        play.useSsd(replica);
        play.write(primary, 0.6);
        following.awaitReader();
        primary.close();
        replica.expect("REPLICAOF NO ONE");
        play.write(replica, 1);
        return Arrival.at(replica);
    }
}
