package dev.torc.commands.data.key;

import static dev.torc.commands.data.key.EntryServer.OK;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands for keys of all types meet opaque values. */
class OpaqueKeysTest {
    /** Where the value begins in an effect of a key with one letter. */
    private static final int VALUE = 25;

    @AutoClose
    private final EntryServer source = new EntryServer();

    @AutoClose
    private final EntryServer target = new EntryServer();

    private List<String> pieces() {
        assertThat(source.run("json.set k . [\"" + "x".repeat(600_000) + "\"]")).isEqualTo(OK);
        return source.get("k");
    }

    @ParameterizedTest
    @CsvSource({"json.set k . 7, ReJSON-RL", "bf.add k item, MBbloom--"})
    void itHasItsOwnTypeForAllCommands(String making, String type) {
        source.run(making);
        source.run("rpush list k");
        String payload = source.run("dump k");

        assertThat(source.run("type k")).isEqualTo("+" + type + "\r\n");
        assertThat(source.run("scan 0 count 1000 type " + type)).endsWith("*1\r\n$1\r\nk\r\n");
        assertThat(source.run("scan 0 count 1000 type string")).endsWith("*0\r\n");
        assertThat(source.run("object encoding k")).isEqualTo("$3\r\nraw\r\n");
        assertThat(source.run("memory usage k")).matches(":[1-9]\\d*\r\n");
        assertThat(source.run("mget k")).isEqualTo("*1\r\n$-1\r\n");
        assertThat(source.run("sort list by nosort get *")).isEqualTo("*1\r\n$-1\r\n");
        for (String line :
                ("get k;append k x;setrange k 1 x;strlen k;incr k;getdel k;set k v get;setbit k 9 1;pfadd k x;"
                                + "bitop not d k;lpush k x;hget k f;sadd k x;sunion k;zunion 1 k;xlen k;sort k;geopos k m")
                        .split(";")) {
            assertThat(source.run(line)).as(line).startsWith("-WRONGTYPE");
        }
        List.of("copy k a", "rename a b", "move b 1", "select 1").forEach(source::run);
        assertThat(source.run("dump b")).isEqualTo(payload);
        assertThat(source.run("set b text")).isEqualTo(OK);
        assertThat(source.run("get b")).isEqualTo("$4\r\ntext\r\n");
        source.assertSound("b");
    }

    @Test
    void aValueIsServedOnlyAfterItsLastPiece() {
        List<String> pieces = pieces();
        for (String piece : pieces.subList(0, pieces.size() - 1)) {
            assertThat(target.apply("k", piece)).isEqualTo(OK);
            assertThat(target.run("json.get k")).startsWith("-ERR only some pieces");
            assertThat(target.run("dump k")).isEqualTo("$-1\r\n");
            assertThat(target.apply("copy", String.join("", target.get("k")))).isEqualTo(OK);
            assertThat(target.run("json.get copy")).startsWith("-ERR only some pieces");
        }

        assertThat(target.apply("k", pieces.getLast())).isEqualTo(OK);

        assertThat(target.run("json.get k")).isEqualTo(source.run("json.get k"));
    }

    @Test
    void aValueThatFailsItsCheckAfterTheLastPieceIsDeleted() {
        source.run("bf.reserve k 0.01 500000");
        List<String> pieces = source.get("k");
        String first = pieces.getFirst();
        target.apply("k", first.substring(0, VALUE + 1) + "\377".repeat(first.length() - VALUE - 1));

        assertThat(target.apply("k", String.join("", pieces.subList(1, pieces.size()))))
                .startsWith("-MISFIT");

        assertThat(target.run("exists k")).isEqualTo(":0\r\n");
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void aWholeValueMustBeginWithItsTypeAndPassItsCheck(int kept) {
        String set = source.effectsOf("json.set k . [1,2,3]");

        assertThat(target.apply("k", set.substring(0, VALUE + kept) + "\377".repeat(set.length() - VALUE - kept)))
                .startsWith("-ERR bad effects");
    }

    @Test
    void aPatchFitsOnlyTheValueThatItWasMadeFor() {
        String set = source.effectsOf("bf.reserve k 0.01 1000");
        String patch = source.effectsOf("bf.add k item");

        assertThat(target.apply("k", patch)).startsWith("-MISFIT");
        for (String other : List.of("set k v", "json.set k . 1", "rpush k v", "bf.reserve k 0.01 99")) {
            target.run(other);
            assertThat(target.apply("k", patch)).as(other).startsWith("-MISFIT");
            assertThat(target.run("del k")).isEqualTo(":1\r\n");
        }
        target.apply("k", set);
        assertThat(target.apply("k", patch)).isEqualTo(OK);
        assertThat(target.run("dump k")).isEqualTo(source.run("dump k"));
    }

    @Test
    void aShortPatchThatGrowsAValueNeedsRoomForIt() {
        source.run("bf.reserve k 0.01 20000000");
        String grow = source.get("k").get(1);
        target.apply("k", source.get("k").getFirst());
        assertThat(target.run("config set maxmemory-policy noeviction maxmemory 16mb"))
                .isEqualTo(OK);

        assertThat(target.apply("k", grow)).startsWith("-OOM");
        assertThat(target.run("set small v")).isEqualTo(OK);
    }
}
