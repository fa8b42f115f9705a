package dev.torc.commands.feature.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.feature.cluster.FixedCluster;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.hashing.Slots;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages about slots that have just left or arrived. The names b and c are in the slots 3300 and 7365. */
class MigratedSlotsTest {
    private final CommandFixture commands = new CommandFixture();
    private final FixedCluster cluster = new FixedCluster(owningBelow(Slots.COUNT));

    private static ClusterView owningBelow(int slot) {
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, slot, Slots.COUNT, (short) 1);
        Node myself = new Node("1", "10.0.0.1", "", 1, 0, "", false);
        Node other = new Node("2", "10.0.0.2", "", 1, 0, "", false);
        List<Shard> shards =
                List.of(new Shard("a", 1, myself, List.of(), true), new Shard("b", 1, other, List.of(), true));
        return new ClusterView(1, myself, shards, List.of(), owners);
    }

    private void ownBelow(int slot) {
        ClusterView view = owningBelow(slot);
        MovingSubscribers.of(commands.server()).show(view);
        cluster.view(view);
    }

    @BeforeEach
    void join() {
        commands.server().cluster(cluster);
        KeyWatch.of(commands.server()).publishEvents(KeyspaceEventsSetting.KEYEVENT | KeyspaceEventsSetting.EXPIRED);
        ownBelow(Slots.COUNT);
    }

    @AfterEach
    void close() {
        commands.close();
    }

    @Test
    void theLeftoverCopyOfAMigratedKeyExpiresWithoutAnEvent() {
        Client subscriber = commands.newClient();
        commands.run(subscriber, "SUBSCRIBE", "__keyevent@0__:expired");
        commands.run("SET", "b", "1", "PX", "10");
        commands.run("SET", "c", "1", "PX", "10");
        ownBelow(5_000);
        commands.advance(20);

        for (int i = 0; i < commands.keyspace().partitions(); i++) {
            commands.keyspace().expireSome(i, commands.nowMs(), 1_000);
        }

        assertThat(commands.keyspace().size()).isZero();
        FakeConnection connection = (FakeConnection) subscriber.connection();
        connection.runTasks();
        assertThat(connection.pushed()).contains("\r\nb\r\n").doesNotContain("\r\nc\r\n");
    }

    @Test
    void expiryWaitsASecondAfterASplit() {
        assertThat(KeyWatch.of(commands.server()).delaysExpiry()).isFalse();
        ownBelow(5_000);
        commands.advance(999);
        assertThat(KeyWatch.of(commands.server()).delaysExpiry()).isTrue();
        commands.advance(1);
        assertThat(KeyWatch.of(commands.server()).delaysExpiry()).isFalse();
    }

    @Test
    void aProxyRepeatsItsMessageWhileTheChannelsSubscribersMove() {
        Client proxy = commands.newClient();
        proxy.sharedByProxy();
        ownBelow(5_000);
        ownBelow(8_000);

        assertThat(commands.run(proxy, "SPUBLISH", "c", "news")).startsWith("-TRYAGAIN");
        assertThat(commands.run(proxy, "SPUBLISH", "b", "news")).isEqualTo(":0\r\n");
        assertThat(commands.run(proxy, "PUBLISH", "c", "news")).isEqualTo(":0\r\n");
        assertThat(commands.run("SPUBLISH", "c", "news")).isEqualTo(":0\r\n");
        commands.advance(400);
        assertThat(commands.run(proxy, "SPUBLISH", "c", "news")).isEqualTo(":0\r\n");
    }
}
