package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFlag;
import dev.torc.commands.call.spec.Trait;
import dev.torc.peers.Large;
import dev.torc.store.Change;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Other regions hear that a client has declared a key changed, whether or not this region has the key. */
class DeclaredChangesTest {
    private static final String NULL = "$-1\r\n";

    /** Commands that declare the missing key {@code k} changed. An underscore is a blank within an argument. */
    private static final String TELLING = """
            append k v, bitfield k set u8 0 1, bitop and k a, decr k, decrby k 1, del k, del a k b, delex k,
            delex k ifeq v, delifeq k v, xdelex k ids 1 1-1,
            expire k 0, expireat k 1, geoadd k xx 1 1 m, georadius a 1 1 1 m store k,
            georadiusbymember a m 1 m store k, geosearchstore k a fromlonlat 1 1 byradius 1 m, getdel k,
            getex k exat 1, getset k v, hdel k f, hexpire k 0 fields 1 f, hexpireat k 1 fields 1 f,
            hgetdel k fields 1 f, hgetex k pxat 1 fields 1 f, hincrby k f 0, hincrbyfloat k f 0, hmset k f v,
            hpexpire k 0 fields 1 f, hpexpireat k 1 fields 1 f, hset k f v, hsetex k fxx fields 1 f v, incr k,
            incrby k 0, incrbyfloat k 0, increx k, linsert k before a b, lpush k a, lpushx k a, lrem k 0 a,
            ltrim k 1 0, mset k v, msetex 1 k v xx, pexpire k -1, pexpireat k 1, pfadd k, pfmerge k a, psetex k 9 v,
            rpush k a, rpushx k a, sadd k m, sdiffstore k a, set k v, set k v xx, set k v ifeq w, set k v pxat 1,
            setbit k 0 0, setex k 9 v, setrange k 0 v, sinterstore k a, smove k a m, smove a k m, sort a store k,
            srem k m, sunionstore k a, unlink k, xadd k nomkstream * f v, xdel k 1-1, xtrim k maxlen 0,
            zadd k xx 1 m, zdiffstore k 1 a, zincrby k 0 m, zinterstore k 1 a, zrangestore k a 0 1, zrem k m,
            zremrangebylex k - +, zremrangebyrank k 0 1, zremrangebyscore k 0 1, zunionstore k 1 a,
            memcached k delete_k, memcached k md_k, memcached k md_k_I, memcached k replace_k_0_0_1 v,
            memcached k append_k_0_0_1 v, memcached k cas_k_0_0_1_7 v, memcached k incr_k_1, memcached k touch_k_-1,
            memcached k set_k_0_-1_1 v, memcached k ms_k_1_MR v, memcached k ma_k, memcached k gat_-1_k,
            memcached k mg_k_T-1,
            json.del k, json.forget k $.a, json.merge k $ 1, json.mset k $ 1, json.set k $ 1, json.set k $ 1 xx,
            json.set k $.a 1 xx, json.set k $ 1 pxat 1,
            bf.add k a, bf.insert k items a, bf.madd k a, bf.reserve k 0.1 9,
            eval return_redis.call('del','k') 1 k""";

