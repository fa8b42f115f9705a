package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FakeServer;
import dev.torc.proxy.topology.AskedUsers;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.OneServer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class AskedUsersTest {
    private static void ask(AskedUsers users) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        users.ask(done::countDown);
        assertThat(done.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void aNodeThatCannotAnswerNowDeletesNoUser() throws Exception {
        List<List<String>> told = new CopyOnWriteArrayList<>();
        try (FakeServer node = new FakeServer();
                AskedUsers users = new AskedUsers(
                        new NodeLogin(null, null, null),
                        () -> new OneServer(NodeAddress.parse("127.0.0.1:" + node.port())),
                        () -> false,
                        told::add)) {
            for (String error : List.of(
                    "LOADING this node does not know the users",
                    "BUSY running a script",
                    "MASTERDOWN no link",
                    "QUOTA user")) {
                node.answer(_ -> "-" + error + "\r\n");
                ask(users);
                assertThat(told).isEmpty();
            }
            node.answer(words -> words.contains("LIST") ? "*1\r\n$11\r\nuser bob on\r\n" : "+OK\r\n");
            Awaitility.await().atMost(1, TimeUnit.MINUTES).until(() -> {
                ask(users); // a busy machine may miss the second that a node has to answer
                return !told.isEmpty();
            });
            assertThat(told).containsExactly(List.of("user bob on"));
        }
    }
}
