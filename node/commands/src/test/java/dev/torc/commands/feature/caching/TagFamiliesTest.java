package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Extension;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** INVALIDATE FAMILY, on a server and on a replica that repeats its effects. */
class TagFamiliesTest {
    private final CommandFixture commands = new CommandFixture();
    private final CommandFixture replica = new CommandFixture();

    @BeforeEach
    void follow() {
        commands.keyspace().sink(change -> ChangeReplay.apply(replica.keyspace(), change, new Key(), 0));
    }

    @AfterEach
    void close() {
        commands.close();
        replica.close();
    }

    @Test
    void aTagIsNoFamilyBecauseOfItsLowerHalf() {
        long tag = 0x1234_5678L << 32 | TagHash.ALL_FAMILIES;

        assertThat(TagHash.isFamily(tag)).isFalse();
        assertThat(TagHash.isFamily(TagHash.familyOf(tag))).isTrue();
        assertThat(TagHash.isFamily(TagHash.ALL_FAMILIES)).isTrue();
    }

    private String run(String words) {
        return commands.run(words.split(" "));
    }

    private List<String> existing(String... keys) {
        Stream.of(keys).forEach(key -> assertThat(replica.run("get", key)).isEqualTo(run("get " + key)));
        return Stream.of(keys)
                .filter(key -> run("exists " + key).equals(":1\r\n"))
                .toList();
    }

    @Test
    void aFamilyIsTheTextUpToTheFirstColon() {
        run("set a v tags 2 user:1 category:17");
        run("set b v tags 1 category:18:de");
        run("set c v tags 1 category");
        run("set d v tags 2 categories:17 user:category");
        run("set e v");
        run("invalidate family unused");
        assertThat(run("invalidate family category")).isEqualTo("+OK\r\n");
        run("set f v tags 1 category:17");
        assertThat(existing("a", "b", "c", "d", "e", "f")).containsExactly("d", "e", "f");

        Upkeep.sweep(commands);
        assertThat(run("dbsize")).isEqualTo(":3\r\n");
    }

    @Test
    void aStarEndsAllKeysWithTags() {
        run("set a v tags 1 user:1");
        run("set b v tags 1 page");
        run("set c v");
        run("invalidate family *");
        run("set d v tags 1 page");
        assertThat(existing("a", "b", "c", "d")).containsExactly("c", "d");
    }

    /** A key with so many tags keeps only narrow hashes, like one that an earlier version has stored. */
    @Test
    void aNarrowHashIsOfEveryFamily() {
        String tags =
                IntStream.range(0, Extension.TAGS_MAX).mapToObj(i -> "f:" + i).collect(Collectors.joining(" "));
        run("set k v tags " + Extension.TAGS_MAX + " " + tags);
        run("invalidate family f");
        assertThat(existing("k")).isEmpty();
    }

    @Test
    void aValueThatWasLoadingIsRefused() {
        String ofFamily = run("fetch a").split("\r\n", -1)[3];
        String ofOther = run("fetch b").split("\r\n", -1)[3];
        run("invalidate family category");
        String later = run("fetch c").split("\r\n", -1)[3];
        run("set a v tags 1 category:17 lease " + ofFamily);
        run("set b v tags 1 user:17 lease " + ofOther);
        run("set c v tags 1 category:17 lease " + later);
        assertThat(existing("a", "b", "c")).containsExactly("b", "c");
    }
}