    /** Commands that say nothing of the missing key {@code k} or of the string {@code s}, or that fail. */
    private static final String SILENT = """
            json.arrappend k $ 1, json.arrinsert k $ 0 1, json.arrpop k, json.arrtrim k $ 0 0, json.clear k,
            json.numincrby k $ 1, json.nummultby k $ 1, json.numpowby k $ 1, json.set k $ 1 lease 1, json.set k $.a 1,
            json.strappend k "a", json.toggle k $,
            bf.insert k nocreate items a, bf.loadchunk k 1 x,
            bitfield s get u8 0, blmove k a left left 1, blmpop 1 1 k left, blpop k 1, brpop k 1, brpoplpush k a 1,
            bzmpop 1 1 k min, bzpopmax k 1, bzpopmin k 1, copy k s, entry apply k x, expire k 9,
            expireat k 9999999999, fetch k, getex k ex 9, hexpire k 9 fields 1 f, hgetex k ex 9 fields 1 f,
            hpersist k fields 1 f, hsetnx s f v, lmove k a left left, lmpop 1 k left, lpop k, lset k 0 v,
            migrate 127.0.0.1 port k 0 1, move k 1, msetnx s v, persist s, pfdebug getreg k, region merge k x,
            release k 1, rename k a, renamenx s s, restore k 0 x, restore-asking k 0 x, rpop k, rpoplpush k a,
            set s w nx, set k v lease 1, setnx s w, spop k, tag k t, xack k g 1-1, xautoclaim k g c 0 0,
            xclaim k g c 0 1-1, xgroup create k g 0, xgroup createconsumer k g c, xgroup delconsumer k g c,
            xgroup destroy k g, xgroup setid k g 0, xsetid k 1-1, zmpop 1 k min, zpopmax k, zpopmin k, hdel s f,
            xackdel k g ids 1 1-1, xcfgset k idmp-maxsize 1, xidmprecord k p m 1-1, xnack k g fail ids 1 1-1,
            memcached s add_s_0_0_1 v, memcached k touch_k_9, memcached k gat_9_k, memcached k mg_k_N9,
            memcached s ms_s_1_ME v""";

    private final Region eu = new Region("eu", "region-replicate", "r:*");
    private final Region us = new Region("us", "region-replicate", "r:*");
    private final Set<String> told = new LinkedHashSet<>();
    private final List<Change.Effect> effects = new ArrayList<>();

    @BeforeEach
    void allowScripts() {
        eu.commands.server().process(new FakeProcess());
    }

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    static Stream<String> telling() {
        return Stream.of(TELLING.split(",\\s+"));
    }

    static Stream<String> silent() {
        return Stream.of(SILENT.split(",\\s+"));
    }

    /** Runs a command, and notes the keys that a relay would find in the journal. */
    private String run(CommandFixture server, String command) {
        server.keyspace().sink(change -> {
            if (change.db() == 0 && change.cause() == Change.Cause.COMMAND && !change.isLoad()) {
                told.add(new String(change.keyToArray(), StandardCharsets.ISO_8859_1));
                effects.add(change.effect());
            }
        });
        return server.run(Stream.of(command.split(" "))
                .map(word -> word.replace('_', ' '))
                .toArray(String[]::new));
    }

    private void runAndTell(String command) {
        assertThat(run(eu.commands, command)).doesNotStartWith("-");
        told.forEach(key -> eu.tell(us, key));
    }

