package dev.torc.commands.feature.users;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.peers.Large;
import java.lang.management.ManagementFactory;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

/**
 * Ten times the libraries take about ten times the work, counted as allocated bytes. A server has too few libraries for
 * the sizes of {@code WorkTest}.
 */
@Large
class ManyLibrariesTest {
    private static long allocatedBy(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private static void assertLinear(int n, IntToLongFunction work) {
        work.applyAsLong(n); // loads the classes
        long small = work.applyAsLong(n);
        assertThat(work.applyAsLong(10 * n)).isLessThan(20 * small);
    }

    private static void load(CommandFixture commands, int libraries) {
        commands.server().process(new FakeProcess());
        for (int i = 0; i < libraries; i++) {
            String source = "#!lua name=l" + i + "\nredis.register_function('f" + i + "', function() return 1 end)";
            assertThat(commands.run("FUNCTION", "LOAD", source)).startsWith("$");
        }
    }

    @Test
    void librariesAreFlushed() {
        assertLinear(100, n -> {
            try (CommandFixture commands = new CommandFixture()) {
                load(commands, n);
                long work = allocatedBy(() -> commands.run("FUNCTION", "FLUSH"));
                assertThat(commands.run("FUNCTION", "LIST")).isEqualTo("*0\r\n");
                return work;
            }
        });
    }

    @Test
    void librariesAreRestored() {
        assertLinear(100, n -> {
            try (CommandFixture commands = new CommandFixture()) {
                load(commands, n);
                String reply = commands.run("FUNCTION", "DUMP");
                String dump = reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
                commands.run("FUNCTION", "FLUSH");
                return allocatedBy(() ->
                        assertThat(commands.run("FUNCTION", "RESTORE", dump)).isEqualTo("+OK\r\n"));
            }
        });
    }
}
