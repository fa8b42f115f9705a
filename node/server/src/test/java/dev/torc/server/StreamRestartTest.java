package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams come back from files as they were. */
class StreamRestartTest extends PersistenceFixture {
    private static final String EVERYTHING = "eval \"return cjson.encode({redis.call('xrange','s','-','+'),"
            + "redis.call('xinfo','groups','s'),redis.call('xpending','s','a'),redis.call('xpending','s','z')})\" 0";

    @Large
    @ParameterizedTest
    @ValueSource(ints = {5, 100, 5_000})
    void aTrimmedStreamWithGroupsIsTheSameAfterARewriteAndARestart(int entries) throws IOException {
        String before;
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            client.ask("xadd s 1 gone x");
            client.ask("eval \"for i=1," + entries + " do redis.call('xadd','s',100+i,'n',i) end\" 0");
            client.ask("xtrim s minid 100");
            client.ask("xgroup create s z 0");
            client.ask("xgroup create s a 0");
            read(client, "z", "zoe");
            read(client, "z", "ann");
            assertThat(client.ask("bgrewriteaof")).contains("started");
            awaitInfo(client, "aof_rewrite_in_progress", "0");

            client.ask("xadd s 9000 n last");
            assertThat(client.ask("xack s z 101")).isEqualTo(":1");
            read(client, "a", "bob");
            client.ask("xtrim s minid 102");
            before = client.ask(EVERYTHING);
        }

        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask(EVERYTHING)).isEqualTo(before).contains("9000-0", "ann", "bob");
        }
    }

    @Test
    void aSmallStreamThatIsLongInTheFileIsSavedWhole() throws IOException {
        try (RunningServer server = start(SNAPSHOT, "rdbcompression no");
                TestClient client = server.connect()) {
            client.ask("xadd s 1 short 1");
            client.ask("eval \"for i=1,99 do redis.call('xadd','s','1-'..i,string.rep('f',3000),'') end\" 0");
            assertThat(client.ask("save")).isEqualTo("+OK");
        }

        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask("xlen s")).isEqualTo(":100");
        }
    }

    private static void read(TestClient client, String group, String consumer) throws IOException {
        assertThat(client.ask("eval \"return #redis.call('xreadgroup',unpack(ARGV))\" 0 group " + group + " " + consumer
                        + " count 1 streams s >"))
                .isEqualTo(":1");
    }
}
