package dev.torc.commands.data.key;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.peers.Large;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DUMP has room for elements that are much shorter in memory than in its payload. */
class DumpRoomTest {
    private static final List<Long> FIRST_NUMBERS =
            List.of(0L, 70_000L, 3_000_000_000L, 500_000_000_000L, 1_700_000_000_000_000L, 1_234_567_890_123_456_789L);

    /** In each command, # stands for a number. */
    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {"rpush k #", "sadd k #", "hset k # #", "zadd k 1 #", "zadd k # #", "hsetex k ex 9 fields 1 # 1"})
    void collectionsOfNumbersAreDumpedWhole(String adding) {
        try (CommandFixture commands = new CommandFixture()) {
            commands.run("config", "set", "rdbcompression", "no");
            for (long first : FIRST_NUMBERS) {
                for (int count : List.of(100, 5_000)) {
                    for (int sign : List.of(1, -1)) {
                        commands.run("del", "k");
                        for (int i = 0; i < count; i++) {
                            commands.run(adding.replace("#", Long.toString(sign * (first + i)))
                                    .split(" "));
                        }
                        assertComesBack(commands, count + " numbers from " + sign * first);
                    }
                }
            }
        }
    }

    private static void assertComesBack(CommandFixture commands, String what) {
        String dump = commands.run("dump", "k");
        assertThat(dump.charAt(0)).as(what).isEqualTo('$');
        String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
        assertThat(commands.run("restore", "copy", "0", payload, "replace"))
                .as(what)
                .isEqualTo("+OK\r\n");
    }
}
