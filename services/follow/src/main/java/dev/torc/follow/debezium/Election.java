package dev.torc.follow.debezium;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Chooses the follower that reads. All join a consumer group for one topic, and the one that gets its partition 0 wins.
 * The group reads nothing. Two winners for a moment do no harm, since each stores only what it has applied itself.
 */
final class Election implements ConsumerRebalanceListener, AutoCloseable {
    private static final long JOIN_NS = TimeUnit.SECONDS.toNanos(60);
    private static final Duration LOOK = Duration.ofMillis(100);

    private final Consumer<byte[], byte[]> member;
    private boolean hasJoined;
    private boolean isWon;

    Election(Brokers brokers, String group) {
        member = brokers.consumer(
                Map.of(
                        "client.id",
                        "torc-follow-election",
                        "session.timeout.ms",
                        10_000,
                        "heartbeat.interval.ms",
                        1_000),
                Map.of(
                        "group.id",
                        group,
                        "group.protocol",
                        "classic",
                        "partition.assignment.strategy",
                        CooperativeStickyAssignor.class.getName(),
                        "auto.offset.reset",
                        "latest"));
    }

    /** Joins the group if that is not done, and returns whether this follower is to read. */
    boolean stand(String topic) {
        if (!member.subscription().equals(Set.of(topic))) {
            hasJoined = false;
            member.subscribe(List.of(topic), this);
        }
        long beginNs = System.nanoTime();
        do {
            if (System.nanoTime() - beginNs > JOIN_NS) {
                throw new TimeoutException("joining the group");
            }
            member.poll(LOOK);
        } while (!hasJoined);
        return isWon;
    }

    /** Stays in the group, without a wait. */
    boolean isStillWon() {
        member.poll(Duration.ZERO);
        return isWon;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> added) {
        member.pause(added);
        hasJoined = true;
        isWon = hasFirst(member.assignment());
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> removed) {
        isWon &= !hasFirst(removed);
    }

    private static boolean hasFirst(Collection<TopicPartition> partitions) {
        return partitions.stream().anyMatch(partition -> partition.partition() == 0);
    }

    @Override
    public void close() {
        Brokers.close(member);
    }
}
