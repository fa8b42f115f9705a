package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class LeavingClientsTest {
    @Test
    void aClientThatClosesJustBeforeItsEvictionDoesNotWidenTheBudget() throws IOException {
        try (RunningServer running = new RunningServer()) {
            ServerState server = running.server().state();
            NetworkMemory.Budget budget = new NetworkMemory.Budget(0);
            ClientEviction eviction = new ClientEviction(server, budget);
            InvocationHandler closesWhenMeasured = (_, method, _) -> {
                if (method.getName().equals("queryCapacity")) {
                    for (Client client : server.clients().all()) {
                        server.clients().remove(client);
                        eviction.closed(client);
                    }
                    return budget.limit();
                }
                Class<?> type = method.getReturnType();
                return type == void.class || type == String.class ? "" : Array.get(Array.newInstance(type, 1), 0);
            };
            var connection = (ClientConnection) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {ClientConnection.class}, closesWhenMeasured);
            server.clients().add(new Client(server.clients().nextId(), connection, 0), Long.MAX_VALUE);

            eviction.settingsChanged();

            assertThat(server.clients().evicted()).isOne();
            budget.count(budget.limit());
            assertThat(budget.isAlarming()).isTrue();
        }
    }
}
