package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.call.client.Client;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invalidation disturbs only the partitions and the near caches that may have its tags. */
class InvalidationReachTest {
    private static final String FORGET_ALL = ">2\r\n$10\r\ninvalidate\r\n_\r\n";

    private final CommandFixture commands = new CommandFixture();
    private final Map<Client, Integer> seen = new HashMap<>();

    @AfterEach
    void close() {
        commands.server().clients().all().forEach(commands::disconnect);
        commands.close();
    }

    private String run(String words) {
        return commands.run(words.split(" "));
    }

    /** Runs a command, and returns the partitions that were locked when the journal got its effect. */
    private List<Integer> lockedBy(String command) {
        List<Integer> locked = new ArrayList<>();
        commands.keyspace()
                .sink(_ -> CompletableFuture.runAsync(() -> findLocked(locked)).join());
        run(command);
        commands.keyspace().sink(null);
        return locked;
    }

    private void findLocked(List<Integer> locked) {
        for (int i = 0; i < commands.keyspace().partitions(); i++) {
            if (commands.keyspace().partition(i).tryLock()) {
                commands.keyspace().partition(i).unlock();
            } else {
                locked.add(i);
            }
        }
    }

    @Test
    void onlyThePartitionsWithTheTagAreLocked() {
        run("set foo v tags 1 t"); // slot 12182 lies in the twelfth of 16 partitions

        assertThat(lockedBy("invalidate tag unused")).isEmpty();
        assertThat(lockedBy("invalidate tag t")).containsExactly(11);
    }

    @Test
    void marksLockOnlyTheFirstPartition() {
        String token = run("region marks db:shop").split("\r\n", -1)[2];
        List<Integer> locked = new ArrayList<>();
        commands.keyspace()
                .sink(_ -> CompletableFuture.runAsync(() -> findLocked(locked)).join());

        commands.run("region", "marks", "db:shop", "raise", token, "log 1 0:17:1000");

        assertThat(locked).containsExactly(0);
    }

    /** Returns what was pushed to a client since the last call. */
    private String news(Client client) {
        String all = ((FakeConnection) client.connection()).pushed();
        return all.substring(Objects.requireNonNullElse(seen.put(client, all.length()), 0));
    }

    private Client listener(String prefix) {
        Client client = commands.newClient();
        commands.run(client, "hello", "3");
        commands.run(client, "client", "tracking", "on", "bcast", "prefix", prefix);
        return client;
    }

    @Test
    void onlyNearCachesWhosePrefixMayHaveTheTagAreEmptied() {
        run("set user:1 v tags 1 team");
        run("set page:1 v tags 1 site");
        run("set plain v tags 1 other");
        List<Client> concerned = List.of(listener("user:"), listener("user:1"), listener("us"), listener(""));
        Client pages = listener("page:");

        run("invalidate tag unused");
        assertThat(concerned).allSatisfy(client -> assertThat(news(client)).isEmpty());
        run("invalidate tag team");
        assertThat(concerned).allSatisfy(client -> assertThat(news(client)).isEqualTo(FORGET_ALL));
        run("invalidate tag other");
        assertThat(news(pages)).isEmpty();

        run("rename page:1 user:2");
        news(concerned.getFirst());
        run("invalidate tag site");
        assertThat(news(concerned.getFirst())).isEqualTo(FORGET_ALL);
    }

    @ParameterizedTest
    @CsvSource({
        "user:*, true",
        "u?er:*, true",
        "*, true",
        "user:17, true",
        "[a-z]x, true",
        "user, false",
        "page:*, false"
    })
    void aPatternEmptiesTheNearCachesWhosePrefixItMayMatch(String pattern, boolean empties) {
        Client users = listener("user:1");

        run("invalidate match " + pattern);

        assertThat(news(users)).isEqualTo(empties ? FORGET_ALL : "");
    }

    @Test
    void theReadersOfMatchingKeysHearOfAPatternBeforeItsWalk() {
        run("mset page:1 v user:1 v");
        Client reader = commands.newClient();
        commands.run(reader, "hello", "3");
        commands.run(reader, "client", "tracking", "on");
        commands.run(reader, "mget", "page:1", "user:1");

        run("invalidate match page:*");

        assertThat(news(reader)).isEqualTo(">2\r\n$10\r\ninvalidate\r\n*1\r\n$6\r\npage:1\r\n");
    }
}
