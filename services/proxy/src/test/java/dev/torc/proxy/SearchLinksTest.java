package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import dev.torc.proxy.topology.KeyHash;
import dev.torc.proxy.topology.PoolPlacement;
import dev.torc.proxy.topology.PoolServer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which connections a search takes, and what it waits for. */
class SearchLinksTest {
    private static final String SEARCH = "FT.SEARCH i all";
    private static final String NOTHING = "*1\r\n:0\r\n";
    private static final int AT_A_TIME = 32;

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    @Test
    void getOfAnotherClientDoesNotWaitBehindASearch() {
        client.say(SEARCH);
        Peer searching = cluster.asked(SEARCH);
        Peer other = cluster.client();
        other.say("GET k");
        assertThat(cluster.asked("GET k").send("$1\r\nv\r\n")).isNotSameAs(searching);
        assertThat(other.replies()).isEqualTo("$1 v ");

        searching.send(NOTHING);
        assertThat(client.replies()).isEqualTo("*1 :0 ");
    }

    @Test
    void searchRunsBetweenTheWritesOfItsPipeline() {
        cluster.place(1, 2);
        client.say("DEL a");
        client.say(SEARCH);
        client.say("DEL b");

        cluster.asked("DEL a").send(":1\r\n");
        cluster.asked(SEARCH).send(NOTHING);
        cluster.asked("DEL b").send(":0\r\n");
        assertThat(client.replies()).isEqualTo(":1 *1 :0 :0 ");
    }

    @Test
    void manySearchesShareFewConnections() {
        List<Peer> clients = searchers(AT_A_TIME + 8);
        List<Peer> links = cluster.allAsked(SEARCH);
        assertThat(links).hasSize(AT_A_TIME);

        links.forEach(link -> link.send(NOTHING));
        settle();
        List<Peer> later = cluster.allAsked(SEARCH);
        assertThat(later).hasSize(8).isSubsetOf(links);
        later.forEach(link -> link.send(NOTHING));
        assertThat(clients).allSatisfy(each -> assertThat(each.replies()).isEqualTo("*1 :0 "));
    }

    @Test
    void lostConnectionsGiveTheirTurnsBack() {
        searchers(AT_A_TIME);
        cluster.allAsked(SEARCH).forEach(Peer::disconnect);
        settle();

        assertThat(cluster.allAsked(SEARCH)).as("sent again").hasSize(AT_A_TIME);
    }

    private List<Peer> searchers(int count) {
        List<Peer> clients = Stream.generate(cluster::client).limit(count).toList();
        clients.forEach(each -> each.say(SEARCH));
        settle();
        return clients;
    }

    /** Gives the simulated loop the further steps that so many connections need. */
    private void settle() {
        for (int i = 0; i < 4; i++) {
            assertThat(client.replies()).isEmpty();
        }
    }

    @Test
    void searchIsSentAgainWhileAShardFailsOver() {
        client.say(SEARCH);
        cluster.asked(SEARCH).send("-CLUSTERDOWN 1 of 2 shards did not answer in time, among them s2\r\n");
        cluster.asked(SEARCH).send(NOTHING);

        assertThat(client.replies()).isEqualTo("*1 :0 ");
    }

    @Test
    void poolIsRefusedInTransactionsToo() {
        List<PoolServer> servers = List.of(PoolServer.parse("127.0.0.1:1:1"), PoolServer.parse("127.0.0.1:2:1"));
        cluster.place(new PoolPlacement(servers, KeyHash.FNV1A_64, "", false));
        client.say("FT.CREATE i SCHEMA t TAG");
        assertThat(client.replies()).startsWith("-ERR search is not supported for pools");

        List.of("MULTI", SEARCH, "EXEC").forEach(client::say);
        assertThat(client.replies()).matches("\\+OK -ERR search is not supported .* -EXECABORT .*");
    }
}
