package dev.torc.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.client.error.UnknownOutcomeException;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client and a shard whose nodes cannot vouch for their data, or are silent. Each node's name is its value. */
@Large
class PartitionTest {
    private static final int READS = 50;

    private final Member primary = new Member("primary");
    private final Member replica = new Member("replica");
    private final Member other = new Member("other");

    /** The shard's nodes, the primary first. */
    private volatile List<Member> members = List.of(primary, replica);

    PartitionTest() throws IOException {}

    private final class Member {
        final String name;
        final FakeNode node;
        final AtomicInteger reads = new AtomicInteger();
        final AtomicInteger deletes = new AtomicInteger();
        final AtomicInteger looks = new AtomicInteger();

        /** The error with which this node answers reads, or null. */
        volatile String refusal;

        /** How many of the first deletes this node refuses too. */
        volatile int refusedDeletes;

        Member(String name) throws IOException {
            this.name = name;
            node = new FakeNode(this::reply);
        }

        private String reply(String command) {
            String error = refusal == null ? null : "-" + refusal + "\r\n";
            if (command.startsWith("GET c:")) {
                reads.incrementAndGet();
                return error == null ? "+" + name + "\r\n" : error;
            }
            if (command.startsWith("PTTL") || command.startsWith("EXISTS")) {
                return error == null ? ":-1\r\n" : error;
            }
            if (command.equals("CLIENT POSITION") || command.startsWith("CLIENT MISSED")) {
                return error == null ? "*2\r\n+1-1\r\n*0\r\n" : error;
            }
            if (command.equals("CLUSTER SLOTS")) {
                looks.incrementAndGet();
                return slots();
            }
            if (command.startsWith("DEL")) {
                return deletes.incrementAndGet() <= refusedDeletes ? error : ":1\r\n";
            }
            return "+cluster_enabled:1\r\n";
        }
    }

    private String slots() {
        List<Member> now = members;
        return now.stream()
                .map(member -> "*2\r\n$9\r\n127.0.0.1\r\n:" + member.node.port() + "\r\n")
                .collect(Collectors.joining("", "*1\r\n*" + (2 + now.size()) + "\r\n:0\r\n:16383\r\n", ""));
    }

    private TorcBuilder client(Duration timeout) {
        return Torc.builder("redis://127.0.0.1:" + primary.node.port()).timeout(timeout);
    }

