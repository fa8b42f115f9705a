package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.slots.LeavingSlots.Stage;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class MovingSlotsTest {
    private static final SlotSet SLOT_OF_FOO = SlotSet.range(12182, 12182);
    private static final SlotSet SLOT_OF_BAR = SlotSet.range(5061, 5061);

    /** The type of a link's first message. */
    private static final int START = 1;

    @TempDir
    Path directory;

    /** Moves change many keys on all nodes at once, and save points would make all nodes save at the same time. */
    @Test
    void savePointsWaitLongerWhileSlotsMove() throws Exception {
        try (TwoShards shards = new TwoShards(directory, "save 2 1");
                TestClient first = shards.connect(0);
                TestClient second = shards.connect(1)) {
            shards.move(SlotSet.range(0, Slots.COUNT / 2), 1);
            shards.slotsMove(0, true);
            first.ask("debug populate 100");
            second.ask("debug populate 100");
            awaitTrue(() -> !second.info("rdb_saves").equals("0"));
            assertThat(first.info("rdb_saves")).isEqualTo("0");
            shards.slotsMove(0, false);
            awaitTrue(() -> !first.info("rdb_saves").equals("0"));
        }
    }

    /** A spare that becomes a new shard's primary may hear of a move before its role has changed. */
    @Test
    void aMoveThatBeginsBeforeItsTargetLeadsIsSealedInTheTargetsNewEpoch() throws Exception {
        try (TwoShards shards = new TwoShards(directory)) {
            shards.role(1).standBy();
            awaitTrue(() -> !shards.role(1).leads(shards.role(1).epoch()));
            String move = shards.begin(SLOT_OF_FOO, 1);
            shards.role(1).lead(77, true);
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            assertThat(shards.slots(0).leaving().progress(move).targetEpoch()).isEqualTo(77);
        }
    }

    /** Sends each command to the cluster and to a single server, and compares the replies. */
    @Test
    void clientsNoticeNothingOfSlotsThatMove() throws Exception {
        long seed = Long.getLong("torc.seed", 1);
        System.out.println("seed " + seed);
        int moves = Integer.getInteger("torc.moves", 12);
        Random random = new Random(seed);
        try (TwoShards shards = new TwoShards(directory);
                RunningServer alone = new RunningServer();
                ExecutorService writers = Executors.newFixedThreadPool(3)) {
            for (int port : new int[] {shards.port(0), alone.server().port()}) {
                try (TestClient client = new TestClient(port)) {
                    client.ask("debug populate 20000 key 100");
                }
            }
            AtomicBoolean done = new AtomicBoolean();
            LongAdder commands = new LongAdder();
            List<Future<?>> written = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                SameWrites writes = new SameWrites("w" + i + "-", random.nextLong(), commands);
                written.add(writers.submit(() -> {
                    writes.run(shards, alone, done);
                    return null;
                }));
            }
            try {
                for (int i = 0; i < moves; i++) {
                    long before = commands.sum();
                    awaitTrue(() ->
                            commands.sum() - before >= 50 || written.stream().anyMatch(Future::isDone));
                    int first = random.nextInt(Slots.COUNT / 2);
                    int to = random.nextInt(2);
                    SlotSet wanted = SlotSet.range(first, first + random.nextInt(Slots.COUNT / 2));
                    SlotSet slots = wanted.without(shards.owned(to));
                    if (!slots.isEmpty()) {
                        Thread cutter = cutSoon(shards, 1 - to, random.nextInt(i % 2 == 0 ? 1 : 100));
                        shards.move(slots, to);
                        cutter.join();
                    }
                }
            } finally {
                done.set(true);
            }
            for (Future<?> each : written) {
                each.get();
            }
            System.out.println(commands + " commands while slots moved " + moves + " times");
            awaitTrue(() -> digest(shards, alone));
        }
    }

    /** Breaks the link on which slots leave a shard after some milliseconds. */
    private static Thread cutSoon(TwoShards shards, int source, int afterMs) {
        return Thread.startVirtualThread(() -> {
            try (TestClient client = shards.connect(source)) {
                if (afterMs > 0) {
                    Thread.sleep(afterMs);
                    client.ask("client kill type replica");
                }
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void aBrokenCopyResumes() throws Exception {
        try (TwoShards shards = new TwoShards(directory);
                RedirectedClient client = new RedirectedClient(shards)) {
            for (int i = 0; i < 200; i++) {
                client.ask("set {bar}" + i + " " + i);
            }
            String move = shards.begin(SLOT_OF_BAR, 1);
            awaitTrue(() -> shards.stage(move, 1) == Stage.READY);
            assertThat(shards.slots(0).leaving().progress(move).keys()).isEqualTo(200);

            ask(shards, 0, "client kill type replica");
            client.ask("rpush {bar}list a b");
            client.ask("del {bar}7");
            // The broken link may still show its 200 keys. A new link that copied them again would show them for ever.
            await("a link that is ready without a copy")
                    .until(
                            () -> shards.slots(0).leaving().progress(move),
                            now -> now.stage() == Stage.READY && now.keys() == 0);

            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            shards.commit(move, SLOT_OF_BAR, 1);
            assertThat(client.ask("llen {bar}list")).isEqualTo(":2");
            assertThat(client.ask("get {bar}7")).isEqualTo("$-1");
            assertThat(ask(shards, 1, "dbsize")).isEqualTo(":200");
        }
    }

    @Test
    void flushAllOfTheSourceLeavesTheTargetsOwnKeys() throws Exception {
        try (TwoShards shards = new TwoShards(directory);
                RedirectedClient client = new RedirectedClient(shards)) {
            shards.move(SLOT_OF_FOO, 1);
            client.ask("set foo target");
            client.ask("set bar source");

            String move = shards.begin(SLOT_OF_BAR, 1);
            awaitTrue(() -> shards.stage(move, 1) == Stage.READY);
            assertThat(ask(shards, 0, "flushall")).isEqualTo("+OK");
            client.ask("set {bar}new source");
            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            shards.commit(move, SLOT_OF_BAR, 1);

            assertThat(client.ask("get foo")).isEqualTo("target");
            assertThat(client.ask("get bar")).isEqualTo("$-1");
            assertThat(client.ask("get {bar}new")).isEqualTo("source");
            assertThat(client.redirections()).isPositive();
        }
    }

    @Test
    void flushAllOfTheTargetLeavesTheSourcesKeys() throws Exception {
        try (TwoShards shards = new TwoShards(directory);
                RedirectedClient client = new RedirectedClient(shards)) {
            client.ask("set bar source");
            String move = shards.begin(SLOT_OF_BAR, 1);
            awaitTrue(() -> shards.stage(move, 1) == Stage.READY);

            assertThat(ask(shards, 1, "flushall")).isEqualTo("+OK");
            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            CompletableFuture<String> flushed = CompletableFuture.supplyAsync(() -> ask(shards, 1, "flushall"));
            CompletableFuture<String> read = CompletableFuture.supplyAsync(() -> ask(shards, 0, "get bar"));
            await("while nobody knows whose the slot is")
                    .during(Duration.ofMillis(300))
                    .until(() -> !flushed.isDone() && !read.isDone());
            shards.slots(0).leaving().release(move);

            assertThat(read.get()).as("the source has it still").isEqualTo("source");
            assertThat(flushed.get()).isEqualTo("+OK");
            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            shards.commit(move, SLOT_OF_BAR, 1);
            assertThat(client.ask("get bar")).isEqualTo("source");
        }
    }

    @Test
    void aNewStartThatFailsDoesNotResumeTheOldCopy() throws Exception {
        try (TwoShards shards = new TwoShards(directory)) {
            ask(shards, 0, "set bar source");
            String move = shards.begin(SLOT_OF_BAR, 1);
            awaitTrue(() -> shards.stage(move, 1) == Stage.READY);

            shards.failOnce(1, "target-begun");
            ask(shards, 1, "flushall");
            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            shards.commit(move, SLOT_OF_BAR, 1);

            assertThat(ask(shards, 1, "get bar")).isEqualTo("source");
        }
    }

    /** The source of the move is lost for good, so it never ends the move. */
    @Test
    void withdrawingAConfirmedMoveReleasesTheTarget() throws Exception {
        try (TwoShards shards = new TwoShards(directory)) {
            assertThat(ask(shards, 0, "set bar source")).isEqualTo("+OK");
            String move = shards.begin(SLOT_OF_BAR, 1);
            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            CompletableFuture<String> flushed = CompletableFuture.supplyAsync(() -> ask(shards, 1, "flushall"));
            await("while nobody knows whose the slot is")
                    .during(Duration.ofMillis(300))
                    .until(() -> !flushed.isDone());
            shards.withdraw(1);
            assertThat(flushed.get()).isEqualTo("+OK");
        }
    }

    /** The source may still change the expiry time. The key must exist for that. */
    @Test
    void fetchedKeysDoNotExpireByTheTargetsClock() throws Exception {
        try (TwoShards shards = new TwoShards(directory);
                RedirectedClient client = new RedirectedClient(shards)) {
            ask(shards, 0, "debug set-active-expire 0"); // the source then sends no deletion
            client.ask("set bar 1 px 20");
            String move = shards.begin(SLOT_OF_BAR, 1);
            awaitTrue(() -> shards.stage(move, 1) == Stage.READY);

            await().during(Duration.ofMillis(300))
                    .until(() -> ask(shards, 1, "dbsize").equals(":1"));
            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            shards.commit(move, SLOT_OF_BAR, 1);
            awaitTrue(() -> ask(shards, 1, "dbsize").equals(":0"));
        }
    }

    @Test
    void aKeyIsShownByTheOwnerOfItsSlotOnly() throws Exception {
        try (TwoShards shards = new TwoShards(directory)) {
            assertThat(ask(shards, 0, "set bar 1")).isEqualTo("+OK");
            String move = shards.begin(SLOT_OF_BAR, 1);
            awaitTrue(() -> shards.stage(move, 1) == Stage.READY);
            assertThat(ask(shards, 1, "dbsize")).isEqualTo(":1");
            assertThat(ask(shards, 1, "keys *")).isEqualTo("*0");
            assertThat(ask(shards, 1, "randomkey")).isEqualTo("$-1");
            assertThat(ask(shards, 0, "keys *")).isEqualTo("*1");
            assertThat(ask(shards, 0, "randomkey")).isEqualTo("bar");

            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            shards.commit(move, SLOT_OF_BAR, 1);
            assertThat(ask(shards, 0, "keys *")).isEqualTo("*0");
            assertThat(ask(shards, 1, "keys *")).isEqualTo("*1");
        }
    }

    @Test
    void clientsThatCacheAKeyHearThatItsSlotHasLeft() throws Exception {
        try (TwoShards shards = new TwoShards(directory);
                TestClient caching = shards.connect(0)) {
            ask(shards, 0, "set bar value");
            caching.send("hello 3\r\nclient tracking on\r\nget bar\r\n");
            awaitTrue(() -> caching.reply().equals("value"));

            shards.move(SLOT_OF_BAR, 1);
            awaitTrue(() -> caching.reply().equals("invalidate"));
            assertThat(caching.reply()).isEqualTo("*1");
            assertThat(caching.reply()).isEqualTo("bar");
        }
    }

    @Test
    void aLeaseEndsWhenItsSlotLeaves() throws Exception {
        try (TwoShards shards = new TwoShards(directory);
                TestClient loader = shards.connect(0)) {
            assertThat(loader.ask("fetch bar lease 600000")).isEqualTo("*2");
            assertThat(loader.reply()).isEqualTo("$-1");
            String token = loader.reply();
            shards.move(SLOT_OF_BAR, 1);
            ask(shards, 1, "del bar");
            shards.move(SLOT_OF_BAR, 0);

            assertThat(loader.ask("set bar old lease " + token)).isEqualTo("$-1");
        }
    }

    @Test
    void aMoveThatWaitsForItsRateIsNotSilent() throws Exception {
        try (TwoShards shards = new TwoShards(directory);
                RespConnection target = new RespConnection("127.0.0.1", shards.port(0))) {
            ask(shards, 0, "setrange bar 9999 x"); // at this rate, the source then waits for hours
            target.send("torc fetch version 1 formats 6 slots 5061 epoch 5 target-epoch 6 max-rate 1 move slow\r\n");

            assertThat(target.input().readNBytes(10_500)).hasSize(10_500);
        }
    }

    @Test
    void aMoveEndsWholeAfterItHasWaitedForItsRate() throws Exception {
        try (TwoShards shards = new TwoShards(directory)) {
            ask(shards, 0, "setrange bar 299999 x");

            String move = shards.begin(SLOT_OF_BAR, 1, 800_000);
            ask(shards, 0, "append bar y");
            shards.sealInTheEnd(move, SLOT_OF_BAR, 1);
            shards.commit(move, SLOT_OF_BAR, 1);

            assertThat(ask(shards, 1, "getrange bar 299999 -1")).isEqualTo("xy");
        }
    }

    @Test
    void aConnectionServesOnlyOneMove() throws Exception {
        String fetch = "torc fetch version 1 formats 6 slots 1 epoch 5 target-epoch 6 max-rate 0 move ";
        try (TwoShards shards = new TwoShards(directory)) {
            try (TestClient client = shards.connect(0)) {
                client.send(fetch + "twice-1\r\n" + fetch + "twice-2\r\n");
                awaitTrue(() -> shards.slots(0).leaving().progress("twice-1").stage() != Stage.WAITING);
            }
            awaitTrue(() -> Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().startsWith("torc-slots-send-twice")));
        }
    }

    @Test
    void aTargetOlderThan120IsRefused() throws Exception {
        String fetch = "torc fetch version 1 epoch 5 target-epoch 6 max-rate 0 move old slots 5061";
        try (TwoShards shards = new TwoShards(directory)) {
            assertThat(ask(shards, 0, fetch)).startsWith("-OLDNODE");
            assertThat(ask(shards, 0, fetch + " formats 5"))
                    .startsWith("-OLDNODE")
                    .contains("stop all machines");
            assertThat(firstByte(shards, fetch + " formats 6")).isEqualTo(START);
        }
    }

    private static int firstByte(TwoShards shards, String command) throws IOException {
        try (RespConnection connection = new RespConnection("127.0.0.1", shards.port(0))) {
            connection.send(command + "\r\n");
            return connection.input().read();
        }
    }

    private static String ask(TwoShards shards, int shard, String command) {
        try (TestClient client = shards.connect(shard)) {
            return client.ask(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean digest(TwoShards shards, RunningServer alone) throws Exception {
        try (TestClient first = shards.connect(0);
                TestClient second = shards.connect(1);
                TestClient expected = alone.connect()) {
            return digest(first).xor(digest(second)).equals(digest(expected));
        }
    }

    /**
     * Returns the digest of all keys without that of the database's number, so that the digests of two shards can be
     * combined.
     */
    private static BigInteger digest(TestClient client) throws Exception {
        BigInteger digest = new BigInteger(client.ask("debug digest").substring(1), 16);
        MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
        BigInteger number = new BigInteger(1, sha1.digest(sha1.digest(new byte[4])));
        return digest.signum() == 0 ? digest : digest.xor(number);
    }

    @Test
    void aFetchThatWaitsForRoomEndsWithItsMove() throws Exception {
        try (TwoShards shards = new TwoShards(directory)) {
            ask(shards, 0, "set bar source");
            ask(shards, 1, "config set maxmemory-policy noeviction maxmemory 1");
            shards.begin(SLOT_OF_BAR, 1);
            awaitTrue(() -> shards.copiesBegun(1) > 0 && aFetchPauses());

            shards.withdraw(1);

            await().atMost(Duration.ofSeconds(8)).until(() -> !aFetchPauses());
        }
    }

    private static boolean aFetchPauses() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> LockSupport.getBlocker(thread) instanceof SlotFetch);
    }
}
