package dev.torc.commands.feature.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change.Cause;
import dev.torc.store.Invalidations;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import org.junit.jupiter.api.Test;

class MetaDeleteTest {
    @Test
    void anEntryThatEndsWhileItIsMarkedAsOldGetsNoTimeToLive() throws InterruptedException {
        try (CommandFixture commands = new CommandFixture();
                NativeBuffer name = NativeBuffer.copyOf("k")) {
            commands.run("set", "k", "value", "tags", "1", "k");
            commands.run("fetch", "missing"); // while a lease is open, all invalidations are remembered
            Invalidations invalidations = commands.keyspace().invalidations();
            Key key = new Key().set(name.address(), 1, commands.keyspace().hasher());
            Partition partition = commands.keyspace().partitionOf(key);
            long tag = TagHash.of(name.address(), 1);
            partition.lock();
            partition.keep(true);
            Thread invalidator = Thread.ofPlatform()
                    .start(() -> invalidations.invalidate(_ -> tag, 1, Cause.COMMAND, commands.nowMs()));
            try {
                while (invalidator.isAlive() && invalidator.getState() != Thread.State.TIMED_WAITING) {
                    Thread.onSpinWait(); // until it waits for the key's partition
                }

                assertThat(commands.run("memcached", "k", "md k I T30")).contains("HD");
                assertThat(commands.run("exists", "k")).isEqualTo(":0\r\n");
            } finally {
                partition.keep(false);
                partition.unlock();
                invalidator.join();
            }
        }
    }
}
