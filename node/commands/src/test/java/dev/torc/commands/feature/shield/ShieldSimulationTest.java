package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Applications with plain GET and SET in front of a database, a millisecond at a time. */
class ShieldSimulationTest {
    private static final int SEEDS = Integer.getInteger("torc.seeds", 3);

    enum Clients {
        /** Each request takes the connection that was given back last. */
        POOL,
        /** All requests go over one connection. */
        MULTIPLEXED
    }

    /**
     * @param commitsPerMille the chance of a commit and its delete in each millisecond
     * @param lostPercent the share of loads that send no SET
     * @param valuesDiffer whether each load's value has other bytes, as with a time in it
     */
    private record Workload(
            int keys,
            int loadMsMin,
            int loadMsMax,
            int ttlMs,
            int commitsPerMille,
            int lostPercent,
            boolean valuesDiffer) {}

    private static final class Run {
        private static final int READERS = 12;

        private final ShieldedServer server;
        private final Clients clients;
        private final Workload workload;
        private final SplittableRandom random;
        private final Deque<Connection> pool = new ArrayDeque<>();
        private final int[] versions;
        private int loads;
        private int oldReads;
        private int commits;

        Run(String rule, Clients clients, Workload workload, long seed, int ms) {
            this.clients = clients;
            this.workload = workload;
            this.random = new SplittableRandom(seed);
            this.versions = new int[workload.keys];
            try (ShieldedServer started = new ShieldedServer(rule)) {
                server = started;
                play(ms);
            }
        }

        private void play(int ms) {
            Connection writer = server.connect();
            List<Caller> callers = new ArrayList<>();
            for (int i = 0; i < READERS; i++) {
                callers.add(new Caller());
            }
            for (int now = 0; now < ms; now++) {
                callers.forEach(Caller::step);
                if (random.nextInt(1_000) < workload.commitsPerMille) {
                    int key = random.nextInt(workload.keys);
                    versions[key]++;
                    commits++;
                    writer.send("del", "p:" + key);
                }
                server.advance(1);
            }
        }

        private Connection take() {
            Connection taken = pool.isEmpty() ? server.connect() : pool.pop();
            taken.pipelines(clients == Clients.MULTIPLEXED);
            return taken;
        }

        private final class Caller {
            private int key;
            private int versionAtRequest;
            private int pauseMs;
            private @Nullable Connection reading;
            private @Nullable String loaded;

            void step() {
                if (pauseMs-- > 0) {
                    return;
                }
                if (loaded != null) {
                    Connection connection = take();
                    connection.send("set", "p:" + key, loaded, "px", Integer.toString(workload.ttlMs));
                    pool.push(connection);
                    loaded = null;
                    return;
                }
                if (reading == null) {
                    key = random.nextInt(workload.keys);
                    versionAtRequest = versions[key];
                    reading = take();
                    reading.send("get", "p:" + key);
                }
                if (!reading.waits()) {
                    heard(reading.reply());
                    pool.push(reading);
                    reading = null;
                }
            }

            private void heard(String reply) {
                if (!reply.equals(MISS)) {
                    oldReads += Integer.parseInt(reply.substring(0, reply.indexOf('/'))) < versionAtRequest ? 1 : 0;
                    pauseMs = random.nextInt(20);
                    return;
                }
                loads++;
                pauseMs = random.nextInt(workload.loadMsMin, workload.loadMsMax);
                String value = versions[key] + "/" + (workload.valuesDiffer ? loads : 0);
                loaded = random.nextInt(100) < workload.lostPercent ? null : value;
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void nobodyReadsAValueThatWasLoadedBeforeADelete(Clients clients) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Workload workload = new Workload(3, 1, 99, 300, 10, seed % 3 * 5, seed % 2 == 1);

            assertThat(new Run("p:* within 100", clients, workload, seed, 3_000).oldReads)
                    .as("seed %d", seed)
                    .isZero();
        }
        assertThat(new Run("", clients, new Workload(3, 1, 99, 300, 10, 0, false), 0, 3_000).oldReads)
                .as("without a rule")
                .isPositive();
    }

    @ParameterizedTest
    @EnumSource
    void hotKeysThatExpireAreLoadedAboutOnceEachTime(Clients clients) {
        Workload workload = new Workload(2, 40, 60, 1_000, 0, 0, true);
        int expiries = 2 * 10;

        assertThat(new Run("p:*", clients, workload, 1, 10_000).loads).isLessThan(expiries * 3 / 2 + Run.READERS);
    }

    @ParameterizedTest
    @EnumSource
    void deletesCauseFewLoads(Clients clients) {
        Workload workload = new Workload(4, 15, 25, 60_000, 10, 0, false);

        Run plain = new Run("", clients, workload, 1, 5_000);
        Run shielded = new Run("p:*", clients, workload, 1, 5_000);

        // Without a rule, stale values that stay save some loads. With one, a provisional value may be reloaded.
        assertThat(shielded.loads).isLessThan(clients == Clients.POOL ? shielded.commits * 2 : plain.loads * 3 / 2);
    }
}
