package dev.torc.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.environment.Persistence.Loading;
import dev.torc.memory.PageHeap;
import dev.torc.store.Keyspace;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class LoadingStateTest {
    private long nowMs = 1_000;

    @Test
    void theJournalGoesOnWhereTheBaseHasEnded() {
        try (PageHeap pages = new PageHeap(64 << 20)) {
            Keyspace keyspace = new Keyspace(16, 1, pages, () -> 1, nowMs);
            LoadingState loading = new LoadingState(keyspace, () -> nowMs, NOPLogger.NOP_LOGGER);
            loading.begin();
            loading.expect(1_000);
            loading.next("the base");
            loading.reached(600);
            nowMs += 5_000;
            loading.next("the journal");
            loading.reached(100);
            assertThat(loading.now()).isEqualTo(new Loading(1_000, 1_000, 700));
            loading.end();
            assertThat(loading.now()).isNull();
        }
    }
}
