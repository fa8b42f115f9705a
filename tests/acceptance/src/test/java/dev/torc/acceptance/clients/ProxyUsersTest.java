package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Users that ACL SETUSER makes at a node may do the same at each proxy of the cluster. */
@Large
@Timeout(300)
class ProxyUsersTest {
    private static ThreeNodes nodes;
    private static final List<ProxyServer> PROXIES = new ArrayList<>();
    private final List<RespConnection> open = new ArrayList<>();
    private RespConnection node;

    @BeforeAll
    static void start() throws IOException {
        nodes = new ThreeNodes();
        PROXIES.add(nodes.proxy());
        PROXIES.add(nodes.proxy());
    }

    @AfterAll
    static void stop() {
        PROXIES.forEach(ProxyServer::close);
        nodes.close();
    }

    @BeforeEach
    void connect() throws IOException {
        node = connect(nodes.port(0));
        ask(node, "ACL SETUSER shop reset on >secret ~shop:* &shop:* +@all -@dangerous -ping");
    }

    @AfterEach
    void disconnect() {
        ask(node, "ACL DELUSER shop admin");
        open.forEach(RespConnection::close);
    }

    private RespConnection connect(int port) throws IOException {
        RespConnection connection = new RespConnection("127.0.0.1", port);
        open.add(connection);
        return connection;
    }

    /** A client of a proxy that is logged in. */
    private RespConnection client(int proxy, String user, String password) throws IOException {
        RespConnection connection = connect(PROXIES.get(proxy).port());
        assertThat(ask(connection, "AUTH " + user + " " + password)).isEqualTo("+OK");
        return connection;
    }

    private static String ask(RespConnection connection, String command) {
        RespReply reply = connection.call(command.split(" ", -1));
        return reply.wire().strip().replace("\r\n", " ");
    }

    @Test
    void logInAtEachProxyAtOnceAndUntilThePasswordChanges() throws IOException {
        for (int i = 0; i < 2; i++) {
            RespConnection client = client(i, "shop", "secret");
            assertThat(ask(client, "ACL WHOAMI")).isEqualTo("$4 shop");
            assertThat(ask(connect(PROXIES.get(i).port()), "AUTH shop wrong")).startsWith("-WRONGPASS ");
            assertThat(ask(connect(PROXIES.get(i).port()), "HELLO 3 AUTH shop secret"))
                    .startsWith("%7 ");
        }
        RespConnection before = client(0, "shop", "secret");
        for (int round = 0; round < 10; round++) {
            ask(node, "ACL SETUSER shop resetpass >new" + round);
            for (int i = 0; i < 2; i++) {
                client(i, "shop", "new" + round);
                assertThat(ask(connect(PROXIES.get(i).port()), "AUTH shop secret"))
                        .startsWith("-WRONGPASS ");
            }
        }
        ask(node, "ACL SETUSER shop off");
        assertThat(ask(connect(PROXIES.get(1).port()), "AUTH shop new9")).startsWith("-WRONGPASS ");
        assertThat(ask(before, "SET shop:a 1")).as("who is logged in stays").isEqualTo("+OK");
    }

    /** The same commands, at a node and at a proxy. */
    @Test
    void mayDoAtAProxyWhatTheyMayDoAtANode() throws IOException {
        ask(node, "ACL SETUSER shop (~logs:* +get +mget)");
        RespConnection direct = connect(nodes.port(0));
        ask(direct, "AUTH shop secret");
        RespConnection client = client(0, "shop", "secret");
        for (String command : List.of(
                "PING",
                "ECHO x",
                "CONFIG GET maxmemory",
                "ACL SETUSER shop +@all",
                "CLIENT LIST",
                "CLIENT SETNAME me",
                "KEYS *",
                "FLUSHALL",
                "SUBSCRIBE other",
                "PUBLISH other x",
                "PUBLISH shop:x y",
                "EVAL return(redis.call('get','{x}other')) 0",
                "EVAL return(redis.call('keys','*')) 0",
                "EVAL return(redis.call('echo','x')) 0",
                "SCRIPT FLUSH")) {
            assertThat(ask(client, command)).as(command).isEqualTo(ask(direct, command));
        }
        assertThat(ask(client, "SET other 1")).startsWith("-NOPERM ");
        assertThat(ask(client, "SET shop:a 1")).isEqualTo("+OK");
        assertThat(ask(client, "SET shop:b 2")).isEqualTo("+OK");
        assertThat(ask(client, "MGET shop:a shop:b")).isEqualTo("*2 $1 1 $1 2");
        assertThat(ask(client, "MGET logs:a logs:b")).isEqualTo("*2 $-1 $-1");
        assertThat(ask(client, "MGET shop:a logs:b")).startsWith("-NOPERM ");
        assertThat(ask(client, "MSET shop:a 3 other 3 shop:b 3")).startsWith("-NOPERM ");
        assertThat(ask(client, "MGET shop:a shop:b")).as("nothing was set").isEqualTo("*2 $1 1 $1 2");
    }

