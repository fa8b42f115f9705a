package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server replies in the same way with and without the proxy, even to invalid requests. */
@Large
@Timeout(60)
class SameRepliesTest {
    private static final String[] COMMANDS = {
        "GET",
        "GET a",
        "GET a b",
        "SET a",
        "SET a 1",
        "SET a 1 EX x",
        "set a 2 nx",
        "SET a 3 GET",
        "INCR a",
        "APPEND a x",
        "MGET",
        "MGET a",
        "MGET a b a nothing",
        "MSET",
        "MSET a",
        "MSET a 1 b",
        "MSET a 1 b 2",
        "MSETNX a 1 c 2",
        "DEL",
        "DEL a",
        "DEL a b c",
        "EXISTS a a b",
        "TOUCH a",
        "UNLINK b",
        "RENAME a b",
        "RENAME nothing b",
        "COPY b a",
        "DBSIZE",
        "DBSIZE x",
        "KEYS zz*",
        "KEYS",
        "RANDOMKEY x",
        "SCAN 0 COUNT 1000 MATCH z*",
        "SCAN x",
        "TYPE a",
        "TTL a",
        "XADD s 1-1 f 1",
        "XADD s 1-1 f 1",
        "XRANGE s - +",
        "XREAD STREAMS s 0",
        "XREAD BLOCK 1 STREAMS s $",
        "XREAD STREAMS s",
        "XGROUP CREATE s g 0",
        "XREADGROUP GROUP g c STREAMS s >",
        "XACK s g 1-1",
        "XINFO GROUPS s",
        "HSET h f 1 g 2",
        "HGETALL h",
        "HGET h f",
        "HGET a f",
        "HINCRBYFLOAT h f 0.5",
        "LPUSH l 1 2 3",
        "LRANGE l 0 -1",
        "RPOP l",
        "LPOP l 2",
        "SADD s 1 2 3",
        "SMEMBERS nothing",
        "SINTERCARD 1 s",
        "SINTERCARD x s",
        "SUNIONSTORE u s s",
        "ZADD z 1 a 2 b",
        "ZRANGE z 0 -1 WITHSCORES",
        "ZSCORE z a",
        "ZUNIONSTORE y 1 z",
        "ZUNIONSTORE y 9 z",
        "ZMSCORE z a x",
        "EVAL",
        "EVAL x",
        "EVAL return{1,'a'} 0",
        "EVAL return(KEYS[1]) 1 a",
        "EVAL return(KEYS[1]) 5 a",
        "EVALSHA x 0",
        "BLPOP l",
        "BLPOP l x",
        "BLPOP l 0.01",
        "BLPOP nothing 0.01",
        "BLMOVE l l LEFT RIGHT 0.01",
        "XADD x 1-1 f v",
        "XRANGE x - +",
        "XREAD COUNT 1 STREAMS x 0",
        "XREAD BLOCK 10 STREAMS x $",
        "XREAD STREAMS x",
        "XLEN x",
        "OBJECT ENCODING a",
        "OBJECT",
        "OBJECT NO a",
        "SORT l",
        "SORT l STORE m",
        "GETRANGE a 0 0",
        "SETBIT bits 7 1",
        "BITFIELD bits GET u8 0",
        "PFADD p 1",
        "PFCOUNT p",
        "GEOADD g 13.36 38.11 P",
        "GEOPOS g P",
        "DUMP nothing",
        "MULTI",
        "MULTI",
        "EXEC",
        "DISCARD",
        "WATCH a",
        "UNWATCH",
        "GET a",
        "INCR l",
        "NOSUCH",
        "NOSUCH a b",
        "PING",
        "PING x",
        "PING x y",
        "ECHO x",
        "ECHO",
        "SELECT 1",
        "SELECT 0",
        "SELECT 99",
        "SELECT x",
        "PUBLISH c m",
        "SPUBLISH c m",
        "AUTH x",
        "AUTH",
        "HELLO 4",
        "HELLO x",
        "CLIENT GETNAME",
        "CLIENT SETNAME me",
        "CLIENT SETNAME",
        "READONLY",
        "TIME x",
        "WAIT",
        "FLUSHDB ASYNC",
        "FLUSHALL x",
        "SCRIPT EXISTS x",
        "OBJECT FREQ a",
        "LCS a b",
        "COMMAND COUNT x",
        "RESET"
    };

    /** Commands that would change a node's connection, which other clients use, too. */
    private static final Pattern REFUSED_IN_MULTI = Pattern.compile("AUTH|CLIENT|HELLO|READONLY|SELECT");

    private static final Set<String> ENDS_OF_MULTI = Set.of("EXEC", "DISCARD", "RESET");

    @Test
    void repliesAreTheSameWithAndWithoutTheProxy(@TempDir Path directory) throws Exception {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        Set<String> differences = new TreeSet<>();
        try (RedisServer alone =
                        RedisServer.startNewer(Files.createDirectory(directory.resolve("alone")), "--save", "");
                RedisServer behind =
                        RedisServer.startNewer(Files.createDirectory(directory.resolve("behind")), "--save", "");
                ProxyServer proxy = TestProxy.to(behind.port())) {
            for (int run = 0; run < 20; run++) {
                try (TestClient direct = new TestClient(alone.port());
                        TestClient through = new TestClient(proxy.port())) {
                    String version = run % 2 == 0 ? "HELLO 2" : "HELLO 3";
                    direct.say(version);
                    through.say(version);
                    boolean inMulti = false;
                    for (int i = 0; i < 100; i++) {
                        String line = COMMANDS[run == 0 ? i : random.nextInt(COMMANDS.length)];
                        if (inMulti && REFUSED_IN_MULTI.matcher(line).lookingAt()) {
                            continue;
                        }
                        inMulti = line.equals("MULTI") || inMulti && !ENDS_OF_MULTI.contains(line);
                        String got = through.say(line);
                        String wanted = direct.say(line);
                        if (!got.equals(wanted)) {
                            differences.add(line + ": " + got + "instead of " + wanted);
                        }
                    }
                }
            }
        }
        assertThat(differences).as("seed %d", seed).isEmpty();
    }
}
