package dev.torc.acceptance.sharing;

import dev.torc.acceptance.sharing.Conflicts.Conflict;
import dev.torc.acceptance.sharing.probe.Probe;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.memory.NativeBuffer;
import dev.torc.peers.FreePort;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.PrefixCounters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The main class of the probed JVM. It starts a server with two event loops, plays rounds of commands on both, and
 * writes their conflicts into a file. Each setting adds to the one before.
 */
final class SharingPlayer extends Probe {
    static final int ROUNDS = 100;
    static final String SAME_KEYS = "same keys";

    /** The lines of a round. {@link Side#play} explains them. */
    private static final List<String> COMMANDS = List.of(
            "GET k@",
            "SET k@ $value",
            "GET k@ & GET k@ & GET k@",
            "SET k@ $value & SET k@ $value EX 1000 & SET l@ $value",
            "MGET k@ l@ m@",
            "MSET k@ $value m@ $value",
            "INCR n@",
            "EXPIRE k@ 1000 & TTL k@ & EXISTS k@",
            "DEL m@",
            "HSET h@ field $value & HGET h@ field & HGETALL h@",
            "RPUSH q@ $value $value & LPOP q@",
            "SADD s@ member & SISMEMBER s@ member",
            "ZADD z@ 1 member & ZRANGE z@ 0 -1",
            "XADD x@ * field $value",
            "MULTI & INCR n@ & SET k@ $value & EXEC",
            "WATCH k@ ; MULTI & SET k@ $value & EXEC",
            "EVAL return(redis.call('get',KEYS[1])) 1 k@",
            "FCALL read 1 k@",
            "SET t@ $value TAGS 1 tag@",
            "GET t@",
            "INVALIDATE TAG tag@",
            "INVALIDATE TAG unused@",
            "FETCH f@ ; SET f@ $value LEASE $token",
            "GET shielded@ ; SET shielded@ $value EX 1000",
            "GET shielded@ ; DEL shielded@");

    /** Commands that share more than the common ones. They have a setting of their own, so as to hide nothing. */
    private static final List<String> SPECIAL_COMMANDS = List.of(
            "GET k@", "SET k@ $value", "MEMCACHED k@ gets~k@", "BLPOP q@ 0.001", "SET large@ $large ; DEL large@");

    private static final String LIBRARY = """
            #!lua name=sharing
            redis.register_function('read', function(keys) return redis.call('get', keys[1]) end)""";

    /** Enough keys for the hit curve and the survey of loads to take small samples, as on a server in use. */
    private static final int KEYS = 100_000;

    private static final int WARM_UP_ROUNDS = 400;

    /** The events per sample at about half a million per second. */
    private static final int BUSY_SAMPLE_INTERVAL = 256;

    /**
     * The servers' time of day. An event loop adds up to 50 ms to it and then falls back, which must never cross into
     * another second. So it is a multiple of both 1,000 and 1,024, which some samplers take for a second.
     */
    private static final long STANDING_MS = System.currentTimeMillis() / 128_000 * 128_000;

    private final TorcServer server;
    private final Side even;
    private final Side odd;
    private final Thread evenLoop;
    private final Thread oddLoop;
    private final Recorder evenRecorder = new Recorder();
    private final Recorder oddRecorder = new Recorder();
    private final List<Conflict> found = new ArrayList<>();

    /** The server hands connections to its loops in turn. */
    private SharingPlayer(TorcServer server) throws IOException {
        this.server = server;
        even = new Side(server, 0);
        odd = new Side(server, 1);
        evenLoop = onLoop(0, Thread::currentThread);
        oddLoop = onLoop(1, Thread::currentThread);
    }

