package dev.torc.sync;

import static dev.torc.sync.SyncLab.ask;
import static dev.torc.sync.SyncLab.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source of Torc is followed by its feed. */
@Timeout(180)
class TorcSourceTest {
    private final SyncLab lab;

    TorcSourceTest(@TempDir Path directory) {
        lab = new SyncLab(directory);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void torcGetsEffectsAndOnlyAKeyThatDoesNotFitIsReadWhole() throws IOException {
        int source = lab.port("torc");
        int target = lab.port("torc");
        ask(source, "RPUSH", "list", "a", "b");
        ask(source, "SET", "soft", "v", "FRESH", "100000", "TAGS", "1", "red");
        lab.follow(source, target);
        ask(source, "RPUSH", "list", "c");
        ask(source, "TAG", "list", "blue");
        soon().until(() -> ask(target, "TORC", "TAGS", "list", "blue").equals("1"));
        assertThat(ask(target, "INFO", "commandstats")).doesNotContain("cmdstat_restore");
        lab.awaitEqual(source, target);

        ask(target, "LPOP", "list");
        for (int i = 0; i < 300; i++) {
            ask(source, "LSET", "list", "0", "value " + i);
            ask(source, "RPUSH", "list", "element " + i);
        }
        lab.awaitEqual(source, target);
        assertThat(lab.messages).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"torc", "redis7"})
    void anInvalidationEndsItsKeysAtTheTargetWithoutANewCopy(String product) throws IOException {
        int source = lab.port("torc");
        int target = lab.port(product);
        ask(source, "MSET", "red", "1", "blue", "1");
        ask(source, "TAG", "red", "r");
        ask(source, "TAG", "blue", "b");
        lab.follow(source, target);
        ask(source, "INVALIDATE", "TAG", "r");
        soon().until(() -> ask(target, "EXISTS", "red").equals("0"));
        assertThat(ask(target, "EXISTS", "blue")).isEqualTo("1");
        ask(source, "INVALIDATE", "MATCH", "bl*");
        soon().until(() -> ask(target, "DBSIZE").equals("0"));
        assertThat(lab.messages).noneMatch(message -> message.contains("copied again"));
    }
}
