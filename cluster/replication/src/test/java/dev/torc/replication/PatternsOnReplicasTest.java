package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica hides the keys of an INVALIDATE MATCH that its primary has yet to delete, and keeps later values. */
@Large
class PatternsOnReplicasTest {
    private Path directory;
    private Node primary;
    private Node replica;

    @BeforeEach
    void invalidateWithoutAWalk(@TempDir Path temporary) throws IOException {
        directory = temporary;
        primary = new Node(directory, "primary");
        replica = new Node(directory, "replica", "replicaof 127.0.0.1 " + primary.port);
        awaitTrue(replica::isLinked);
        primary.ask("mset page:1 old user:1 other");
        primary.ask("hset page:2 field old");
        primary.server().state().keyspace().hold(Keyspace.Hold.HANDOVER, true);
        primary.ask("invalidate match page:*");
        primary.ask("set page:3 new");
        assertThat(primary.ask("wait 1 0")).isEqualTo(":1");
    }

    @AfterEach
    void stop() throws IOException {
        replica.close();
        primary.close();
    }

    @Test
    void readsFindOnlyLaterValues() throws IOException {
        assertThat(replica.ask("dbsize")).isEqualTo(":4");

        assertThat(replica.ask("strlen page:1")).isEqualTo(":0");
        assertThat(replica.ask("hlen page:2")).isEqualTo(":0");
        assertThat(replica.ask("exists page:1 page:2 page:3 user:1")).isEqualTo(":2");
        assertThat(replica.ask("eval \"return #redis.call('keys','*')\" 0")).isEqualTo(":2");
        assertThat(replica.ask("get page:3")).isEqualTo("new");
    }

    @Test
    void aPromotedReplicaDeletesOnlyTheOldValues() throws IOException {
        replica.ask("replicaof no one");

        assertOnlyLaterValuesStay(replica);
    }

    @Test
    void aFullCopyKnowsWhichValuesAreOld() throws IOException {
        try (Node late = new Node(directory, "late", "replicaof 127.0.0.1 " + primary.port)) {
            awaitTrue(late::isLinked);

            assertThat(late.ask("dbsize")).isEqualTo(":4");
            assertThat(late.ask("exists page:1 page:2 user:1")).isEqualTo(":1");
            assertThat(late.ask("get page:3")).isEqualTo("new");

            late.ask("replicaof no one");
            assertOnlyLaterValuesStay(late);
        }
    }

    @Test
    void aReplicaKnowsThemAfterSwapdb() throws IOException {
        primary.ask("swapdb 0 1");
        primary.ask("wait 1 0");

        replica.ask("replicaof no one");

        replica.ask("select 1");
        assertOnlyLaterValuesStay(replica);
    }

    /**
     * The replica saves, because it does not walk. It has later values in its snapshot, and in the journal after it.
     */
    @ParameterizedTest
    @ValueSource(strings = {"appendonly no", "appendonly yes"})
    void aRestartedServerKnowsThem(String journal) throws IOException {
        try (Node saver = new Node(directory, "saver", journal)) {
            saver.follow(primary);
            awaitTrue(saver::isLinked);
            primary.ask("mset "
                    + IntStream.range(10, 300)
                            .mapToObj(i -> "page:" + i + " new")
                            .collect(joining(" ")));
            assertThat(primary.ask("wait 2 0")).isEqualTo(":2");
            awaitTrue(() -> saver.ask("save").equals("+OK"));

            saver.stop();
            saver.start();

            awaitTrue(() -> saver.ask("exists user:1").equals(":1"));
            awaitTrue(() -> !saver.server().state().keyspace().notes().hasPatterns());
            assertThat(saver.ask("dbsize")).isEqualTo(":292");
            assertThat(saver.ask("exists page:1 page:2")).isEqualTo(":0");
        }
    }

    private static void assertOnlyLaterValuesStay(Node promoted) throws IOException {
        awaitTrue(() -> !promoted.server().state().keyspace().notes().hasPatterns());

        assertThat(promoted.ask("dbsize")).isEqualTo(":2");
        assertThat(promoted.ask("get page:3")).isEqualTo("new");
    }
}
