package dev.torc.acceptance.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.sharing.Conflicts.Conflict;
import dev.torc.peers.Nightly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Commands on different partitions share no cache line that one of them writes, except as {@link #EXCEPTIONS} says.
 *
 * <p>A probed server reports each access of its two event loops: fields, elements, atomics, monitors and memory outside
 * the heap. In a round, each loop plays all commands on keys of its own partitions. Two commands conflict if one writes
 * a place, and the other loop's command uses one that may lie in the same cache line. Clements et al. have shown that
 * this count foretells scaling (<i>The Scalable Commutativity Rule</i>, 2013).
 *
 * <p>The test does not see two objects that happen to lie side by side, the kernel's locks, and background work.
 */
@Nightly
class SharingTest {
    /**
     * In so many rounds of 100, any two commands may meet at any place: a table grows, or a partition takes a page or
     * adds a step to the total of memory.
     */
    private static final int BY_CHANCE = 10;

    /**
     * A heading says how seldom its places are shared, and the lines below it name them by class or by field. Each line
     * begins with the most rounds of 100, and with a pattern that the setting and the two commands must match.
     */
    private static final String EXCEPTIONS = """
            # Each write, transaction or script claims one frame; Ring says why. Neighbouring frames share a line.
            100 journal      Ring.claim() Appender Effects Frame InvalidatedTags
            # A write that finds the journal's thread or a replica's sender asleep: the first one after an idle moment.
            100 journal      Journal.sleeping Journal.awaited JournalReader LoopDelegation AbstractLoop EpollLoop Timers
            # Once in a loop's iteration whose replies wait for the kernel: it wakes the journal's thread.
            100 journal      DiskWriter.awaited JournalThread.woken
            # Once in a turn whose replies wait for a replica: it asks the sender, and the answer wakes its loop.
            100 replica      InSyncReplicas Acknowledgements ReplicaSender ConnectedReplica
            100 replica      HeldReplies Session EpollConnection
            # The first delete of a shielded key within the rule's time after a load.
            100 shielded     OutdatedLoads
            # Each invalidation takes the next number.
            100 TAG          InvalidationCounter.last
            # A table of tags gets its first row, or grows by 44 %. Those of dead tags begin anew with each sweep.
            100 TAG.*TAG     CountedHeap Heap Pool Bins Chunk SlabClass UsedTags.size
            # A load lease, once in a slice of housekeeping.
            100 FETCH        OldestLease
            # Sampled keys: about one in 100 here, and 1,000 a second for the survey of loads.
             30 .            CurveSampler Sample KeySample
            # Once for each value whose unique number a client of memcached asks for. Plain get and set take none.
            100 gets.*gets   UniqueNumbers
            # Twice for each command that finds nothing and waits: it is counted, and takes a part of the heap's budget.
            100 BLPOP.*BLPOP BlockedClients QuotaUsage QuotaUsage$Group
            # At most once in 64 KB that are stored or freed: such a value has pages of its own, from one heap for all.
            100 large.*large *
            100 large        NetworkMemory$Budget.used
            # Each read of a new key while tracking-table-max-keys is reached. It compares keys of the fullest
            # partition, and may tell another loop's client to forget one.
            100 limit        *
            """;

    private record Exemption(int rounds, Pattern when, List<String> places) {
        static List<Exemption> all() {
            return EXCEPTIONS
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.strip().split(" +", -1)))
                    .map(words -> new Exemption(
                            Integer.parseInt(words.get(0)),
                            Pattern.compile(words.get(1)),
                            words.subList(2, words.size())))
                    .toList();
        }

        boolean covers(Conflict conflict) {
            String written = conflict.written();
            return conflict.rounds() <= rounds
                    && when.matcher(conflict.setting() + conflict.writer() + conflict.user())
                            .find()
                    && Stream.of("*", written, written.split("\\.", 2)[0]).anyMatch(places::contains);
        }
    }

    private static List<Conflict> conflicts = List.of();

    @BeforeAll
    static void play(@TempDir Path folder) throws Exception {
        Path results = folder.resolve("results");
        Path log = folder.resolve("log");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("@" + Project.ROOT.resolve("app/src/main/jvm/common.options"), "-Xmx512m"));
        command.addAll(ProbedClasses.write(folder));
        command.addAll(List.of(SharingPlayer.class.getName(), results.toString()));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().remove("TORC_CHECKED"); // the checked mode writes what the product does not
        Process player = builder.start();
        try {
            assertThat(player.waitFor(10, TimeUnit.MINUTES)).isTrue();
            assertThat(player.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            player.destroyForcibly();
        }
        conflicts = Files.readAllLines(results).stream().map(Conflict::parse).toList();
    }

    @Test
    void commandsOnDifferentPartitionsShareOnlyWhatIsListed() {
        List<Exemption> exemptions = Exemption.all();
        Collection<Conflict> worstOfEachPlace = onDifferentPartitions()
                .filter(conflict -> conflict.rounds() > BY_CHANCE)
                .filter(conflict -> exemptions.stream().noneMatch(exemption -> exemption.covers(conflict)))
                .collect(Collectors.toMap(
                        Conflict::written,
                        conflict -> conflict,
                        BinaryOperator.maxBy(Comparator.comparingInt(Conflict::rounds)),
                        TreeMap::new))
                .values();

        assertThat(worstOfEachPlace).isEmpty();
    }

    @Test
    void eachUnboundedExceptionIsStillNeeded() {
        assertThat(Exemption.all())
                .filteredOn(exemption -> exemption.rounds() == SharingPlayer.ROUNDS)
                .allMatch(exemption -> onDifferentPartitions().anyMatch(exemption::covers));
    }

    /** Shows that each kind of access is seen, and that the two connections have different loops. */
    @ParameterizedTest
    @CsvSource({
        "a VarHandle,       PartitionLock.held,     GET k@",
        "a field,           PartitionCounters.hits, GET t@",
        "an array,          Heap.usedByKind,        DEL m@",
        "a collection,      OutdatedLoads.keys,     GET shielded@",
        "a monitor,         OutdatedLoads.monitor,  GET shielded@",
        "outside the heap,  Segment.insert(),       SET t@"
    })
    void commandsOnTheSameKeysConflict(String access, String written, String writer) {
        assertThat(conflicts.stream()
                        .filter(conflict -> conflict.setting().equals(SharingPlayer.SAME_KEYS))
                        .filter(conflict -> conflict.writer().startsWith(writer))
                        .map(Conflict::written)
                        .distinct())
                .as(access)
                .contains(written);
    }

    private static Stream<Conflict> onDifferentPartitions() {
        return conflicts.stream().filter(conflict -> !conflict.setting().equals(SharingPlayer.SAME_KEYS));
    }
}
