package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.proxy.tenant.Tenant;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator unblocks, pauses and kills other clients of the proxy. */
@Large
@Timeout(60)
@SuppressWarnings("NullAway.Init")
class OtherClientsTest {
    private RedisServer server;
    private ProxyServer proxy;
    private TestClient operator;
    private TestClient shop;
    private String id;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = RedisServer.start(directory, "--save", "");
        proxy = TestProxy.start(
                TestProxy.settings(
                        64 << 20,
                        TestProxy.tenants(
                                new Tenant.Settings("shop", "secret", 0, 0),
                                new Tenant.Settings("default", "own", 0, 0)),
                        0),
                TestProxy.asking(server.port()));
        operator = new TestClient(proxy.port());
        shop = new TestClient(proxy.port());
        operator.say("AUTH own");
        shop.say("AUTH shop secret");
        shop.say("GET first");
        id = idOf(shop);
    }

    @AfterEach
    void stop() {
        shop.close();
        operator.close();
        proxy.close();
        server.close();
    }

    private static String idOf(TestClient client) {
        return client.say("CLIENT ID").substring(1).strip();
    }

    private void block(TestClient client, String command) {
        client.queue(command.split(" "));
        client.flush();
        await().until(() -> server.text("INFO", "clients").contains("blocked_clients:1"));
    }

    @Test
    void aWaitEndsAsItWouldOnAServer() {
        assertThat(operator.say("CLIENT UNBLOCK " + id)).isEqualTo(":0 ");
        block(shop, "BLPOP list 0");
        assertThat(operator.say("CLIENT UNBLOCK " + id)).isEqualTo(":1 ");
        assertThat(shop.reply()).isEqualTo("*-1 ");
        block(shop, "WAIT 1 0");
        assertThat(operator.say("CLIENT UNBLOCK " + id + " ERROR")).isEqualTo(":1 ");
        assertThat(shop.reply()).startsWith("-UNBLOCKED");
        assertThat(operator.say("CLIENT UNBLOCK 999")).isEqualTo(":0 ");
        assertThat(operator.say("CLIENT UNBLOCK x")).startsWith("-ERR value is not an integer");
        assertThat(operator.say("CLIENT UNBLOCK 1 x")).contains("TIMEOUT or ERROR");
    }

    @Test
    void anElementThatComesMeanwhileIsNotLost() {
        for (int round = 0; round < 50; round++) {
            shop.queue("BLPOP", "list", "0");
            shop.flush();
            operator.queue("RPUSH", "list", "x");
            assertThat(operator.say("CLIENT UNBLOCK " + id)).as("RPUSH").isEqualTo(":1 ");
            boolean unblocked = operator.reply().equals(":1 ");
            assertThat(shop.reply()).isEqualTo(unblocked ? "*-1 " : "*2 $4 list $1 x ");
            assertThat(operator.say("LPOP list")).isEqualTo(unblocked ? "$1 x " : "$-1 ");
        }
    }

    @Test
    void aNodeThatRefusesClientStillServesWaits() {
        server.command("ACL", "SETUSER", "default", "-client");
        block(shop, "BLPOP list 0");
        assertThat(operator.say("CLIENT UNBLOCK " + id)).startsWith("-NOPERM");
        operator.say("RPUSH list x");
        assertThat(shop.reply()).isEqualTo("*2 $4 list $1 x ");
    }

    @Test
    void aTenantDisturbsNoOther() {
        String other = idOf(operator);
        block(operator, "BLPOP list 0");
        assertThat(shop.say("CLIENT UNBLOCK " + other)).isEqualTo(":0 ");
        assertThat(shop.say("CLIENT PAUSE 10000")).contains("other tenants");
    }

    @Test
    void aPauseOfWritesHoldsScripts() {
        long start = System.nanoTime();
        operator.say("CLIENT PAUSE 300 WRITE");
        assertThat(shop.say("EVAL return(redis.call('incr',KEYS[1])) 1 n")).isEqualTo(":1 ");
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(300_000_000);
    }

    @Test
    void noWriteOfAKilledClientComesAfterTheReply() {
        server.command("CLIENT", "PAUSE", "1000", "WRITE");
        shop.queue("INCR", "n");
        shop.flush();
        await().until(() -> server.text("INFO").matches("(?s).*(blocked_clients:1|keys=1).*"));
        assertThat(operator.say("CLIENT KILL ID " + id)).isEqualTo(":1 ");
        assertThat(server.text("INFO", "keyspace")).contains("keys=1");
    }

    @Test
    void aClientThatKillsItselfGetsTheReply() {
        block(shop, "BLPOP list 0");
        assertThat(operator.say("CLIENT KILL SKIPME no")).isEqualTo(":2 ");
        assertThatThrownBy(() -> operator.say("PING")).hasCauseInstanceOf(IOException.class);
    }
}
