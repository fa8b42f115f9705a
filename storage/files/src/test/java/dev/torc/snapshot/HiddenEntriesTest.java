package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.store.Record;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class HiddenEntriesTest {
    private static final int MEMBERS = 20_000;

    @TempDir
    Path directory;

    @Test
    void torcKeepsThemAndRedisLeavesThemOut() throws Exception {
        byte[] file;
        try (Data data = new Data(1);
                Data loaded = new Data(2)) {
            int hidden = data.keyspace.hidden();
            data.set(0, "k", "shown", Record.NEVER);
            data.set(hidden, "k", "hidden", Record.NEVER);
            data.set(hidden, "gone", "hidden", Data.NOW + 5_000);
            data.edit(hidden, "large", Record.SET, Data.NOW, set -> {
                for (int i = 0; i < MEMBERS; i++) {
                    long member = data.value("member " + i);
                    set.add(member, ("member " + i).length());
                }
            });
            file = data.save(Data.PLAIN);
            loaded.load(file);
            assertThat(loaded.entries()).containsOnlyKeys("0 k");
            assertThat(loaded.keyspace.size(hidden)).isEqualTo(3);
            loaded.withKey(
                    hidden,
                    "gone",
                    Data.NOW,
                    (_, _, record) -> assertThat(Record.expireAtMs(record, Record.layout(record)))
                            .isEqualTo(Data.NOW + 5_000));
            loaded.edit(
                    hidden,
                    "large",
                    Record.SET,
                    Data.NOW,
                    set -> assertThat(set.count()).isEqualTo(MEMBERS));
        }
        Files.write(directory.resolve("dump.rdb"), file);
        try (RedisServer redis = RedisServer.start(directory, "--save", "")) {
            assertThat(redis.text("DBSIZE")).isEqualTo("1");
            assertThat(redis.text("GET", "k")).isEqualTo("shown");
        }
    }
}
