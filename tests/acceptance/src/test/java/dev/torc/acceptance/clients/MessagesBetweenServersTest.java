package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.Large;
import dev.torc.server.RunningServer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/**
 * What is published on one server reaches the subscribers of others: in a cluster all nodes', otherwise the replicas'.
 */
@Large
@Timeout(300)
class MessagesBetweenServersTest {
    /** A name in a slot of the second shard, whose nodes are servers 1 and 2. */
    private static final String CHANNEL = "a";

    /** Subscribes until the connection ends; returns what it hears. */
    private static List<String> subscribe(int port, boolean toShard) {
        List<String> heard = new CopyOnWriteArrayList<>();
        Thread.startVirtualThread(() -> {
            try (Jedis jedis = PatientJedis.connect(port)) {
                if (toShard) {
                    JedisShardedPubSub subscriber = new JedisShardedPubSub() {
                        @Override
                        public void onSMessage(String channel, String message) {
                            heard.add(message);
                        }

                        @Override
                        public void onSUnsubscribe(String channel, int left) {
                            heard.add("unsubscribed");
                        }
                    };
                    subscriber.proceed(jedis.getConnection(), CHANNEL);
                } else {
                    jedis.subscribe(
                            new JedisPubSub() {
                                @Override
                                public void onMessage(String channel, String message) {
                                    heard.add(message);
                                }
                            },
                            CHANNEL);
                }
            } catch (RuntimeException e) {
                heard.add("closed");
            }
        });
        return heard;
    }

    private static void awaitMessages(int publisher, List<List<String>> subscribers) {
        try (Jedis jedis = PatientJedis.connect(publisher)) {
            await().until(() -> {
                jedis.publish(CHANNEL, "news");
                return subscribers.stream().noneMatch(List::isEmpty);
            });
        }
    }

    @Test
    void aClustersNodesPassOnWhatIsPublishedOnAnyOfThem() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes()) {
            List<List<String>> subscribers = List.of(
                    subscribe(nodes.port(0), false), subscribe(nodes.port(1), false), subscribe(nodes.port(2), false));
            awaitMessages(nodes.port(2), subscribers);
            subscribers.forEach(List::clear);
            awaitMessages(nodes.port(0), subscribers);
        }
    }

    @Test
    void messagesOnShardChannelsStayInTheirShard() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Jedis elsewhere = PatientJedis.connect(nodes.port(0));
                Jedis primary = PatientJedis.connect(nodes.port(1))) {
            assertThatThrownBy(() -> elsewhere.sendCommand(Command.SPUBLISH, CHANNEL, "x"))
                    .isInstanceOf(JedisMovedDataException.class);
            List<String> onReplica = subscribe(nodes.port(2), true);
            List<String> onPrimary = subscribe(nodes.port(1), true);
            await().until(() -> {
                primary.sendCommand(Command.SPUBLISH, CHANNEL, "news");
                return !onReplica.isEmpty() && !onPrimary.isEmpty();
            });
            assertThat(onPrimary).containsOnly("news");

            nodes.primaries(1, 0); // the channel's shard is served by servers 0 and 2 now
            await().until(() -> onPrimary.getLast().equals("unsubscribed"));
            assertThat(onReplica).containsOnly("news");
        }
    }

    @Test
    void aReplicaPassesOnWhatItsPrimaryPublishes(@TempDir Path directory) throws Exception {
        try (RunningServer primary = TestedTorc.inThisJvm(directory);
                RunningServer replica = TestedTorc.inThisJvm(directory, "replicaof 127.0.0.1 " + primary.port());
                RunningServer second = TestedTorc.inThisJvm(directory, "replicaof 127.0.0.1 " + replica.port())) {
            awaitMessages(primary.port(), List.of(subscribe(replica.port(), false), subscribe(second.port(), false)));
        }
    }
}
