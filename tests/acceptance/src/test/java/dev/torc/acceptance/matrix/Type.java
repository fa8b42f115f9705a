package dev.torc.acceptance.matrix;

import static dev.torc.acceptance.matrix.Type.Family.BLOOM_FILTER;
import static dev.torc.acceptance.matrix.Type.Family.HASH;
import static dev.torc.acceptance.matrix.Type.Family.JSON;
import static dev.torc.acceptance.matrix.Type.Family.LIST;
import static dev.torc.acceptance.matrix.Type.Family.SET;
import static dev.torc.acceptance.matrix.Type.Family.SORTED_SET;
import static dev.torc.acceptance.matrix.Type.Family.STREAM;
import static dev.torc.acceptance.matrix.Type.Family.STRING;

import dev.torc.peers.Effort;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A type of value in one of its encodings. Commands are written as {@link Step} describes.
 *
 * @param encoding what OBJECT ENCODING must answer for the new value
 * @param build commands that create the value. A string's first one is SET, so that attributes can add options
 * @param edits commands that change the value while a path runs, and again after it
 */
record Type(String name, Family family, String encoding, String build, List<String> edits) {
    /** A time that no test reaches, in Unix milliseconds. */
    static final String FAR = "4102444800123";

    /** Types that the same commands read and change. */
    enum Family {
        STRING("GET $; MEMCACHED_RO $ 'mg $ f'; MEMCACHED_RO $ 'me $'", "APPEND $ ~9", "SETRANGE $ 2 ~3"),
        LIST("LRANGE $ 0 -1", "LPUSH $ ~9 12", "LSET $ -1 ~9", "LTRIM $ 1 -2"),
        SET("SMEMBERS $", "SADD $ ~9 12", "SREM $ e2 2"),
        SORTED_SET("ZRANGE $ 0 -1 WITHSCORES", "ZADD $ -inf ~9 2.5 e1", "ZINCRBY $ 0.1 e0", "ZPOPMAX $"),
        HASH("HGETALL $; HPEXPIRETIME $ FIELDS 4 e0 e1 e2 e3", "HSET $ ~9 ~9 e1 new", "HDEL $ e2"),
        STREAM("XINFO STREAM $ FULL COUNT 0", "XADD $ " + FAR + "-* g ~9", "XDEL $ 4-1", "XTRIM $ MINID 3"),
        // A dollar is the row's key, so paths have their older form.
        JSON(
                "JSON.GET $",
                "JSON.NUMINCRBY $ .n 3",
                "JSON.ARRAPPEND $ .a 7 \"x\"",
                "JSON.SET $ .o.new {\"p\":[true,null]}",
                "JSON.DEL $ .a[0]"),
        BLOOM_FILTER("BF.INFO $; BF.MEXISTS $ x y z" + times(60, " e#"), "BF.ADD $ x", "BF.MADD $ y z ~9 ~9");

        /** Commands that read the whole value. */
        final String reads;

        private final List<String> edits;

        Family(String reads, String... edits) {
            this.reads = reads;
            this.edits = List.of(edits);
        }
    }

    private static final String SPARSE = "SET $ HYLL\1; SETRANGE $ 16 \177\377; ";
    private static final String DENSE = "SET $ HYLL; SETRANGE $ 12303 \0; ";
    private static final String EXPIRING = "; HPEXPIREAT $ " + FAR + " FIELDS 2 e0 e1";

