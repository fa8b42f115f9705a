package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.Test;

class TransactionsTest {
    @Test
    void queuedCommandsOfAllSizesRunInTheirOrder() {
        try (CommandFixture commands = new CommandFixture()) {
            int count = 300;
            StringBuilder expected = new StringBuilder("*" + count + "\r\n");
            int[] lengths = new int[7];
            commands.run("multi");
            for (int i = 0; i < count; i++) {
                int elements = 1 + i * 37 % 90;
                int key = i % lengths.length;
                assertThat(commands.run(("rpush k" + key + " e".repeat(elements)).split(" ")))
                        .isEqualTo("+QUEUED\r\n");
                lengths[key] += elements;
                expected.append(':').append(lengths[key]).append("\r\n");
            }
            assertThat(commands.run("exec")).isEqualTo(expected.toString());
            assertThat(commands.run("llen", "k3")).isEqualTo(":" + lengths[3] + "\r\n");
        }
    }
}