    public static void main(String[] args) {
        try {
            Path results = Path.of(args[0]);
            TorcServer server = start(results.resolveSibling("primary"), "event-loops 2\nslowlog-log-slower-than -1");
            SharingPlayer player = new SharingPlayer(server);
            player.playAll(results.resolveSibling("replica"));
            Files.write(results, player.found.stream().map(Conflict::line).toList());
            Runtime.getRuntime().halt(0);
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private void playAll(Path replicaFolder) throws IOException {
        even.call("FUNCTION", "LOAD", LIBRARY);
        even.fill(KEYS);
        warmUp("INCR n@");
        record("plain", COMMANDS, ROUNDS, odd);
        record("special", SPECIAL_COMMANDS, ROUNDS, odd);

        even.play("CONFIG SET appendonly yes");
        even.awaitInfo("aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0", "aof_enabled:1");
        start(replicaFolder, "event-loops 1\nreplicaof 127.0.0.1 " + server.port());
        even.awaitInfo("state=online");
        even.play("SHIELD ADD shielded*");
        even.play("HELLO 3 ; CLIENT TRACKING ON");
        odd.play("HELLO 3 ; CLIENT TRACKING ON");
        warmUp("GET shielded@ & SET shielded@ $value & GET shielded@");
        record("journal, replica, tracking, shield", COMMANDS, ROUNDS, odd);

        even.play("CONFIG SET compression no maxmemory-policy allkeys-lru maxmemory " + even.info("used_memory"));
        even.fill(KEYS / 10);
        long evicted = even.info("evicted_keys");
        record("journal, replica, tracking, shield, full cache", COMMANDS, ROUNDS, odd);
        if (even.info("evicted_keys") < evicted + ROUNDS) {
            throw new AssertionError("the cache was not full");
        }

        even.play("CONFIG SET maxmemory 0");
        record(SAME_KEYS, COMMANDS, 3, even);

        even.play("CONFIG SET tracking-table-max-keys " + even.info("tracking_total_keys"));
        record("tracked keys at their limit", List.of("GET k@"), ROUNDS, odd);
    }

    /** Takes the server past its first commands, from which it learns more than from later ones. */
    private void warmUp(String line) throws IOException {
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            even.play(line.replace("@", even.nextHashTag()));
            odd.play(line.replace("@", odd.nextHashTag()));
        }
    }

    /** A probed server is so slow that it would count every event by prefix. This gives it a busy server's sample. */
    private void thinPrefixSample() {
        PrefixCounters counters = server.state().keyspace().prefixes();
        try (NativeBuffer key = NativeBuffer.copyOf("k")) {
            for (Figure figure : Figure.COUNTERS) {
                // The serial number 0 is in every sample.
                for (int weight; (weight = counters.weight(figure, 0)) < BUSY_SAMPLE_INTERVAL; ) {
                    counters.add(figure, 0, key.address(), 1, weight);
                }
            }
        }
    }

    /** @param oddKeys whose keys the second connection uses */
    private void record(String setting, List<String> commands, int rounds, Side oddKeys) throws IOException {
        Conflicts conflicts = new Conflicts(setting, commands);
        Probe.listen(this);
        for (int round = 0; round < rounds; round++) {
            thinPrefixSample();
            String evenTag = even.nextHashTag();
            String oddTag = oddKeys == even ? evenTag : odd.nextHashTag();
            for (int i = 0; i < commands.size(); i++) {
                evenRecorder.playing(i);
                even.play(commands.get(i).replace("@", evenTag));
                oddRecorder.playing(i);
                odd.play(commands.get(i).replace("@", oddTag));
            }
            conflicts.addRound(onLoop(0, evenRecorder::endRound), onLoop(1, oddRecorder::endRound));
        }
        Probe.listen(null);
        found.addAll(conflicts.all());
    }

    @Override
    protected void accessed(@Nullable Object target, long at, long length, Object site, int kind, boolean writes) {
        Thread thread = Thread.currentThread();
        if (thread == evenLoop || thread == oddLoop) {
            (thread == evenLoop ? evenRecorder : oddRecorder).accessed(target, at, length, site, kind, writes);
        }
    }

    private <T> T onLoop(int loop, Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, server.transport().loops().get(loop))
                .join();
    }

    private static TorcServer start(Path folder, String more) throws IOException {
        Settings settings = new Settings(Files.createDirectories(folder).toString());
        String text = "bind 127.0.0.1\nport %d\nadmin-port 0\nsave \"\"\n%s".formatted(FreePort.find(), more);
        settings.load(text, _ -> "", _ -> false);
        TorcServer server = new TorcServer(settings, CommandGroups.all(), new ReplicatedServer() {
            @Override
            public ServerState.World world() {
                return new StandingDay(STANDING_MS);
            }
        });
        server.start();
        return server;
    }

    /** The time of day stands still, so that a slow machine does not look like a quiet server, which samples more. */
    private record StandingDay(long wallMs) implements ServerState.World {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public long random() {
            return ThreadLocalRandom.current().nextLong();
        }
    }
}
