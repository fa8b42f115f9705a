package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries what {@code bench/cores} decides and computes, on made-up machines. */
@Large
class BenchCoresTest {
    private static final String IMPORTS = """
            import sys
            from pathlib import Path
            from harness import cpus, scaling, serial
            from harness.generators import Stretch
            cores = lambda: cpus.usable_cores(Path(sys.argv[1]))
            """;
    private static final String SPLITS = "for split in cpus.splits(cores()): print(' + '.join(split.describe()))";

    @TempDir
    Path root;

    @BeforeEach
    void requirePython() {
        Programs.require("python3", "python3");
    }

    @Test
    void loopsGetWholeCoresThenHyperThreadsAndAtLastShareWithTheGenerators() throws Exception {
        machine(64, 2, "0-127");

        assertThat(python(SPLITS))
                .containsExactly(
                        "1 + 2",
                        "2 + 4",
                        "4 + 8",
                        "8 + 16",
                        "16 + 32",
                        "32 + 64",
                        "64 hyper-threads + 64",
                        "128 + shared");
    }

    @Test
    void generatorsGetTheOtherSocketAndNoHyperThreadOfALoop() throws Exception {
        machine(8, 2, "0-15");

        assertThat(python("""
                        for loops in (2, 4, 8):
                            split = cpus.split(cores(), loops)
                            print(cpus.listed(split.server), cpus.listed(split.generators), split.connections_each)
                        """))
                .containsExactly(
                        "0,1 7,6,5,4 12", "0,1,2,3 7,6,5,4,15,14,13,12 8", "0,8,1,9,2,10,3,11 7,6,5,4,15,14,13,12 16");
    }

    @Test
    void aSizeThatIsNoPowerOfTwoIsPlayedHalfAndWhole() throws Exception {
        machine(12, 1, "0-11");

        assertThat(python(SPLITS)).containsExactly("1 + 2", "2 + 4", "4 + 8", "6 + 6", "8 + 4", "12 + shared");
    }

    @Test
    void onlyTheCpusOfTheAffinityMaskAreUsed() throws Exception {
        machine(8, 2, "2-3,10,15");

        assertThat(python("print(cores())")).containsExactly("[(2, 10), (3,), (15,)]");
    }

    @Test
    void theQuotaOfAParentGroupIsSpentOnWholeCores() throws Exception {
        machine(64, 2, "0-127");
        write("proc/self/cgroup", "0::/pod/container");
        write("sys/fs/cgroup/pod/container/cpu.max", "max 100000");
        write("sys/fs/cgroup/pod/cpu.max", "450000 100000");

        assertThat(python("print(cores())")).containsExactly("[(0,), (1,), (2,), (3,)]");
    }

    @Test
    void aQuotaOfTheFirstVersionCountsToo() throws Exception {
        machine(8, 1, "0-7");
        write("proc/self/cgroup", "5:memory:/job\n4:cpu,cpuacct:/job");
        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1");
        write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
        write("sys/fs/cgroup/cpu/job/cpu.cfs_quota_us", "100000");
        write("sys/fs/cgroup/cpu/job/cpu.cfs_period_us", "50000");

        assertThat(python(SPLITS)).containsExactly("1 + 1", "2 + shared");
    }

    @Test
    void aRateIsMarkedIfTheGeneratorsWereTheLimit() throws Exception {
        assertThat(python("""
                        for busy in (0.6, 0.97):
                            print(scaling.rate(Stretch(2.5e6, 1, 0, busy), cpus.split([(0,), (1,)], 1)))
                        """)).containsExactly("2.50", "≥ 2.50");
    }

    @Test
    void theSlowestSerialPartAndThePausesMakeTheCeiling() throws Exception {
        assertThat(python("""
                        threads = [("torc-loop-0", 900), ("C2 CompilerThre", 800), ("torc-journal", 100)]
                        threads += [("torc-replica-12", 70), ("torc-replicatio", 2), ("torc-memory", 3)]
                        threads += [("torc-primary-12", 150), ("torc-lane-127.0", 480), ("torc-lane-127.0", 320)]
                        parts = serial.serial_times(threads)
                        for part, ns in parts.items(): print(f"{part}: {ns:.0f}")
                        print(f"{serial.ceiling(parts | {serial.PAUSES: 50}):.0f}")
                        """))
                .containsExactly(
                        "journal writer: 100",
                        "replication sender: 70",
                        "busiest other thread: 3",
                        "replica link thread: 200",
                        "4000000");
    }

    @Test
    void theTimeUnderALockFollowsFromTheWaitsOfTwoLoops() throws Exception {
        // Each loop needs 500 ns for a GET, and holds the lock for a fifth of that.
        assertThat(python("print(round(scaling.held_ns(Stretch(4e6, 0.5, 0.2, 0))))"))
                .containsExactly("100");
    }

    /** Makes up a machine of two sockets. Like Linux, it numbers the first CPU of each core before all second ones. */
    private void machine(int cores, int threadsACore, String allowed) throws IOException {
        write("proc/self/status", "Name:\tpython3\nCpus_allowed_list:\t" + allowed);
        for (int cpu = 0; cpu < cores * threadsACore; cpu++) {
            int core = cpu % cores;
            String topology = "sys/devices/system/cpu/cpu" + cpu + "/topology/";
            write(topology + "physical_package_id", core < cores / 2 ? "0" : "1");
            write(topology + "thread_siblings_list", core + (threadsACore == 1 ? "" : "," + (core + cores)));
        }
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    private List<String> python(String program) throws Exception {
        Map<String, String> environment =
                Map.of("PYTHONPATH", Commands.ROOT.resolve("bench").toString(), "PYTHONUTF8", "1");
        return Commands.run(environment, List.of("python3", "-B", "-c", IMPORTS + program, root.toString()))
                .lines()
                .toList();
    }
}
