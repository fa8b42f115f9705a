package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineMemoryTest {
    @TempDir
    Path root;

    private void write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    @BeforeEach
    void machineOfSixteenGigabytes() throws IOException {
        write("proc/meminfo", "MemTotal:       16777216 kB\nMemFree:         1000000 kB\n");
    }

    @Test
    void withoutLimitsItIsTheMachines() throws IOException {
        assertThat(MachineMemory.bytes(root)).isEqualTo(16L << 30);
        write("proc/self/cgroup", "0::/user.slice\n");
        write("sys/fs/cgroup/user.slice/memory.max", "max\n");
        assertThat(MachineMemory.bytes(root)).isEqualTo(16L << 30);
    }

    @Test
    void aGroupHasWhatTheLeastAboveItHas() throws IOException {
        write("proc/self/cgroup", "0::/outer/inner\n");
        write("sys/fs/cgroup/outer/memory.max", "2147483648\n");
        write("sys/fs/cgroup/outer/inner/memory.max", "4294967296\n");
        assertThat(MachineMemory.bytes(root)).isEqualTo(2L << 30);
    }

    /**
     * In a Docker container with control groups of version 1, the own group is at the top, but its path is the host's.
     */
    @Test
    void aContainersLimitIsFoundWithoutItsPath() throws IOException {
        write("proc/self/cgroup", "5:cpu,cpuacct:/docker/1a2b\n4:memory:/docker/1a2b\n");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "1073741824\n");
        assertThat(MachineMemory.bytes(root)).isEqualTo(1L << 30);
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
        assertThat(MachineMemory.bytes(root)).isEqualTo(16L << 30);
    }

    @Test
    void processorTimeHasItsLimitsInTheSameGroups() throws IOException {
        ControlGroups groups = new ControlGroups(root);
        write("proc/self/cgroup", "5:cpu,cpuacct:/docker/1a2b\n0::/outer/inner\n");
        write("sys/fs/cgroup/outer/inner/cpu.max", "max 100000\n");
        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1\n");
        write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");
        assertThat(groups.cores()).isInfinite();
        write("sys/fs/cgroup/outer/cpu.max", "150000 100000\n");
        assertThat(groups.cores()).isEqualTo(1.5);
        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "25000\n");
        assertThat(groups.cores()).isEqualTo(0.25);
    }

    @Test
    void nobodyKnowsElsewhere() throws IOException {
        assertThat(MachineMemory.bytes(root.resolve("nowhere"))).isZero();
    }
}