    @AfterEach
    void close() throws IOException {
        for (Member member : List.of(primary, replica, other)) {
            member.node.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVED 1 127.0.0.1:PRIMARY", "CLUSTERDOWN too old", "MASTERDOWN too old", "LOADING data"})
    void readsAvoidAReplicaThatRefusesAndReturnToIt(String refusal) {
        try (Torc torc = client(ofSeconds(60)).connect()) {
            Cache<String, String> cache = fromReplicas(torc);
            replica.refusal = refusal.replace("PRIMARY", Integer.toString(primary.node.port()));

            assertThatReadsAvoidTheReplica(cache, "primary");

            replica.refusal = null;
            await().until(() -> cache.getIfPresent("k"), "replica"::equals);
        }
    }

    @Test
    void aReplicaThatLeavesOneReadToItsPrimaryGetsTheNext() {
        try (Torc torc = client(ofSeconds(60)).connect()) {
            Cache<String, String> cache = fromReplicas(torc);
            replica.refusal = "ASK 1 127.0.0.1:" + primary.node.port();
            assertThat(cache.getIfPresent("k")).isEqualTo("primary");

            replica.refusal = null;
            assertThat(cache.getIfPresent("k")).isEqualTo("replica");
        }
    }

    @Test
    void anotherReplicaIsPreferredToThePrimary() {
        members = List.of(primary, replica, other);
        try (Torc torc = client(ofSeconds(60)).connect()) {
            Cache<String, String> cache = fromReplicas(torc);
            replica.refusal = "MASTERDOWN too old";

            assertThatReadsAvoidTheReplica(cache, "other");
        }
    }

    @Test
    void aReadThatAReplicaLeavesUnansweredGoesToThePrimary() {
        try (Torc torc = client(ofSeconds(6)).connect()) {
            Cache<String, String> cache = fromReplicas(torc);
            replica.node.silenceConnections();

            assertThat(cache.getIfPresent("k")).isEqualTo("primary");

            await("a new connection is used").until(() -> cache.getIfPresent("k"), "replica"::equals);
        }
    }

    @Test
    void aSilentConnectionIsResetAndMadeAnewEvenIfFewCallsUseIt() {
        members = List.of(primary);
        try (Torc torc = client(ofSeconds(2)).connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            await().until(() -> cache.getIfPresent("k"), "primary"::equals);
            primary.node.silenceConnections();

            assertThatThrownBy(() -> cache.invalidate("k")).isInstanceOf(UnknownOutcomeException.class);

            await("the connection is reset").until(() -> primary.node.resets.get() > 0);
            await().until(() -> cache.getIfPresent("k"), "primary"::equals);
        }
    }

    @Test
    void aPrimaryThatRefusesReadsMakesTheClientLookForItsSuccessor() {
        members = List.of(primary);
        try (Torc torc = client(ofSeconds(60)).connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            assertThat(cache.getIfPresent("k")).isEqualTo("primary");
            primary.refusal = "CLUSTERDOWN no lease";

            // Without a reason the client looks every three seconds, which is 20 times while a test waits.
            await().until(() -> cache.getIfPresent("k") == null && primary.looks.get() > 25);

            members = List.of(replica);
            await().until(() -> cache.getIfPresent("k"), "replica"::equals);
        }
    }

    /** A new primary may lack its replicas for a moment, and nodes may name each other as the primary. */
    @ParameterizedTest
    @ValueSource(strings = {"NOREPLICAS not yet", "MOVED 1 127.0.0.1:PRIMARY"})
    void aWriteWaitsUntilAFailoverIsOver(String refusal) {
        primary.refusal = refusal.replace("PRIMARY", Integer.toString(primary.node.port()));
        primary.refusedDeletes = 10;
        try (Torc torc = client(ofSeconds(60)).connect()) {
            torc.cache("c", String.class).build().invalidate("k");
        }

        assertThat(primary.deletes).hasValue(11);
    }

    @Test
    void aWriteDoesNotStayWithALostNodeToWhichItWasRedirected() {
        primary.refusal = "MOVED 1 127.0.0.1:" + FreePort.find();
        primary.refusedDeletes = 1;
        try (Torc torc = client(ofSeconds(60)).connect()) {
            torc.cache("c", String.class).build().invalidate("k");
        }

        assertThat(primary.deletes).hasValue(2);
    }

    @Test
    void aNearCacheEndsWithinItsBoundWhenItsPrimaryGivesNoPosition() throws InterruptedException {
        Duration bound = ofMillis(1_500);
        try (Torc torc = client(ofSeconds(60)).nearStaleness(bound).connect()) {
            Cache<String, String> cache =
                    torc.cache("c", String.class).nearCache(10).build();
            await("the value is kept").until(() -> {
                int before = primary.reads.get();
                return "primary".equals(cache.getIfPresent("k")) && primary.reads.get() == before;
            });

            primary.refusal = "CLUSTERDOWN no lease";
            Thread.sleep(bound.toMillis());

            assertThat(cache.getIfPresent("k")).isNull();
        }
    }

    /** Returns a cache whose reads have reached the replica. */
    private Cache<String, String> fromReplicas(Torc torc) {
        Cache<String, String> cache =
                torc.cache("c", String.class).readFromReplicas().build();
        await().pollInterval(ofMillis(5)).until(() -> cache.getIfPresent("k"), "replica"::equals);
        return cache;
    }

    /** The replica gets the read that finds the fault, and a trial each second. */
    private void assertThatReadsAvoidTheReplica(Cache<String, String> cache, String instead) {
        long startNanos = System.nanoTime();
        int before = replica.reads.get();
        for (int i = 0; i < READS; i++) {
            assertThat(cache.getIfPresent("k")).isEqualTo(instead);
        }
        int asked = replica.reads.get() - before;
        assertThat((long) asked)
                .isLessThanOrEqualTo(1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
    }
}
