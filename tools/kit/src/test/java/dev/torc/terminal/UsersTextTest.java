package dev.torc.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Names of keys and caches cannot steer a terminal, or break what another program reads. */
class UsersTextTest {
    private static final String STEERING = "\u001b[2J\u009b\u202eü";
    private static final String SHOWN = "\\x1b[2J\\x9b\\u202eü";

    @Test
    void aCellStaysInItsPlace() {
        assertThat(TextTable.ofWords().row(STEERING + "\n", "b").lines()).containsExactly(SHOWN + "\\x0a  b");
    }

    @Command(name = "failing")
    static final class Failing implements Callable<Integer> {
        @Mixin
        Terminal terminal = new Terminal();

        @Override
        public Integer call() {
            terminal.fail("the key " + STEERING + "\nis wrong");
            return 1;
        }
    }

    @Test
    void anErrorKeepsOnlyItsLineFeeds() {
        assertThat(CommandRunner.run(new Failing()).err()).endsWith("failing: the key " + SHOWN + "\nis wrong\n");
    }

    @Test
    void jsonEscapesWhatTerminalsObeyAndUtf8CannotHold() {
        assertThat(Json.line(STEERING + "\ud83d \ud83d\ude00"))
                .isEqualTo("\"\\u001b[2J\\u009b\\u202eü\\ud83d \ud83d\ude00\"");
    }

    @Test
    void jsonEscapesNamesLikeValues() {
        String text = STEERING + "\177\ud83d \ud83d\ude00";
        assertThat(new Json().put(text, 1)).hasToString("{" + Json.line(text) + ":1}");
    }

    @Test
    void jsonHasNoWordForWhatIsNoNumber() {
        assertThat(Json.line(Float.NaN)).isEqualTo("null");
        assertThat(Json.indented(List.of(1, Double.POSITIVE_INFINITY))).isEqualTo("[1, null]");
    }
}
