package dev.torc.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher's choice of heap, on the files of a made-up machine with 64 cores and 64 GB. */
class HeapChoiceTest {
    @TempDir
    Path root;

    @BeforeEach
    void makeMachine() throws IOException {
        write("sys/devices/system/cpu/online", "0-63");
        write("proc/meminfo", "MemTotal:       67108864 kB\nMemFree:        1024 kB");
        write("proc/self/status", "Name:\tsh\nCpus_allowed_list:\t0-239");
        write("proc/self/cgroup", "5:cpu,cpuacct:/docker/1a\n4:memory:/docker/1a\n0::/outer/inner");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    private String flags(String cores, String usersFlags) throws Exception {
        String script = ". src/main/jvm/heap.sh; choose_heap \"$@\"; printf %s \"$heap\"";
        Process shell = new ProcessBuilder("sh", "-uc", script, "sh", root.toString(), cores, usersFlags)
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    void aLargeMachineGetsAParallelCollectorAndRoomForEachCore() throws Exception {
        assertThat(flags("", ""))
                .startsWith("-XX:-UseSerialGC -XX:+UseParallelGC -XX:MaxNewSize=512m -Xmx2560m")
                .endsWith("-Dtorc.young.mb=512");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            proc/self/status                           | Cpus_allowed_list: 0-3,8,10-12 | 64
            sys/fs/cgroup/outer/cpu.max                | 550000 100000                  | 48
            sys/fs/cgroup/outer/inner/cpu.max          | max 100000                     | 512
            sys/fs/cgroup/cpu/cpu.cfs_quota_us         | 1600000                        | 128
            sys/fs/cgroup/cpu/cpu.cfs_quota_us         | -1                             | 512
            sys/fs/cgroup/memory.max                   | 4294967296                     | 128
            sys/fs/cgroup/memory/memory.limit_in_bytes | 9223372036854771712            | 512
            proc/meminfo                               | MemTotal: 8388608 kB           | 256
            """)
    void theYoungGenerationKeepsToTheLimitsOfTheProcess(String file, String text, int megabytes) throws Exception {
        write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
        write(file, text);

        assertThat(flags("", "")).startsWith("-XX:").contains("MaxNewSize=" + megabytes + "m");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sys/devices/system/cpu/online              | 0-3
            proc/self/status                           | Cpus_allowed_list: 7
            sys/fs/cgroup/cpu.max                      | 50000 100000
            sys/fs/cgroup/memory/memory.limit_in_bytes | 1073741824
            """)
    void aSmallServerKeepsItsFlags(String file, String text) throws Exception {
        write(file, text);

        assertThat(flags("", "")).isEmpty();
    }

    @Test
    void givenCoresAndAGivenHeapCount() throws Exception {
        assertThat(flags("1", "")).isEmpty();
        assertThat(flags("16", "")).contains("MaxNewSize=128m");
        assertThat(flags("", "-Da=b -Xmx1g -Dc=d")).contains("MaxNewSize=256m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx96m", "-Xmn16m", "-XX:+UseSerialGC", "-XX:-UseSerialGC -XX:+UseG1GC"})
    void theUsersChoiceHolds(String usersFlags) throws Exception {
        assertThat(flags("", usersFlags)).isEmpty();
    }
}