    @Test
    void areCheckedInTransactions() throws IOException {
        RespConnection client = client(0, "shop", "secret");
        ask(client, "MULTI");
        assertThat(ask(client, "SET shop:a 1")).isEqualTo("+QUEUED");
        assertThat(ask(client, "SET other 1")).startsWith("-NOPERM ");
        assertThat(ask(client, "EXEC")).startsWith("-EXECABORT ");
        ask(client, "WATCH shop:a");
        assertThat(ask(client, "AUTH default x")).startsWith("-ERR cannot change the user while keys are watched");
        ask(client, "MULTI");
        ask(client, "EVAL return(redis.call('set','{shop:a}','1')) 0");
        ask(client, "SET shop:a 5");
        assertThat(ask(client, "EXEC")).startsWith("*2 -").endsWith(" +OK");
        assertThat(ask(client, "BLPOP other 0")).startsWith("-NOPERM ");
    }

    @Test
    void hearTheirChannelsOnly() throws IOException {
        RespConnection client = client(1, "shop", "secret");
        assertThat(ask(client, "SUBSCRIBE other")).startsWith("-NOPERM ");
        assertThat(ask(client, "GET shop:none")).as("not subscribed").isEqualTo("$-1");
        assertThat(ask(client, "SUBSCRIBE shop:news")).isEqualTo("*3 $9 subscribe $9 shop:news :1");
        ask(node, "PUBLISH shop:news hello");
        assertThat(client.read().items().get(2).text()).isEqualTo("hello");
        ask(node, "ACL SETUSER shop resetchannels");
        assertThat(client.read().kind()).isEqualTo(RespReply.CLOSED);
    }

    /** What was just allowed is not refused, whoever answers. */
    @Test
    void useNewRightsAtOnce() throws IOException {
        RespConnection client = client(0, "shop", "secret");
        for (int i = 0; i < 3; i++) {
            assertThat(ask(client, "PING")).startsWith("-NOPERM ");
            ask(node, "ACL SETUSER shop +ping ~other" + i);
            assertThat(ask(client, "PING")).isEqualTo("+PONG");
            assertThat(ask(client, "MSET other" + i + " 1 shop:a 1")).isEqualTo("+OK");
            ask(node, "ACL SETUSER shop -ping");
            await().until(() -> ask(client, "PING").startsWith("-NOPERM "));
        }
    }

    @Test
    void areDisconnectedWhenTheyAreDeleted() throws IOException {
        List<RespConnection> clients = List.of(client(0, "shop", "secret"), client(1, "shop", "secret"));
        ask(clients.getFirst(), "SET shop:a 1");
        ask(node, "ACL DELUSER shop");
        for (RespConnection client : clients) {
            assertThat(client.read().kind()).isEqualTo(RespReply.CLOSED);
        }
        assertThat(ask(connect(PROXIES.getFirst().port()), "AUTH shop secret")).startsWith("-WRONGPASS ");
    }

    @Test
    void manageUsersIfTheyMay() throws IOException {
        assertThat(ask(connect(PROXIES.getFirst().port()), "ACL SETUSER admin on"))
                .startsWith("-ERR 'acl setuser' is not served by the proxy");
        ask(node, "ACL SETUSER admin on >secret ~* &* +@all");
        RespConnection admin = client(0, "admin", "secret");
        assertThat(ask(admin, "ACL SETUSER shop max-connections=1 max-requests=3"))
                .isEqualTo("+OK");
        RespConnection client = client(0, "shop", "secret");
        assertThat(ask(connect(PROXIES.getFirst().port()), "AUTH shop secret"))
                .isEqualTo("-QUOTA user 'shop' has reached its connection limit");
        await().until(() -> ask(client, "GET shop:a").startsWith("-QUOTA "));
        assertThat(ask(admin, "CLIENT LIST")).contains(" user=shop ").contains(" user=admin ");
        assertThat(ask(admin, "ACL DELUSER shop nobody")).isEqualTo(":1");
        assertThat(client.read().kind()).isEqualTo(RespReply.CLOSED);
    }

    /** A user without rights over users cannot go on as another one. */
    @Test
    void cannotBecomeOthersAtANode() throws IOException {
        ask(node, "ACL SETUSER shop +torc|as");
        RespConnection client = connect(nodes.port(0));
        ask(client, "AUTH shop secret");
        assertThat(ask(client, "TORC AS default")).startsWith("-NOPERM only a user that may run ACL SETUSER");
        assertThat(ask(client, "ACL WHOAMI")).isEqualTo("$4 shop");
        assertThat(ask(node, "TORC AS nobody")).isEqualTo("-ERR User 'nobody' not found");
        assertThat(ask(node, "ACL WHOAMI")).isEqualTo("$7 default");
    }
}
