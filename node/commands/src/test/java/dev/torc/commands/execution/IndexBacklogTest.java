package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.call.client.Client;
import dev.torc.search.index.Indexes;
import dev.torc.search.index.MaintenanceThreads;
import dev.torc.search.schema.SchemaParser;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writers of indexed keys wait while their index is far behind. Its upkeep runs only when a test says so. */
class IndexBacklogTest implements MaintenanceThreads {
    private final CommandFixture commands = new CommandFixture();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Indexes indexes = new Indexes(commands.keyspace(), this, commands::nowMs, () -> 1);
    private final Client writer = commands.newClient();

    @Override
    public void after(long delayNs, Runnable task) {
        tasks.add(task);
    }

    @Override
    public int threads() {
        return 1;
    }

    @AfterEach
    void close() {
        indexes.close();
        commands.close();
    }

    private void runUpkeep() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void fallBehind() {
        indexes.define(List.of(SchemaParser.parse(List.of("i", "PREFIX", "1", "doc:", "SCHEMA", "n", "NUMERIC"))));
        runUpkeep();
        for (int i = 0; i < 20_000 && !writer.postponed(); i++) {
            commands.run(writer, "HSET", "doc:" + i, "n", "1");
        }
        assertThat(writer.postponed()).isTrue();
    }

    @Test
    void aWriterGoesOnWhenTheIndexHasCaughtUp() {
        fallBehind();
        FakeConnection connection = (FakeConnection) writer.connection();
        assertThat(connection.resumed()).isFalse();

        runUpkeep();

        assertThat(connection.resumed()).isTrue();
        assertThat(commands.run("HSET", "doc:new", "n", "1")).isEqualTo(":1\r\n");
    }

    @Test
    void readsAndOtherKeysDoNotWait() {
        fallBehind();
        assertThat(commands.run("HGET", "doc:0", "n")).isEqualTo("$1\r\n1\r\n");
        assertThat(commands.run("SET", "other", "1")).isEqualTo("+OK\r\n");
        commands.run("SELECT", "1");
        assertThat(commands.run("SET", "doc:0", "1")).isEqualTo("+OK\r\n");
    }

    @Test
    void aTransactionWaitsForAnyOfItsKeys() {
        Client client = commands.newClient();
        commands.run(client, "MULTI");
        commands.run(client, "HSET", "doc:queued", "n", "1");
        commands.run(client, "SET", "other", "1");
        fallBehind();

        assertThat(commands.run(client, "EXEC")).isEmpty();
        assertThat(client.postponed()).isTrue();
    }

    @Test
    void aRepeatedCommandOfABatchWaitsToo() {
        fallBehind();
        Client client = commands.newClient();
        commands.runBatch(
                client,
                IntStream.range(0, 4)
                        .mapToObj(i -> new String[] {"SET", (i < 3 ? "other:" : "doc:string:") + i, "1"})
                        .toList());
        assertThat(client.postponed()).isTrue();
        assertThat(commands.run("EXISTS", "other:2", "doc:string:3")).isEqualTo(":1\r\n");
    }
}
