package dev.torc.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.server.DataDigest;
import dev.torc.peers.Nightly;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Extension;
import dev.torc.store.KeyGuard;
import dev.torc.store.Keyspace;
import dev.torc.store.Origin;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replaying all changes that the sink has received gives the same data, whatever commands, expiry and eviction did.
 * DEBUG DIGEST and each key's expiry are compared. Several changes of one command must be one group.
 */
class ReplayTest {
    private static final int COMMANDS = 24_000;
    private static final int CHECK_EVERY = 6_000;
    private static final int KEYS = 300;

    private final Map<Change.Cause, Integer> heard = new EnumMap<>(Change.Cause.class);

    /** The event of a key that another region has deleted. */
    private static final char NO_VALUE = 2;

    /** How many changes of the running command were outside of a group, apart from marking a key as built. */
    private int ungrouped;

    @Nightly
    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4})
    void changesReplayedGiveTheSameDigestWithMoreSeeds(long seed) {
        changesReplayedGiveTheSameDigest(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = 1)
    void changesReplayedGiveTheSameDigest(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        try (CommandFixture origin = new CommandFixture();
                CommandFixture replica = new CommandFixture()) {
            origin.keyspace().sink(change -> {
                heard.merge(change.cause(), 1, Integer::sum);
                boolean isOnlyOrigin = change.effect() == Change.Effect.EXTEND
                        && Extension.originOf(change.extension()) == Origin.BUILT
                        && !Extension.hasClientData(change.extension());
                ungrouped += change.cause() == Change.Cause.COMMAND && !origin.isGrouping() && !isOnlyOrigin ? 1 : 0;
                KeyGuard guard = KeyGuard.replace(null); // the running command's rights do not apply to the copy
                ChangeReplay.apply(replica.keyspace(), change, new Key(), 0);
                KeyGuard.replace(guard);
            });
            origin.run("config", "set", "regions", "eu=1", "region", "eu");
            for (int i = 1; i <= COMMANDS; i++) {
                String[] words = command(random, origin.nowMs());
                ungrouped = 0;
                String reply = origin.run(words);
                if (origin.client().postponed()) { // a write to a full server waits for flushed memory
                    origin.keyspace().freeDiscarded();
                    origin.client().resumed();
                    reply = origin.run(words);
                }
                assertThat(reply)
                        .as("seed %d, command %d: %s", seed, i, String.join(" ", words))
                        .doesNotContain("internal error");
                assertThat(ungrouped)
                        .as("changes outside of a group, seed %d, command %d: %s", seed, i, String.join(" ", words))
                        .isLessThanOrEqualTo(1);
                origin.advance(random.nextInt(5));
                background(origin, random);
                if (i % CHECK_EVERY == 0) {
                    compare(origin, replica, "seed " + seed + ", command " + i);
                }
            }
            assertThat(heard).as("causes").containsKeys(Change.Cause.values());
        }
    }

    private static void background(CommandFixture commands, SplittableRandom random) {
        Keyspace keyspace = commands.keyspace();
        int number = random.nextInt(keyspace.partitions());
        keyspace.expireSome(number, commands.nowMs(), 20);
        keyspace.partition(number).lock();
        keyspace.partition(number).memory().compact(8);
        keyspace.partition(number).freeDiscarded(1);
        keyspace.partition(number).unlock();
        if (random.nextInt(50) == 0) {
            // As while CLIENT PAUSE is on, and for a moment after: keys whose time has passed count as absent and stay.
            keyspace.hold(Keyspace.Hold.PAUSE, random.nextBoolean());
        }
        if (random.nextInt(500) == 0) {
            EvictionPolicy[] policies = EvictionPolicy.values();
            keyspace.memory().evictionPolicy(policies[random.nextInt(policies.length)], 5, 10, 1, commands.nowMs());
            keyspace.memory().maxmemory(random.nextBoolean() ? 0 : 40_000 + random.nextInt(40_000));
        }
    }

    private static void compare(CommandFixture origin, CommandFixture replica, String when) {
        origin.keyspace().hold(Keyspace.Hold.PAUSE, false);
        while (origin.keyspace().memory().evictSome(1000, origin.nowMs(), () -> 1)) {}
        for (int p = 0; p < origin.keyspace().partitions(); p++) {
            origin.keyspace().expireSome(p, origin.nowMs(), Integer.MAX_VALUE);
        }
        assertThat(digest(replica)).as(when).isEqualTo(digest(origin));
        assertThat(expiries(replica)).as(when).isEqualTo(expiries(origin));
        assertThat(expiries(origin)).as("keys, %s", when).isNotEmpty();
    }

    private static String digest(CommandFixture commands) {
        commands.keyspace().lockAll();
        try {
            return new DataDigest().ofEverything(commands.keyspace(), Long.MIN_VALUE);
        } finally {
            commands.keyspace().unlockAll();
        }
    }

    /** Returns every key of the first databases with its expiry, because the digest only tells whether there is one. */
    private static List<String> expiries(CommandFixture commands) {
        List<String> lines = new ArrayList<>();
        for (int db = 0; db < 3; db++) {
            for (int key = 0; key < KEYS; key++) {
                commands.run("select", Integer.toString(db));
                String at = commands.run("pexpiretime", "k" + key);
                if (!at.equals(":-2\r\n")) {
                    lines.add(db + " k" + key + " " + at);
                }
            }
        }
        commands.run("select", "0");
        for (int key = 40; key < 50; key++) {
            lines.add("fields of k" + key + " "
                    + commands.run("dump", "k" + key)); // they are in the order of their times
        }
        return lines;
    }

    // ---- commands

    /**
     * Returns a random command on a collection. Some keys of each type are used much, so that they outgrow the packed
     * form.
     */
    private static String collectionCommand(SplittableRandom random) {
        String type = List.of("h", "l", "s", "z", "f").get(random.nextInt(5));
        String k = "k" + "hlszf".indexOf(type) + (random.nextInt(4) == 0 ? random.nextInt(10) : 0);
        String l = "k" + "hlszf".indexOf(type) + random.nextInt(10);
        String a = "a".repeat(random.nextInt(30)) + random.nextInt(700);
        String b = Integer.toString(random.nextInt(700));
        int n = random.nextInt(5);
        return switch (type + random.nextInt(10)) {
            case "h0", "h1", "h2", "h3", "h4" -> "hset " + k + " " + a + " " + b + " " + b + " " + a;
            case "h5" -> "hdel " + k + " " + b + " " + a;
            case "h6" -> "hincrby " + k + " n" + n + " " + b;
            case "h7" -> "hincrbyfloat " + k + " n" + n + " 0.5";
            case "h8" -> "hsetnx " + k + " " + b + " " + a;
            case "f0", "f1" -> "hsetex " + k + " px " + b + n + " fields 2 " + a + " " + b + " " + b + " " + a;
            case "f2" -> "hset " + k + " " + a + " " + b + " " + b + " " + a;
            case "f3" -> "hpexpire " + k + " " + b + " fields 2 " + a + " " + b;
            case "f4" -> "hgetex " + k + " px " + b + " fields 1 " + b;
            case "f5" -> "hpersist " + k + " fields 2 " + a + " " + b;
            case "f6" -> "hgetdel " + k + " fields 2 " + a + " " + b;
            case "f7" -> "hincrby " + k + " n" + n + " " + b;
            case "f8" -> n == 0 ? "hgetall " + k : "hexpire " + k + " " + n + " fields 1 n" + n;
            case "l0", "l1" -> "rpush " + k + " " + a + " " + b;
            case "l2", "l3" -> "lpush " + k + " " + a + " " + b;
            case "l4" -> "lpop " + k + " " + n;
            case "l5" -> "lmove " + k + " " + l + " left right";
            case "l6" -> "linsert " + k + " before " + b + " " + a;
            case "l7" -> "lrem " + k + " " + n + " " + b;
            case "l8" -> n == 0 ? "ltrim " + k + " 3 -4" : "lset " + k + " " + n + " " + a;
            case "s0", "s1", "s2", "s3" -> "sadd " + k + " " + a + " " + b;
            case "s4" -> "spop " + k + " " + n;
            case "s5" -> "smove " + k + " " + l + " " + b;
            case "s6" -> "srem " + k + " " + a + " " + b;
            case "s7" -> "sunionstore " + l + " " + k + " " + l;
            case "s8" -> "sinterstore " + l + " " + k + " " + l;
            case "z0", "z1", "z2", "z3" -> "zadd " + k + " " + b + " " + a + " 0.5 " + b;
            case "z4" -> "zincrby " + k + " " + n + " " + b;
            case "z5" -> "zpopmin " + k + " " + n;
            case "z6" -> "zremrangebyscore " + k + " " + b + " " + b;
            case "z7" -> "zunionstore " + l + " 2 " + k + " " + l;
            case "z8" -> "zrem " + k + " " + a + " " + b;
            default -> n == 0 ? "del " + k : n == 1 ? "pexpire " + k + " 500" : "copy " + k + " " + l + " replace";
        };
    }

    private static String documentCommand(SplittableRandom random) {
        String k = "k" + random.nextInt(KEYS / 30);
        String text = "\"" + "v".repeat(random.nextInt(300)) + "\"";
        return switch (random.nextInt(10)) {
            case 0 -> "del " + k;
            case 1, 2 -> "json.set " + k + " $ {\"n\":1,\"l\":[],\"s\":" + text + "} nx";
            case 3 -> "json.numincrby " + k + " $..n " + random.nextInt(100_000);
            case 4 -> "json.arrappend " + k + " $.l " + text + " {\"n\":0}";
            case 5 -> "json.arrpop " + k + " $.l " + random.nextInt(3);
            case 6 -> "json.strappend " + k + " $.s " + text;
            case 7 -> "json.merge " + k + " $ {\"x\":null,\"s\":" + text + "}";
            case 8 -> "json.mset " + k + " $.x " + text + " " + k + " $.n 0";
            default -> "json.del " + k + " $.l[::2]";
        };
    }

    private static String[] command(SplittableRandom random, long nowMs) {
        if (random.nextInt(10) == 0) {
            return documentCommand(random).split(" ", -1);
        }
        if (random.nextBoolean()) {
            return collectionCommand(random).split(" ", -1);
        }
        String k = "k" + random.nextInt(KEYS);
        String l = "k" + random.nextInt(KEYS);
        String n = Integer.toString(random.nextInt(2_000));
        String at = Long.toString(nowMs + random.nextInt(3_000) - 20);
        String v = random.nextBoolean() ? n : "v".repeat(random.nextInt(300));
        String line = switch (random.nextInt(49)) {
            case 48 -> "region merge " + k + " " + NO_VALUE;
            case 0, 1, 2, 3, 4 -> "set " + k + " " + v;
            case 5 -> "set " + k + " " + v + " keepttl";
            case 6 -> "set " + k + " " + v + " nx px 700";
            case 7 -> "set " + k + " " + v + " xx get pxat " + at;
            case 8 -> "setex " + k + " 1 " + v;
            case 9 -> "psetex " + k + " 900 " + v;
            case 10 -> "setnx " + k + " " + v;
            case 11 -> "getset " + k + " " + v;
            case 12 -> "getdel " + k;
            case 13 -> "getex " + k + " px " + n + 1;
            case 14 -> "getex " + k + " persist";
            case 15 -> "getex " + k + " pxat " + at;
            case 16 -> "append " + k + " " + v;
            case 17 -> "setrange " + k + " " + random.nextInt(400) + " " + v;
            case 18 -> "incr " + k;
            case 19 -> "decrby " + k + " " + n;
            case 45 -> "increx " + k + " ubound " + n + " px " + n + 1 + (random.nextBoolean() ? " enx" : " saturate");
            case 46 -> "msetex 2 " + k + " " + v + " " + l + " " + n + " px " + n + 1;
            case 20 -> "incrbyfloat " + k + " 0." + n;
            case 21 -> "mset " + k + " " + v + " " + l + " " + n;
            case 22 -> "msetnx " + k + " " + v + " " + l + " " + n;
            case 23, 24 -> "del " + k + " " + l;
            case 25 -> "unlink " + k;
            case 26, 27 -> "pexpire " + k + " " + n;
            case 28 -> "expire " + k + " " + random.nextInt(-1, 4) + " gt";
            case 29 -> "pexpireat " + k + " " + at + " lt";
            case 30 -> "expireat " + k + " " + nowMs / 1000;
            case 31 -> "persist " + k;
            case 32 -> "rename " + k + " " + l;
            case 33 -> "renamenx " + k + " " + l;
            case 34 -> "copy " + k + " " + l;
            case 35 -> "copy " + k + " " + l + " db " + random.nextInt(3) + " replace";
            case 36 -> "move " + k + " " + random.nextInt(3);
            case 37 -> "sort missing store " + k;
            case 38 -> "touch " + k;
            case 39 -> "scan 0 count 50";
            case 40 -> "randomkey";
            case 41 -> "select " + random.nextInt(3);
            case 42 -> random.nextInt(100) == 0 ? "swapdb 0 " + random.nextInt(3) : "get " + k;
            case 43 -> random.nextInt(200) == 0 ? "flushdb" : "mget " + k + " " + l;
            case 44 -> random.nextInt(800) == 0 ? "flushall async" : "ttl " + k;
            default -> "exists " + k + " " + l;
        };
        return line.split(" ", -1);
    }
}
