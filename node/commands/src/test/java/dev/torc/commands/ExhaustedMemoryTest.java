package dev.torc.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.memory.NativeBuffer;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Cut;
import dev.torc.store.KeyGuard;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.TakenMemory;
import dev.torc.store.hashing.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The system refuses memory in the middle of a command. A command for one element then changes nothing. A command for
 * several may stop halfway, and the replica gets the same changes. {@code -Dtorc.rounds} plays more rounds.
 */
@Large
class ExhaustedMemoryTest {
    private static final int ROUNDS = Integer.getInteger("torc.rounds", 14);
    private static final int STEPS = 60;
    private static final long HEAP_BYTES = 64 << 20;
    private static final int PAGES_FOR_FILLING = 400;

    /** Each step takes all free pages, and the checked mode reads them. So only a few are free between steps. */
    private static final int PAGES_FOR_READING = 16;

    private static final int[] SIZES = {0, 1, 5, 8, 30, 130, 600};

    /** The quick run plays one round of each size. */
    private static final int FIRST_ROUNDS = Math.min(ROUNDS, SIZES.length);

    private static final String FOR_KEYS = "del A, unlink A, rename A B, copy A B replace, pexpire A 9999N, persist A";

    /** Commands on the keys A and B. Each E becomes an element, and each N a number. */
    enum Family {
        STRING(
                "append A E",
                "get A",
                "set A E, set A E px 9999N, setrange A N E, getdel A, getex A px 9999N, setbit A N 1, bitop not A B",
                "mset A E B E"),
        LIST(
                "rpush A E",
                "lrange A 0 -1",
                "lpush A E, lpop A, rpop A, lset A N E, linsert A before E E, lrem A 1 E, lmove A B left right, "
                        + "rpoplpush A B, lmove A A left right, sort A alpha store B",
                "ltrim A 1 -2, lpop A N, rpush A E E E"),
        SET(
                "sadd A E",
                "sort_ro A alpha",
                "srem A E, spop A, smove A B E, sunionstore A A B, sdiffstore A A B",
                "spop A N, sadd A E E E"),
        SORTED_SET(
                "zadd A N E",
                "zrange A 0 -1 withscores",
                "zrem A E, zincrby A 0.3 E, zpopmin A, zpopmax A, zunionstore A 2 A B, zrangestore A B 0 N",
                "zremrangebyrank A 1 N, zpopmin A N"),
        HASH(
                "hset A E E",
                "hgetall A",
                "hdel A E, hincrby A N 1000, hgetdel A fields 1 E, hpexpire A 9999N fields 1 E, hpersist A fields 1 E, "
                        + "hsetex A px 9999N fields 1 E E",
                "hdel A E E E, hset A E E E E"),
        STREAM(
                "xadd A 1-* E E",
                "xinfo stream A full count 0",
                "xdel A 1-N, xgroup create A g 0, xack A g 1-N",
                "xtrim A maxlen N, xreadgroup group g c count 3 streams A >, xautoclaim A g d 0 0, xgroup destroy A g");

        final String add;
        final String read;
        final String single;
        final String several;

        Family(String add, String read, String single, String several) {
            this.add = add;
            this.read = read;
            this.single = add + ", " + single;
            this.several = several;
        }
    }

    private SplittableRandom random = new SplittableRandom(Long.getLong("torc.seed", 1));
    private int size;
    private int refused;

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // short stack traces
    void aRefusedCommandLeavesItsKeysWhole(Family family) {
        playRounds(family, FIRST_ROUNDS);
    }

    @Nightly
    @ParameterizedTest
    @EnumSource
    @Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void keysStayWholeInMoreRounds(Family family) {
        assumeTrue(ROUNDS > FIRST_ROUNDS, "the short form has played all rounds");
        random = random.split();
        playRounds(family, ROUNDS - FIRST_ROUNDS);
    }

