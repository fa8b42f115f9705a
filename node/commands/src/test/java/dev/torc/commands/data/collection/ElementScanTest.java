package dev.torc.commands.data.collection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two servers with different seeds have the same collections, as a primary and its replica do. */
class ElementScanTest {
    private static final List<String> NAMES =
            IntStream.range(0, 1_000).mapToObj(i -> "name" + i).toList();

    private static List<CommandFixture> servers;

    @BeforeAll
    static void fill() {
        servers = List.of(new CommandFixture(), new CommandFixture(CommandFixture.ALL_COMMANDS, 2));
        for (CommandFixture server : servers) {
            for (String name : NAMES) {
                server.run("HSET", "HSCAN", name, "1");
                server.run("SADD", "SSCAN", name);
                server.run("ZADD", "ZSCAN", "1", name);
            }
        }
    }

    @AfterAll
    static void close() {
        servers.forEach(CommandFixture::close);
    }

    private static List<String> scan(String command, String cursor, IntUnaryOperator serverOfPage) {
        List<String> names = new ArrayList<>();
        int page = 0;
        do {
            assertThat(page).as("pages").isLessThan(100);
            List<String> lines = servers.get(serverOfPage.applyAsInt(page++))
                    .run(command, command, cursor, "COUNT", "100")
                    .lines()
                    .toList();
            cursor = lines.get(2);
            assertThat(Long.parseLong(cursor)).isBetween(0L, (1L << 53) - 1);
            lines.stream().filter(line -> line.startsWith("name")).forEach(names::add);
        } while (!cursor.equals("0"));
        return names;
    }

    @ParameterizedTest
    @ValueSource(strings = {"HSCAN", "SSCAN", "ZSCAN"})
    void oneServerReturnsEachElementOnce(String command) {
        assertThat(scan(command, "0", _ -> 0)).containsExactlyInAnyOrderElementsOf(NAMES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HSCAN", "SSCAN", "ZSCAN"})
    void aScanRestartsOnAnotherServer(String command) {
        assertThat(scan(command, "0", page -> page < 5 ? 0 : 1))
                .containsAll(NAMES)
                .hasSize(500 + NAMES.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"HSCAN", "SSCAN", "ZSCAN"})
    void aScanThatAlternatesBetweenServersEnds(String command) {
        assertThat(scan(command, "0", page -> page % 2)).containsAll(NAMES);
    }

    @Test
    void aLargeCollectionIsNotReturnedWholeInsteadOfAnotherRestart() {
        String[] add = Stream.concat(
                        Stream.of("SADD", "large"),
                        IntStream.rangeClosed(0, ElementScan.LAST_PAGE_MAX).mapToObj(i -> "name" + i))
                .toArray(String[]::new);
        servers.forEach(server -> server.run(add));
        String cursor = "0";
        for (int page = 0; page < 4; page++) {
            cursor = servers.get(page % 2)
                    .run("SSCAN", "large", cursor)
                    .lines()
                    .toList()
                    .get(2);
        }
        assertThat(servers.getFirst().run("SSCAN", "large", cursor)).startsWith("-ERR this scan has moved");
        assertThat(servers.getFirst().run("SSCAN", "large", cursor, "COUNT", "20000"))
                .startsWith("*2\r\n$1\r\n0\r\n*10001");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HSCAN", "SSCAN", "ZSCAN"})
    void theCursorOfAnEarlierReleaseRestartsTheScan(String command) {
        assertThat(scan(command, "3000000000", _ -> 0)).containsExactlyInAnyOrderElementsOf(NAMES);
    }
}
