package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.data.collection.Stores;
import dev.torc.commands.data.set.SetCommands;
import dev.torc.peers.Large;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.CollectionEditor;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands build large results without locks, and still act as if they ran in one step. */
class LargeResultsTest {
    private static final int MANY = 11_000;

    private CommandFixture commands = new CommandFixture();

    @AfterEach
    void close() {
        commands.close();
    }

    private String run(String line) {
        return commands.run(line.split(" "));
    }

    private void fill(String command, IntFunction<String> element) {
        run(command + " " + IntStream.range(0, MANY).mapToObj(element).collect(Collectors.joining(" ")));
    }

    /** Runs a command inside MULTI, which keeps its locks from the beginning to the end. */
    private String runLocked(String line) {
        run("multi");
        run(line);
        return run("exec").substring("*1\r\n".length());
    }

    @Test
    void aResultIsBuiltOnceWhileItsPartitionIsFree() {
        List<Boolean> wasFree = new ArrayList<>();
        CommandRegistry.Builder registry = CommandRegistry.builder();
        SetCommands.register(registry);
        registry.onCollections("zrangestore", call -> {
            Collection[] inputs = {call.open(call.key(2), Record.SET, call.findView(call.key(2)))};
            Stores.build(call, 1, inputs, MANY, copies -> {
                Partition partition = call.partition(call.key(2));
                wasFree.add(partition.tryLock());
                partition.unlock();
                CollectionBuffer result = call.newCollection();
                result.begin(Record.SET).add(call.address(1), call.length(1));
                return result;
            });
        });
        commands.close();
        commands = new CommandFixture(registry.build());
        fill("sadd s", i -> "m" + i);

        assertThat(run("zrangestore to s 0 -1")).isEqualTo(":1\r\n");
        assertThat(wasFree).containsExactly(true);
    }

    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sunionstore to s missing s",
                "sinterstore to s s",
                "sdiffstore to s s",
                "zunionstore to 3 z s missing weights 0.1 3 5",
                "zinterstore to 2 s z aggregate max",
                "zdiffstore to 2 z missing",
                "zrangestore to z 5 -5 rev",
                "sort s desc limit 3 10000 store to",
                "sort s by w* desc get #",
                "sort z by w* limit 10 20"
            })
    void resultsAndCountsAreThoseUnderLocks(String line) {
        fill("sadd s", i -> "" + 2 * i);
        fill("zadd z", i -> i % 97 + " " + i);
        fill("mset", i -> "w" + i + " " + i * 31 % 1000);
        run("config resetstat");
        List<String> expected = List.of(runLocked(line), lookUps(), run("dump to"));
        run("del to");
        run("config resetstat");

        assertThat(List.of(run(line), lookUps(), run("dump to"))).isEqualTo(expected);
    }

    private String lookUps() {
        return run("info stats")
                .lines()
                .filter(line -> line.startsWith("keyspace_"))
                .collect(Collectors.joining());
    }

    @Test
    void sortByKeysFollowsTheirValues() {
        fill("rpush l", i -> "" + i);
        fill("mset", i -> "w" + i + " " + Math.abs(i - 500.25));
        assertThat(run("sort l by w* limit 0 2")).isEqualTo("*2\r\n$3\r\n500\r\n$3\r\n501\r\n");
        run("set w7 text");
        assertThat(run("sort l by w*")).startsWith("-ERR One or more scores");
    }

    @Test
    void anInputThatChangesMeanwhileIsReadAgain() {
        fill("zadd z", i -> i + " m" + i);
        betweenRuns(() -> setScore("z", "m9000", 9000.5));

        assertThat(run("zunionstore z 1 z weights 2")).isEqualTo(":" + MANY + "\r\n");
        assertThat(run("zscore z m9000")).isEqualTo("$5\r\n18001\r\n");
    }

    @Test
    void aPauseThatBeginsMeanwhileHoldsTheResultBack() {
        fill("sadd s", i -> "m" + i);
        betweenRuns(
                () -> commands.server().pause().start(Pause.Reason.COMMAND, Long.MAX_VALUE, true, commands.nowMs()));

        assertThat(run("sunionstore to s")).isEmpty();
        assertThat(commands.client().postponed()).isTrue();
        assertThat(commands.run(commands.newClient(), "exists", "to")).isEqualTo(":0\r\n");
    }

    @Test
    void anErrorIsTheOnlyReplyAndStoresNothing() {
        fill("sadd s", i -> "m" + i);
        assertThat(run("sort s store to")).startsWith("-ERR One or more scores").hasLineCount(1);
        assertThat(run("exists to")).isEqualTo(":0\r\n");
    }

    @Test
    void aRestoredValueIsWholeAndServesAWaitingClient() {
        fill("zadd z", i -> i + " m" + i);
        String dump = run("dump z");
        Client waiting = commands.newClient();
        commands.run(waiting, "bzpopmin", "to", "0");

        assertThat(commands.run("restore", "to", "0", dump.substring(dump.indexOf('\n') + 1, dump.length() - 2)))
                .isEqualTo("+OK\r\n");
        assertThat(commands.heard(waiting)).contains("m0");
        assertThat(run("zrange to 0 -1 withscores")).isEqualTo(run("zrange z 1 -1 withscores"));
    }

    /** Runs an action at the end of the next command's first run, while its partitions are still locked. */
    private void betweenRuns(Runnable action) {
        commands.log(new WriteLog() {
            @Override
            public boolean hasRoomFor(long bytes) {
                return true;
            }

            @Override
            public boolean isComplete() {
                return false;
            }

            @Override
            public void beginGroup() {}

            @Override
            public void endGroup() {
                commands.log(WriteLog.NONE);
                action.run();
            }
        });
    }

    private void setScore(String name, String member, double score) {
        Keyspace keyspace = commands.keyspace();
        try (Arena arena = Arena.ofConfined();
                CollectionEditor editor = new CollectionEditor(keyspace)) {
            Key key = new Key().set(arena.allocateFrom(name).address(), name.length(), keyspace.hasher());
            long record = keyspace.partitionOf(key).find(0, key, commands.nowMs(), Partition.Access.WRITE);
            editor.open(0, key, Record.SORTED_SET, record, commands.nowMs())
                    .put(arena.allocateFrom(member).address(), member.length(), score);
        }
    }
}