    private void playRounds(Family family, int rounds) {
        try (CommandFixture origin = new CommandFixture(CommandFixture.ALL_COMMANDS, 1, HEAP_BYTES);
                CommandFixture replica = new CommandFixture();
                TakenMemory most = new TakenMemory(origin.keyspace().pages())) {
            origin.keyspace().sink(change -> {
                KeyGuard guard = KeyGuard.replace(null); // the running command's rights do not apply to the copy
                ChangeReplay.apply(replica.keyspace(), change, new Key(), 0);
                KeyGuard.replace(guard);
            });
            for (int round = 0; round < rounds; round++) {
                size = SIZES[round % SIZES.length];
                most.leavePages(PAGES_FOR_FILLING);
                origin.run("del", "a", "b");
                for (int i = 0; i < 2 * size; i++) {
                    origin.run(words(family.add));
                }
                Cut snapshot = random.nextBoolean() ? beginSnapshot(origin.keyspace()) : null;
                for (int step = 0; step < STEPS; step++) {
                    most.leavePages(PAGES_FOR_READING);
                    play(family, origin, replica);
                }
                if (snapshot != null) {
                    snapshot.abandon();
                }
                origin.keyspace().freeDiscarded();
                origin.keyspace().check();
            }
        }
        assertThat(refused).isBetween(rounds, rounds * (STEPS - 1));
    }

    private void play(Family family, CommandFixture origin, CommandFixture replica) {
        int choice = random.nextInt(12);
        String[] words = words(choice == 0 ? family.several : choice == 1 ? FOR_KEYS : family.single);
        List<String> before = contents(family, origin);
        String reply;
        try (TakenMemory rest = new TakenMemory(origin.keyspace().pages())) {
            for (String key : List.of("a", "b")) {
                if (random.nextInt(4) > 0) {
                    rest.takeChunks(partitionOf(key, origin.keyspace()));
                }
            }
            rest.giveBackLast(random.nextInt(4));
            reply = origin.run(words);
        }
        String what = String.join(" ", words) + " answers " + reply;
        assertThat(what).doesNotContain("internal error");
        List<String> after = contents(family, origin);
        assertThat(contents(family, replica)).as("the replica, after %s", what).isEqualTo(after);
        if (reply.startsWith("-OOM") && choice > 0) {
            refused++;
            assertThat(after).as(what).isEqualTo(before);
        }
    }

    private static List<String> contents(Family family, CommandFixture commands) {
        return Stream.of("a", "b")
                .map(key -> commands.run("pexpiretime", key) + value(family, commands, key))
                .toList();
    }

    private static String value(Family family, CommandFixture commands, String key) {
        String reply = commands.run(family.read.replace("A", key).split(" "));
        if (reply.startsWith("-")) {
            assertThat(reply).contains("no such key");
        }
        // Each copy of a hash has its own order. A field and its value take four lines.
        return family != Family.HASH
                ? reply
                : reply.lines()
                        .skip(1)
                        .gather(Gatherers.windowFixed(4))
                        .map(List::toString)
                        .sorted()
                        .toList()
                        .toString();
    }

    /** Chooses one of some commands, and fills it in. */
    private String[] words(String commands) {
        String[] all = commands.split(", ");
        boolean swapped = random.nextBoolean();
        return Stream.of(all[random.nextInt(all.length)].split(" "))
                .map(word -> {
                    int n = random.nextInt(size + 3);
                    return switch (word) {
                        case "A", "B" -> word.equals("A") == swapped ? "b" : "a";
                        case "E" -> "e".repeat(n * 13 % 50) + n;
                        default -> word.replace("N", Integer.toString(n));
                    };
                })
                .toArray(String[]::new);
    }

    private static Partition partitionOf(String key, Keyspace keyspace) {
        try (NativeBuffer name = NativeBuffer.copyOf(key.getBytes(StandardCharsets.UTF_8))) {
            return keyspace.partitionOf(keyspace.hasher().hash(name.address(), key.length()));
        }
    }

    private static Cut beginSnapshot(Keyspace keyspace) {
        keyspace.lockAll();
        try {
            return new Cut(keyspace);
        } finally {
            keyspace.unlockAll();
        }
    }
}