    @Test
    void everyCommandThatWritesKeysHasAnExample() {
        List<String> examples = Stream.concat(telling(), silent()).toList();
        List<String> forgotten = eu.commands.server().commands().table().all().stream()
                .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().stream()))
                .filter(CommandSpec::isWrite)
                .filter(spec -> spec.keySpecs().stream().anyMatch(keys -> !keys.has(KeyFlag.RO)))
                .map(spec -> spec.fullName().replace('|', ' ') + " ")
                .filter(name -> examples.stream().noneMatch(example -> example.startsWith(name)))
                .toList();

        assertThat(forgotten)
                .as("commands to add to TELLING, or to SILENT with the trait %s", Trait.TENTATIVE)
                .isEmpty();
    }

    @Large
    @ParameterizedTest
    @MethodSource("telling")
    void anotherRegionForgetsAKeyThatThisOneNeverHad(String command) {
        us.run("set k old");

        runAndTell(command);

        assertThat(us.run("exists k")).isEqualTo(":0\r\n");
    }

    @Test
    void aRegionThatCountsOnFromAReplacedValueIsToldTheKeyAgain() {
        us.run("set r:k 1");
        String older = us.event("r:k");
        eu.merge("r:k", older);
        us.run("set r:k 100");
        eu.commands.advance(1);
        eu.run("incr r:k");
        run(us.commands, "ping");

        us.merge("r:k", older);
        assertThat(told).as("after an event that is only late").isEmpty();
        eu.tell(us, "r:k");

        assertThat(told).containsExactly("r:k");
    }

    @Large
    @ParameterizedTest
    @MethodSource("silent")
    void aCommandThatDeclaresNothingIsNotTold(String command) {
        eu.run("set s v");

        run(eu.commands, command);

        assertThat(told).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "hset k g 2, hset k f 1 g 2, hdel k f",
        "sadd k a, sadd k b, sadd k a",
        "set k v, set k w, set k v",
        "set k v, set k w, delex k ifeq w",
        "set k v, set k v, memcached k md_k_I"
    })
    void aWriteThatLeavesTheValueHereAsItIsIsTold(String here, String there, String command) {
        eu.run(here);
        us.run(there);

        runAndTell(command);

        assertThat(us.run("exists k")).isEqualTo(":0\r\n");
    }

    @Test
    void aTransactionTellsItsMissingKeys() {
        eu.run("multi");
        eu.run("del a");
        eu.run("srem b m");

        run(eu.commands, "exec");

        assertThat(told).containsExactly("a", "b");
    }

    @Test
    void aWriteWithAnEffectGetsNoSecondOne() {
        run(eu.commands, "set k v");
        run(eu.commands, "mset a 1 b 2");
        run(eu.commands, "del k");

        assertThat(effects).hasSize(4);
    }

    @Test
    void aDeclarationLeavesAWatchedKeyUntouched() {
        eu.run("sadd k a");
        eu.run("watch k gone");
        run(eu.commands, "sadd k a");
        run(eu.commands, "del gone");
        eu.run("multi");

        assertThat(eu.run("exec")).isEqualTo("*0\r\n");
        assertThat(effects).containsExactly(Change.Effect.EXPIRE_AT, Change.Effect.DELETE);
    }

    @Test
    void otherDatabasesAndServersWithoutARegionDeclareNothing() {
        eu.run("select 1");
        eu.commands.keyspace().sink(change -> effects.add(change.effect()));
        eu.run("del k");
        try (CommandFixture alone = new CommandFixture()) {
            run(alone, "del k");
        }

        assertThat(effects).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"del r:k", "getdel r:k", "expire r:k 0", "set r:k new xx", "memcached r:k delete_r:k"})
    void aMissingReplicatedKeyIsDeletedEverywhere(String command) {
        us.run("set r:k old");
        String late = us.event("r:k");
        eu.commands.advance(1);

        runAndTell(command);
        eu.merge("r:k", late);

        assertThat(us.run("get r:k")).isEqualTo(NULL);
        assertThat(eu.run("get r:k")).isEqualTo(NULL);
    }

    @ParameterizedTest
    @CsvSource({
        "hset r:k a 1 b 2, hdel r:k a, hlen r:k",
        "hset r:k a 1 b 2, hgetdel r:k fields 1 a, hlen r:k",
        "hset r:k a 1 b 2, hexpire r:k 0 fields 1 a, hlen r:k",
        "sadd r:k a b, srem r:k a, scard r:k",
        "zadd r:k 1 a 2 b, zrem r:k a, zcard r:k"
    })
    void aMissingElementOfAReplicatedKeyIsRemovedEverywhereAndNoOther(String there, String command, String count) {
        us.run(there);
        eu.commands.advance(1);

        runAndTell(command);
        us.tell(eu, "r:k");

        assertThat(us.run(count)).isEqualTo(":1\r\n");
        assertThat(eu.run(count)).isEqualTo(":1\r\n");
    }

    @Test
    void theStaleMarkOfAReplicatedKeyReachesOtherRegions() {
        us.run("set r:k v");
        us.tell(eu, "r:k");

        runAndTell("memcached r:k md_r:k_I");

        assertThat(us.commands.run("memcached", "r:k", "mg r:k")).contains(" X");
    }
}
