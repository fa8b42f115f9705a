package dev.torc.commands.data.key;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.store.Partition;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class KeysTest {
    @Test
    void keysLocksOnePartitionAtATime() throws InterruptedException {
        try (CommandFixture commands = new CommandFixture()) {
            for (int i = 0; i < 1000; i++) {
                commands.run("set", "k" + i, "v");
            }
            Partition first = commands.keyspace().partition(0);
            Partition last = commands.keyspace().partition(commands.keyspace().partitions() - 1);
            AtomicReference<String> reply = new AtomicReference<>("");
            last.lock();
            Thread keys = Thread.ofPlatform().start(() -> reply.set(commands.run("keys", "*")));
            while (keys.getState() != Thread.State.TIMED_WAITING) {
                LockSupport.parkNanos(10_000);
            }
            boolean free = first.tryLock();
            first.unlock();
            last.unlock();
            keys.join();
            assertThat(free).isTrue();
            assertThat(reply.get()).startsWith("*1000\r\n");
        }
    }
}
