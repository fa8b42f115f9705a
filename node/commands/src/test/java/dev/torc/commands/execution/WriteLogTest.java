package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.environment.WriteLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the dispatcher uses the journal, and what happens when the journal fails. */
class WriteLogTest {
    /** Remembers the room that was last asked for, and fails when a test says so. */
    private static final class Log implements WriteLog {
        long asked;
        boolean failsToBegin;
        boolean failsToEnd;

        @Override
        public boolean hasRoomFor(long bytes) {
            asked = bytes;
            return true;
        }

        @Override
        public boolean isComplete() {
            return false;
        }

        @Override
        public void beginGroup() {
            if (failsToBegin) {
                throw new IllegalStateException("begin");
            }
        }

        @Override
        public void endGroup() {
            if (failsToEnd) {
                throw new IllegalStateException("end");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"copy k other", "rename k other", "renamenx k other", "move k 1"})
    void aValueThatIsStoredOnceMoreNeedsRoomForAllOfIt(String command) {
        try (CommandFixture commands = new CommandFixture()) {
            Log log = new Log();
            commands.log(log);
            commands.run("set", "k", "x".repeat(100_000));
            commands.run(command.split(" "));
            assertThat(log.asked).isBetween(100_000L, 100_100L);
        }
    }

    @Test
    void aCompressedValueNeedsRoomForWhatItUnpacksTo() {
        try (CommandFixture commands = new CommandFixture()) {
            Log log = new Log();
            commands.log(log);
            commands.run("set", "k", "x".repeat(100_000));
            String dump = commands.run("dump", "k");
            String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
            assertThat(payload).hasSizeLessThan(10_000);
            assertThat(commands.run("restore", "other", "0", payload)).isEqualTo("+OK\r\n");
            assertThat(log.asked).isBetween(100_000L, 110_000L);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJournalThatFailsLeavesNothingLocked(boolean atTheBeginning) {
        try (CommandFixture commands = new CommandFixture()) {
            Log log = new Log();
            log.failsToBegin = atTheBeginning;
            log.failsToEnd = !atTheBeginning;
            commands.log(log);
            assertThat(commands.run("mset", "a", "1", "b", "2")).isEqualTo("-ERR internal error\r\n");
            assertNothingIsLocked(commands);
            assertThat(commands.run("flushall")).isEqualTo("-ERR internal error\r\n");
            assertNothingIsLocked(commands);
        }
    }

    private static void assertNothingIsLocked(CommandFixture commands) {
        int locked = 0;
        for (int i = 0; i < commands.keyspace().partitions(); i++) {
            locked += commands.keyspace().partition(i).tryLock() ? 0 : 1;
            commands.keyspace().partition(i).unlock();
        }
        assertThat(locked).isZero();
    }
}
