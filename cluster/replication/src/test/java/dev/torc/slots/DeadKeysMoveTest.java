package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.TagHash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An invalidation reaches the two shards of a move at different times. No part of a value may outlive it. */
class DeadKeysMoveTest {
    private static final SlotSet SLOT_OF_FOO = SlotSet.range(12182, 12182);
    private static final List<String> CHANGES =
            List.of("sadd {foo}set", "append {foo}string", "hset {foo}hash v", "sadd {foo}again");
    private static final String DEAD = "exists {foo}set {foo}string {foo}hash";

    @TempDir
    Path directory;

    @Test
    void keysThatDieAtTheTargetFirstLeaveNothingBehind() throws IOException {
        try (TwoShards shards = new TwoShards(directory, "appendonly yes");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            for (String change : CHANGES) {
                source.ask(change + " a");
                assertThat(source.ask("tag " + change.split(" ", 3)[1] + " t")).isEqualTo(":1");
            }
            String move = shards.begin(SLOT_OF_FOO, 1);
            awaitTrue(() -> shards.server(1).state().keyspace().size(0) == CHANGES.size());

            invalidate(shards.server(1));
            for (String change : CHANGES) {
                source.ask(change + " b");
            }
            source.ask("set {foo}last 1");
            awaitTrue(() -> has(shards.server(1), "{foo}last"));
            assertThat(shards.copiesBegun(1))
                    .as("the changes of dead keys have not broken the link")
                    .isEqualTo(1);
            invalidate(shards.server(0));
            source.ask("sadd {foo}again c d e");
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            shards.commit(move, SLOT_OF_FOO, 1);

            assertThat(target.ask(DEAD)).isEqualTo(":0");
            assertThat(target.ask("scard {foo}again")).isEqualTo(":3");
        }
        try (RunningServer again = new RunningServer(
                        directory.resolve("shard1"), TorcServer.Surroundings.none(), "appendonly yes");
                TestClient client = again.connect()) {
            assertThat(client.ask(DEAD)).isEqualTo(":0");
            assertThat(client.ask("scard {foo}again")).isEqualTo(":3");
        }
    }

    /** Looks into the keyspace, since a target redirects clients while a slot moves. */
    private static boolean has(TorcServer server, String name) {
        Keyspace keyspace = server.state().keyspace();
        keyspace.lockAll();
        try (NativeBuffer bytes = NativeBuffer.copyOf(name)) {
            Key key = new Key();
            key.set(bytes.address(), name.length(), keyspace.hasher());
            return keyspace.partitionOf(key).findDeadOrAlive(0, key) != 0;
        } finally {
            keyspace.unlockAll();
        }
    }

    /** Invalidates the tag t on one server only. */
    private static void invalidate(TorcServer server) {
        try (NativeBuffer tag = NativeBuffer.copyOf("t")) {
            server.state()
                    .keyspace()
                    .invalidations()
                    .invalidate(_ -> TagHash.of(tag.address(), 1), 1, Change.Cause.COMMAND, System.currentTimeMillis());
        }
    }
}