    /** Trees have several leaves. Huge values are longer than the longest piece that a path sends at once. */
    static final List<Type> ALL = List.of(
            type("empty string", STRING, "embstr", "SET $ ''"),
            type("small string", STRING, "embstr", "SET $ ~10"),
            type("edited string", STRING, "raw", "SET $ ~20; APPEND $ ~5"),
            type("integer", STRING, "int", "SET $ -9000000000", "INCR $", "DECRBY $ 7"),
            type("fraction", STRING, "embstr", "SET $ 1; INCRBYFLOAT $ 0.5", "INCRBYFLOAT $ 0.25"),
            type("large string", STRING, "raw", "SET $ ~40000"),
            type("huge string", STRING, "raw", "SET $ ~280000", "SETRANGE $ 270000 ~9", "APPEND $ ~9", "SETBIT $ 9 1"),
            type("bitmap", STRING, "raw", "SET $ ''; SETBIT $ 80000 1", "SETBIT $ 7 1", "BITFIELD $ INCRBY u8 99 1"),
            // A PFCOUNT by itself goes on during a hand-over, and does not store its estimate then.
            type("sparse HyperLogLog", STRING, "raw", SPARSE + "PFADD $ a b c", "PFADD $ x", "PFADD $ ~9; PFCOUNT $"),
            type("dense HyperLogLog", STRING, "raw", DENSE + "PFADD $" + times(20, " #"), "PFADD $ x y z"),
            type("small list", LIST, "listpack", "RPUSH $ a '' 1234 -5 ~30"),
            type("list in a tree", LIST, "listpack", "RPUSH $" + times(70, " # ~30")),
            type("huge list", LIST, "quicklist", "RPUSH $" + times(35, " ~8000")),
            type("set of integers", SET, "intset", "SADD $ 1 2 -70000 9000000000"),
            type("small set", SET, "listpack", "SADD $ e1 e2 '' 77 ~30"),
            type("set in a tree", SET, "hashtable", "SADD $" + times(70, " e# ~30")),
            type("huge set", SET, "hashtable", "SADD $ e2" + times(35, " ~8000")),
            type("small sorted set", SORTED_SET, "listpack", "ZADD $ 0.1 e0 1e300 e1 inf e2 -3 '' 7 ~30"),
            type("sorted set of integer scores", SORTED_SET, "listpack", "ZADD $" + times(6, " # e#")),
            type("sorted set in a tree", SORTED_SET, "skiplist", "ZADD $" + times(20, " #.5 e# # ~100")),
            type("huge sorted set", SORTED_SET, "skiplist", "ZADD $" + times(35, " # ~8000")),
            type("geo", SORTED_SET, "listpack", "GEOADD $ 13.4 52.5 a 2.3 48.9 b", "GEOADD $ 9 9 c", "GEODIST $ a c"),
            type("small hash", HASH, "listpack", "HSET $ e0 '' e1 12 e2 ~30 e3 x"),
            type("hash in a tree", HASH, "hashtable", "HSET $" + times(80, " e# ~70")),
            type("huge hash", HASH, "hashtable", "HSET $" + times(35, " e# ~8000")),
            type("small hash that expires", HASH, "listpackex", "HSET $" + times(5, " e# ~9") + EXPIRING),
            type("hash that expires in a tree", HASH, "hashtable", "HSET $" + times(80, " e# ~70") + EXPIRING),
            type("small stream", STREAM, "stream", "XADD $ 4-1 f ~9; XADD $ 5-1 f 12 g ''"),
            type("empty stream", STREAM, "stream", "XADD $ 5-1 f v; XDEL $ 5-1"),
            type("trimmed stream", STREAM, "stream", entries(40, "f ~70") + "; XTRIM $ MINID 2; XDEL $ 7-1 39-1"),
            type("huge stream", STREAM, "stream", entries(35, "f# ~8000")),
            type("small document", JSON, "raw", document(3, 9)),
            type("huge document", JSON, "raw", document(35, 8000)),
            type("Bloom filter that grows", BLOOM_FILTER, "raw", "BF.RESERVE $ 0.01 4; BF.MADD $ e0 e1 e2"),
            type("huge Bloom filter", BLOOM_FILTER, "raw", "BF.RESERVE $ 0.01 220000; BF.MADD $" + times(50, " e#")));

    /** Huge values take most of the time, so CI has only one huge string and one huge collection. */
    static List<Type> toRun() {
        return Effort.of(
                ALL.stream()
                        .filter(type -> !type.name.matches("huge (?!string|hash).*"))
                        .toList(),
                ALL);
    }

    /** @param edits none for those of the family */
    private static Type type(String name, Family family, String encoding, String build, String... edits) {
        return new Type(name, family, encoding, build, edits.length == 0 ? family.edits : List.of(edits));
    }

    /** Repeats a text, with the numbers from 0 on in place of {@code #}. */
    private static String times(int count, String text) {
        return IntStream.range(0, count)
                .mapToObj(i -> text.replace("#", Integer.toString(i)))
                .collect(Collectors.joining());
    }

    /** Returns the command for a document with an array of strings of random letters. */
    private static String document(int strings, int length) {
        Random random = new Random(length);
        return IntStream.range(0, strings)
                .mapToObj(_ -> new String(random.ints(length, 'a', 'z' + 1).toArray(), 0, length))
                .collect(Collectors.joining(
                        "\",\"", "JSON.SET $ . {\"n\":-9000000000,\"a\":[\"", "\"],\"o\":{\"f\":0.1}}"));
    }

    private static String entries(int count, String fields) {
        return times(count, "; XADD $ #-1 " + fields).substring(2);
    }
}
