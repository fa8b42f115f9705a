package dev.torc.commands.data.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases, events, tracking, memory and the journal treat a document as they treat a string. */
class CachedDocumentsTest {
    private final JsonServer server = new JsonServer();
    private final Client other = server.commands.newClient();

    @AfterEach
    void close() {
        server.close();
    }

    private String lease(String key) {
        String reply = server.send("fetch " + key);
        return reply.substring(reply.lastIndexOf(' ') + 1);
    }

    @Test
    void waitingClientGetsTheLoadedDocumentsText() {
        String token = lease("k");
        assertThat(server.send(other, "fetch k")).isEmpty();

        assertThat(server.send("json.set k $ {\"a\":1} px 500 lease " + token)).isEqualTo("+OK");

        assertThat(server.heard(other)).isEqualTo("*2 {\"a\":1} nil");
        assertThat(server.send("fetch k")).isEqualTo("*2 {\"a\":1} nil");
        assertThat(server.send("mfetch fresh k none")).isEqualTo("*4 {\"a\":1} :500 nil nil");
        assertThat(server.send("mfetch any k")).isEqualTo("*2 {\"a\":1} :500");
    }

    @ParameterizedTest
    @ValueSource(strings = {"json.set k $.a 2", "json.numincrby k a 1", "json.del k a", "json.mset k $.a 2"})
    void changeOfAPartVoidsALease(String change) {
        String ofMissing = lease("k");
        server.send(other, change);
        assertThat(server.send("json.set k $ 0 lease " + ofMissing)).isEqualTo("nil");

        server.send("json.set k $ {\"a\":1,\"b\":1} fresh 10");
        server.commands.advance(11);
        String ofStale = lease("k");
        assertThat(ofStale).containsOnlyDigits();
        server.send(other, change);
        assertThat(server.send("json.set k $ 0 lease " + ofStale)).isEqualTo("nil");
    }

    @Test
    void documentWhoseTagWasInvalidatedDuringItsLoadIsRefused() {
        String token = lease("k");
        server.send(other, "invalidate tag t");

        assertThat(server.send("json.set k $ 1 tags 1 t lease " + token)).isEqualTo("nil");
    }

    @Test
    void eventsHaveRedisNames() {
        KeyWatch.of(server.commands.server())
                .publishEvents(
                        KeyspaceEventsSetting.KEYSPACE | KeyspaceEventsSetting.MODULE | KeyspaceEventsSetting.GENERIC);
        server.send(other, "hello 3");
        server.send(other, "subscribe __keyspace@0__:k");

        Stream.of(
                        "json.set k $ {\"l\":[1,2],\"n\":1} ex 9",
                        "json.set k $.x 1 xx",
                        "json.arrpop k l",
                        "json.numincrby k n 1",
                        "json.mset k $.n 5",
                        "json.forget k")
                .forEach(server::send);

        assertThat(server.heard(other).replace(">3 message __keyspace@0__:k ", ""))
                .isEqualTo("json.set expire json.arrpop json.numincrby json.mset json.del");
    }

    @Test
    void trackingClientHearsOfAChangedPart() {
        server.send("json.set k $ [true]");
        server.send(other, "hello 3");
        server.send(other, "client tracking on");
        server.send(other, "json.mget none k $");

        server.send("json.toggle k $[0]");

        assertThat(server.heard(other)).isEqualTo(">2 invalidate *1 k");
    }

    @Test
    void valueThatGoesToManyMatchesNeedsRoomForEach() {
        server.send("json.set k $ [" + "0,".repeat(999) + "0]");
        server.commands
                .keyspace()
                .memory()
                .maxmemory(server.commands.keyspace().memory().usedBytesNow() + (4 << 20));
        String value = "\"" + "x".repeat(10_000) + "\"";

        assertThat(server.send("json.set k $[*] " + value)).startsWith("-OOM");
        assertThat(server.send("json.set k $[:10] " + value)).isEqualTo("+OK");
    }

    @Test
    void documentsAreEvicted() {
        server.commands
                .keyspace()
                .memory()
                .evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, server.commands.nowMs());
        server.commands
                .keyspace()
                .memory()
                .maxmemory(server.commands.keyspace().memory().usedBytesNow() + (1 << 20));

        for (int i = 0; i < 200; i++) {
            assertThat(server.send("json.set k" + i + " $ \"" + "x".repeat(20_000) + "\""))
                    .isEqualTo("+OK");
        }

        assertThat(server.commands.keyspace().size(0)).isBetween(1L, 100L);
    }

    @Test
    void smallChangesOfALargeDocumentAreSmallInTheJournal() {
        String items = IntStream.range(0, 10_000)
                .mapToObj(i -> "{\"id\":" + i + ",\"name\":\"item-" + i + "\",\"on\":true,\"tags\":[\"a\"]}")
                .collect(Collectors.joining(",", "[", "]"));
        server.send("json.set k $ " + items);
        List<Integer> journaled = new ArrayList<>();
        server.commands.keyspace().sink(change -> journaled.add(change.valueLength()));
        List<String> changes = List.of(
                "json.numincrby k $[5000].id 1000000",
                "json.toggle k $[5000].on",
                "json.strappend k $[5000].name \"more\"",
                "json.arrappend k $[5000].tags \"b\"",
                "json.arrappend k $ {}",
                "json.arrpop k $ 0",
                "json.set k $[7].new [1,2]",
                "json.merge k $[8] {\"on\":null,\"x\":1}",
                "json.mset k $[9].id \"a\" k $[10].id \"b\"",
                "json.del k $[11].name");

        for (String change : changes) {
            journaled.clear();
            server.send(change);
            assertThat(journaled).as(change).isNotEmpty().allMatch(bytes -> bytes < 8_192);
        }
    }
}
