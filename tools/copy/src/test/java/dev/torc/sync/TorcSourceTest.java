package dev.torc.sync;

import static dev.torc.sync.SyncLab.ask;
import static dev.torc.sync.SyncLab.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source of Torc is followed by its feed. */
@Large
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

    @Test
    void aFilterFollowsByItsPatchesAndADocumentIsReadWhole() throws IOException {
        int source = lab.port("torc");
        int target = lab.port("torc");
        ask(source, "BF.RESERVE", "filter", "0.01", "400000");
        ask(source, "JSON.SET", "document", ".", "{\"a\":1,\"b\":2}");
        lab.follow(source, target);

        ask(source, "BF.ADD", "filter", "item");
        soon().until(() -> ask(target, "BF.EXISTS", "filter", "item").equals("1"));
        assertThat(ask(target, "INFO", "commandstats")).doesNotContain("cmdstat_restore");

        // The same length with other bytes, as a copy by DUMP may have it.
        ask(target, "JSON.SET", "document", ".", "{\"b\":2,\"a\":1}");
        ask(source, "JSON.SET", "document", ".a", "3");
        soon().until(() -> ask(target, "JSON.GET", "document").equals("{\"a\":3,\"b\":2}"));
        lab.awaitEqual(source, target);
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

    @ParameterizedTest
    @ValueSource(strings = {"--once", "--switch=60"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void invalidationsThatNeverPauseLetASyncEnd(String option) throws Exception {
        int source = lab.port("torc");
        int target = lab.port("redis7");
        ask(source, "SET", "kept", "1", "TAGS", "1", "other");
        AtomicInteger ended = new AtomicInteger();
        try (RespConnection writer = new RespConnection("127.0.0.1", source)) {
            Thread.startVirtualThread(() -> {
                try {
                    for (int i = 1; i < 1_000_000; i++) {
                        writer.expect("SET", "key" + i, "1", "TAGS", "1", "tag");
                        writer.expect("INVALIDATE", "TAG", "tag");
                        ended.set(i);
                    }
                } catch (UncheckedIOException | IllegalStateException e) {
                    // The test has closed the connection.
                }
            });
            soon().until(() -> ended.get() > 10);

            assertThat(SyncLab.run(source, target, option, "--accept-loss=attributes"))
                    .startsWith("0 ");
        }
        assertThat(ask(target, "EXISTS", "kept")).isEqualTo("1");
        if (!option.equals("--once")) { // the writer is paused, perhaps between its two commands
            assertThat(ask(target, "DBSIZE")).isEqualTo(ask(target, "EXISTS", "kept", "key" + (ended.get() + 1)));
        }
    }
}
