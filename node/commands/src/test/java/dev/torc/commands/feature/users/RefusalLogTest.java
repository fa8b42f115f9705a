package dev.torc.commands.feature.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.torc.commands.feature.users.RefusalLog.Entry;
import dev.torc.settings.Settings;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
    private final RefusalLog log = new RefusalLog(new Settings("/").security.aclLogMaxLength);

    private void refuse(String key, long nowMs) {
        log.add("key", "toplevel", key, "shop", nowMs, "");
    }

    @Test
    void aRepeatedRefusalKeepsItsIdAndItsFirstTime() {
        refuse("a", 1_000);
        refuse("b", 2_000);
        refuse("a", 3_000);
        refuse("c", 4_000);

        assertThat(log.newest(10))
                .extracting(Entry::object, Entry::id, Entry::count, Entry::firstMs, Entry::atMs)
                .containsExactly(
                        tuple("c", 2L, 1L, 4_000L, 4_000L),
                        tuple("a", 0L, 2L, 1_000L, 3_000L),
                        tuple("b", 1L, 1L, 2_000L, 2_000L));
    }

    @Test
    void aLongNameOfAUserIsCut() {
        log.add("auth", "toplevel", "AUTH", "x".repeat(10_000), 1_000, "");

        assertThat(log.newest(1).getFirst().user().length()).isEqualTo(200);
    }

    @Test
    void idsGoOnAfterTheLogWasCleared() {
        refuse("a", 1_000);
        log.clear();
        refuse("a", 2_000);

        assertThat(log.newest(10)).extracting(Entry::id).containsExactly(1L);
    }
}
