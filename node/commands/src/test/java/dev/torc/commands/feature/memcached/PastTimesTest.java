package dev.torc.commands.feature.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PastTimesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "gat % k",
                "gats % k",
                "touch k %",
                "set k 0 % 1",
                "mg k N% T% E7 v s t c f h l",
                "mg k N30 T% E7 v s t c f h l",
                "ms k 1 T% E7 c s",
                "md k I T% E7",
                "md k x I T% E7",
                "ma k N% T% E7 v t c"
            })
    void aRequestWithATimeThatIsOverRepliesAndLeavesNoEntry(String request) {
        try (CommandFixture commands = new CommandFixture()) {
            for (String time : List.of("-1", "2592001")) {
                String line = request.replace("%", time);
                commands.run("set", "k", "5");
                for (String entry : List.of("present", "missing")) {
                    String reply = line.matches("(set|ms) .*")
                            ? commands.run("memcached", "k", line, "6")
                            : commands.run("memcached", "k", line);

                    assertThat(reply).as(entry).startsWith("$").doesNotContain("ERROR");
                    assertThat(commands.run("exists", "k")).as(entry).isEqualTo(":0\r\n");
                }
            }
        }
    }
}
