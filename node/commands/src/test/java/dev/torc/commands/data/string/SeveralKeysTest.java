package dev.torc.commands.data.string;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.Test;

class SeveralKeysTest {
    @Test
    void keepTtlKeepsTheTagsOfEachKey() {
        try (CommandFixture commands = new CommandFixture()) {
            commands.run("set a old tags 1 first px 500".split(" "));
            commands.run("set b old tags 1 second".split(" "));
            commands.run("msetex 3 c 3 a 1 b 2 keepttl".split(" "));
            commands.run("invalidate", "tag", "second");
            assertThat(commands.run("mget", "a", "b", "c")).isEqualTo("*3\r\n$1\r\n1\r\n$-1\r\n$1\r\n3\r\n");
            assertThat(commands.run("pttl", "a")).isEqualTo(":500\r\n");
        }
    }
}
