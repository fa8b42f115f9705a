package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.Origins;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyClassTest {
    private RunningServer server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = RunningServer.plain(
                directory, "appendonly yes", "enable-debug-command yes", "maxmemory-spared-keys spared");
    }

    @BeforeEach
    void empty() {
        server.client().expect("FLUSHALL");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    /**
     * "lua" runs the rest as a script's command, and "mc" as a memcached request whose last word is its data. BIG
     * stands for a value that is too large for a lock.
     */
    private void run(String steps) {
        for (String step : steps.split("; ", -1)) {
            String line = step.replace("BIG", "x".repeat(Origins.SMALL_BYTES + 1))
                    .replaceFirst("^lua ", "eval redis.call(unpack(ARGV)) 1 k ");
            if (line.startsWith("mc ")) {
                assertThat(memcached(line.substring(3))).as(step).doesNotContain("ERROR", "NOT_");
            } else {
                server.client().expect(line.split(" "));
            }
        }
    }

    private String memcached(String request) {
        int data = request.lastIndexOf(' ');
        RespReply reply = List.of("incr", "mg", "ma").contains(request.substring(0, request.indexOf(' ')))
                ? server.client().expect("MEMCACHED", "k", request)
                : server.client().expect("MEMCACHED", "k", request.substring(0, data), request.substring(data + 1));
        return reply.text();
    }

    private String keyClass() {
        return server.client().expect("TORC", "CLASS", "k").text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set k v                                              | cache-entry
            set k 123                                            | cache-entry
            mc ms k 1 v                                          | cache-entry
            setex k 100 v                                        | cache-entry
            mset k 1                                             | cache-entry
            set k BIG nx                                         | cache-entry
            watch k; multi; set k v; exec                        | short-lived
            watch k; multi; exec; multi; set k v; exec           | cache-entry
            lua set k BIG                                        | cache-entry
            set k v nx tags 1 t                                  | cache-entry
            set k v nx px 9000 fresh 1000                        | cache-entry
            incr k; set k 5                                      | cache-entry
            incr k; expire k 100; set k 5 keepttl                | cache-entry
            set k v nx; msetex 1 k v keepttl                     | cache-entry
            hset k f v; expire k 100                             | cache-entry
            hset k f 1; hincrby k f 1; expire k 100              | cache-entry
            lua hset k f BIG; lua expire k 100                   | cache-entry
            hsetex k ex 100 fields 1 f v                         | cache-entry
            hset k f v g v; hexpire k 100 fields 2 f g           | cache-entry
            hset k f v g v; hexpire k 100 fields 1 f; hdel k g   | cache-entry
            hsetex k ex 100 fields 1 f v; hset k g v             | state
            hsetex k ex 100 fields 1 f v; hset k f w             | state
            hsetex k ex 100 fields 1 f v; hpersist k fields 1 f  | state
            hset k f v g v; hexpire k 100 fields 1 f             | state
            hincrby k f 1; hexpire k 100 fields 1 f              | short-lived
            hincrby k f 1; hexpire k 100 fields 1 f; hset k g v  | state
            json.set k $ 1; expire k 100                         | cache-entry
            set k token nx px 9000                               | short-lived
            set k token nx px 9000; set k token xx px 9000       | short-lived
            set k token nx px 9000; pexpire k 20000              | short-lived
            set k a; set k b ifeq a                              | short-lived
            setnx k v                                            | short-lived
            setnx k 1; getset k 2                                | short-lived
            msetnx k v                                           | short-lived
            msetex 1 k v nx ex 100                               | short-lived
            lua set k token px 9000                              | short-lived
            lua setex k 100 1                                    | short-lived
            incr k; expire k 100; incr k                         | short-lived
            set k 0 ex 100; decrby k 2                           | short-lived
            increx k ex 100                                      | short-lived
            lua hincrby k owner 1; lua pexpire k 9000            | short-lived
            lua hset k tokens 5; lua expire k 100; hset k at 1   | short-lived
            hincrby k f 1; expire k 100                          | short-lived
            hsetnx k f v; expire k 100                           | short-lived
            zadd k 1 a; expire k 100                             | short-lived
            bf.add k a; expire k 100                             | short-lived
            incr k                                               | state
            set k 0; incr k                                      | state
            setnx k 0; incr k                                    | state
            lua incr k                                           | state
            incrbyfloat k 0.5                                    | state
            increx k                                             | state
            incr k; expire k 100; persist k                      | state
            incr a; rename a k                                   | state
            incr a; copy a k                                     | state
            setbit k 100 1                                       | state
            bitfield k set u8 0 1                                | state
            set a v; bitop not k a                               | state
            pfadd k a                                            | state
            pfadd a a; pfmerge k a                               | state
            append k v                                           | state
            set k v; append k v                                  | state
            setrange k 3 v                                       | state
            hset k f v                                           | state
            lua hset k f v; lua expire k 100; persist k          | state
            rpush k job                                          | state
            xadd k * f v                                         | state
            json.set k $ 1                                       | state
            bf.add k a                                           | state
            mc set k 0 0 1 5                                     | cache-entry
            mc set k 7 0 1 5; mc append k 0 0 1 6                | cache-entry
            mc set k 0 0 1 5; mc append k 0 0 1 6                | cache-entry
            mc set k 0 0 1 5; mc mg k h u; mc mg k h             | cache-entry
            mc add k 0 0 1 5; mc set k 0 0 1 6                   | cache-entry
            mc add k 0 60 1 v                                    | short-lived
            mc add k 7 60 1 v; mc mg k h c                       | short-lived
            mc add k 0 60 1 v; mc replace k 0 60 1 v             | short-lived
            mc ms k 1 ME v                                       | short-lived
            mc set k 0 0 1 5; mc incr k 1                        | short-lived
            mc ma k N0                                           | short-lived
            mc set k 7 0 1 5; incr k                             | short-lived
            """)
    void classFollowsFromHowAKeyWasWrittenAndSurvivesFiles(String steps, String expected) {
        run(steps);
        assertThat(keyClass()).isEqualTo(expected);

        run("debug loadaof");
        assertThat(keyClass()).as("from the journal").isEqualTo(expected);

        run("debug reload");
        assertThat(keyClass()).as("from a dump").isEqualTo(expected);
    }

    @Test
    void missingKeyHasNoClass() {
        assertThat(server.client().expect("TORC", "CLASS", "k").kind()).isEqualTo(RespReply.NULL_BULK);
    }

    @Test
    void sparedKeyIsState() {
        run("set spared v");

        assertThat(server.client().expect("TORC", "CLASS", "spared").text()).isEqualTo("state");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            incr k                       | 0    | state
            incr k; expire k 100         | 9000 | short-lived
            pfadd k a                    | 0    | state
            setbit k 9 1                 | 0    | state
            set k token nx px 9000       | 9000 | short-lived
            hincrby k f 1; expire k 100  | 9000 | short-lived
            set k v                      | 0    | cache-entry
            set k 123                    | 9000 | cache-entry
            set k 123                    | 0    | state
            """)
    void restoreTakesTheOriginFromThePayloadOrAssumesIt(String steps, String ttl, String expected) {
        run(steps);
        String payload = server.client().expect("DUMP", "k").text();
        server.client().expect("RESTORE", "k", ttl, payload, "REPLACE");

        assertThat(keyClass()).isEqualTo(expected);
    }
}
