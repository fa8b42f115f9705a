package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.CollectionView;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large stream with its groups is copied to a replica while commands change it. */
class StreamCopyTest {
    private static final int ENTRIES = 20_000;

    /**
     * Prefix of the rows of consumers. They contain the time at which a consumer was last seen, which replicas get
     * later.
     */
    private static final String CONSUMER = "03";

    @TempDir
    Path directory;

    @Large
    @Test
    void replicasHaveEntriesGroupsAndPendingEntries() throws Exception {
        Random random = new Random(3);
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica");
                TestClient client = primary.connect()) {
            client.ask("xgroup create s g 0 mkstream");
            client.ask("xgroup create s other 0");
            for (int i = 0; i < ENTRIES; i++) {
                client.ask("xadd s * number " + i + " text " + "t".repeat(random.nextInt(20)));
                if (i % 20 == 0) {
                    client.ask("xreadgroup group g c" + random.nextInt(5) + " count 10 streams s >");
                }
            }
            replica.follow(primary);
            for (int i = 0; i < 200 || !replica.isLinked(); i++) {
                client.ask("xadd s * number " + i);
                client.ask("xreadgroup group other c" + random.nextInt(5) + " count 7 streams s >");
                client.ask("xautoclaim s g d 0 " + random.nextInt(1000) + " count 5 justid");
                client.ask("xtrim s maxlen " + (ENTRIES - 3 * i));
            }
            awaitTrue(() -> rows(replica).equals(rows(primary)));
            assertThat(rows(primary)).hasSizeGreaterThan(ENTRIES);
            assertThat(replica.ask("xlen s")).isEqualTo(primary.ask("xlen s"));
            replica.server().state().keyspace().check();
            primary.server().state().keyspace().check();
        }
    }

    private static List<String> rows(Node node) {
        Keyspace keyspace = node.server().state().keyspace();
        List<String> all = new ArrayList<>();
        keyspace.lockAll();
        try {
            for (int p = 0; p < keyspace.partitions(); p++) {
                int number = p;
                keyspace.walks().forEach(keyspace.partition(p), 0, Long.MIN_VALUE, record -> {
                    if (Record.type(record) == Record.STREAM) {
                        add(new CollectionView().open(keyspace.partition(number), record), all);
                    }
                });
            }
        } finally {
            keyspace.unlockAll();
        }
        return all;
    }

    private static void add(Collection rows, List<String> all) {
        for (int i = 0; i < rows.count(); i++) {
            long row = rows.entry(i);
            String name = hex(rows.name(row), rows.nameLength(row));
            if (!name.startsWith(CONSUMER)) {
                all.add(name + "=" + hex(rows.value(row), rows.valueLength(row)));
            }
        }
    }

    private static String hex(long address, int length) {
        return HexFormat.of().formatHex(Memory.toArray(address, length));
    }
}
