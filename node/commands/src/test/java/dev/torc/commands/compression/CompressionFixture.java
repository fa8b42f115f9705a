package dev.torc.commands.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.store.Compression;
import dev.torc.store.KeyspaceMemory;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/** A cache that compresses only when the test lets it, and a server without compression to compare replies with. */
public abstract class CompressionFixture {
    /** Enough reads to make a value hot. */
    protected static final int READS = 60;

    @AutoClose
    protected final CommandFixture cache = new CommandFixture();

    @AutoClose
    protected final CommandFixture plain = new CommandFixture();

    protected final KeyspaceMemory memory = cache.keyspace().memory();
    protected final Compression compression =
            cache.keyspace().compressionStarter().prepare();

    @BeforeEach
    void turnOn() {
        cache.server().process(new FakeProcess());
        plain.server().process(new FakeProcess());
        memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, cache.nowMs());
        compression.mode(Compression.Mode.YES);
    }

    protected String runOnBoth(String... words) {
        String reply = cache.run(words);
        assertThat(reply).as(String.join(" ", words)).isEqualTo(plain.run(words));
        return reply;
    }

    protected void storeStrings() {
        runOnBoth("set", "s1", "tea".repeat(300));
        runOnBoth("set", "s2", "coffee".repeat(120));
        runOnBoth("set", "s3", "milk".repeat(201));
        runOnBoth("rpush", "ids", "1", "2", "3", "1", "4");
        runOnBoth("pfadd", "visitors", "a", "b");
        runOnBoth("pfdebug", "todense", "visitors");
        compression.drain();
        assertThat(compression.stats().keys()).isEqualTo(4);
    }

    protected void storeHashesAndDocument() {
        runOnBoth("hset", "h1", "n", "7", "data", "tea".repeat(300));
        runOnBoth("hset", "h2", "data", "tea".repeat(299) + "cup", "n", "3");
        runOnBoth("hset", "h3", "data", "milk".repeat(25_000), "n", "5");
        runOnBoth("json.set", "doc", "$", "{\"n\":1,\"a\":[1,2],\"text\":\"" + "tea".repeat(1_000) + "\"}");
        runOnBoth("set", "page", "page".repeat(260_000));
        runOnBoth("rpush", "ids", "1", "2", "3");
        compression.drain();
        assertThat(compression.stats().keys()).isEqualTo(5);
    }

    protected void fillWithHashes(int count) {
        memory.maxmemory(1 << 20);
        for (int i = 0; i < count; i++) {
            cache.run("hset", "h:" + i, "n", "1", "data", "milk".repeat(1_000));
            compression.drain();
        }
        settle();
        compression.tick();
    }

    /** Leaves no room for any plain value, not even by eviction, and returns the memory in use. */
    protected long fillUp() {
        memory.evictionPolicy(EvictionPolicy.NOEVICTION, 5, 10, 1, cache.nowMs());
        memory.maxmemory(memory.usedBytesNow() + 200);
        return memory.usedBytesNow();
    }

    /** Runs a command on each hash, and the compressor only when the command waits. Returns the last reply. */
    protected String editHashes(int count, String command) {
        String reply = "";
        for (int i = 0; i < count; i++) {
            String[] words = command.replace("KEY", "h:" + i).split(" ");
            Client client = cache.newClient();
            reply = cache.run(client, words);
            cache.disconnect(client);
            if (reply.isEmpty()) {
                settle();
                reply = cache.run(words);
            }
        }
        return reply;
    }

    protected void settle() {
        Random random = new Random(1);
        for (int steps = 0; compression.work(random::nextLong); steps++) {
            assertThat(steps).isLessThan(100_000);
        }
    }
}
