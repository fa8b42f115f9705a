package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fills, saves, loads, reads, renames and deletes one very large collection. {@code -Dtorc.elements=10000000} makes it
 * as large as those of users.
 */
class ManyElementsTest extends PersistenceFixture {
    private static final int ELEMENTS = Integer.getInteger("torc.elements", 50_000);
    private static final int ELEMENTS_A_COMMAND = 500;

    /** Elements that are added during a snapshot. */
    private static final int ADDED = 10_000;

    /** Memory that an empty server may use. */
    private static final long EMPTY_BYTES = 1 << 20;

    enum Kind {
        LIST("RPUSH key", "%s", "LRANGE key 0 -1", "DEL key"),
        SET("SADD key", "%s", "SMEMBERS key", "SET key value"),
        HASH("HSET key", "%s value", "HKEYS key", "PEXPIRE key 1"),
        SORTED_SET("ZADD key", "7 %s", "ZRANGE key 0 -1", "FLUSHALL");

        final String add;
        final String element;
        final String all;
        final String end;

        Kind(String add, String element, String all, String end) {
            this.add = add;
            this.element = element;
            this.all = all;
            this.end = end;
        }

        String added(int first) {
            StringBuilder command = new StringBuilder(add);
            for (int i = first; i < first + ELEMENTS_A_COMMAND; i++) {
                command.append(' ').append(element.formatted("element:" + i));
            }
            return command.toString();
        }
    }

    @Large
    @ParameterizedTest
    @EnumSource(Kind.class)
    void aLargeCollectionLivesAndGoesWithoutATrace(Kind kind) throws IOException {
        String digest;
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            for (int i = 0; i < ELEMENTS; i += ELEMENTS_A_COMMAND) {
                assertThat(client.ask(kind.added(i))).startsWith(":");
            }
            long before = memory(client, "used_memory");
            assertThat(client.ask("BGSAVE")).startsWith("+");
            for (int i = ELEMENTS; i < ELEMENTS + ADDED; i += ELEMENTS_A_COMMAND) {
                client.ask(kind.added(i));
            }
            awaitInfo(client, "rdb_bgsave_in_progress", "0");
            assertThat(memory(client, "used_memory")).isLessThan(before + 100L * ADDED);
            digest = digest(client);
            assertThat(client.ask("SAVE")).isEqualTo("+OK");
        }
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            awaitInfo(client, "loading", "0");
            assertThat(digest(client)).isEqualTo(digest);
            assertThat(client.ask("RENAME key other")).isEqualTo("+OK");
            assertThat(client.ask("RENAME other key")).isEqualTo("+OK");
            client.send(kind.all + "\r\n");
            assertThat(client.reply()).isEqualTo("*" + (ELEMENTS + ADDED));
            for (int i = 0; i < ELEMENTS + ADDED; i++) {
                assertThat(client.reply()).startsWith("element:");
            }
            assertThat(memory(client, "allocator_active")).isGreaterThan(EMPTY_BYTES / 2);
            assertThat(client.ask(kind.end)).matches("\\+OK|:1");
            await().untilAsserted(
                            () -> assertThat(memory(client, "allocator_active")).isLessThan(EMPTY_BYTES / 2));
        }
    }

    private static String digest(TestClient client) throws IOException {
        assertThat(client.ask("DEBUG DIGEST-VALUE key")).isEqualTo("*1");
        return client.reply();
    }

    private static long memory(TestClient client, String field) throws IOException {
        return Long.parseLong(client.info(field));
    }
}
