package dev.torc.acceptance.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.history.Linearizability.Verdict;
import dev.torc.acceptance.history.Operation.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
    private static final int STEPS = 1_000_000;

    private static Operation write(@Nullable String value, long from, long to) {
        return new Operation(Kind.WRITE, value, from, to, "a");
    }

    private static Operation read(@Nullable String value, long from, long to) {
        return new Operation(Kind.READ, value, from, to, "a");
    }

    private static Operation at(String server, Operation of) {
        return new Operation(of.kind(), of.value(), of.sentNs(), of.endNs(), server);
    }

    private static Verdict verdict(List<Operation> history) {
        return Linearizability.check(history, STEPS).verdict();
    }

    @Test
    void readsFindTheLastWrite() {
        assertThat(verdict(List.of(
                        read(null, 0, 1), write("1", 2, 3), read("1", 4, 5), write(null, 6, 7), read(null, 8, 9))))
                .isEqualTo(Verdict.LINEARIZABLE);
    }

    @Test
    void anOverwrittenValueMayNotComeBack() {
        assertThat(verdict(List.of(write("1", 0, 1), write("2", 2, 3), read("1", 4, 5))))
                .isEqualTo(Verdict.VIOLATED);
        assertThat(verdict(List.of(write("1", 0, 3), write("2", 2, 3), read("1", 4, 5))))
                .isEqualTo(Verdict.LINEARIZABLE);
    }

    @Test
    void twoReadsMayNotDisagreeAboutTheOrder() {
        assertThat(verdict(List.of(write("1", 0, 9), write("2", 0, 9), read("1", 10, 11), read("2", 12, 13))))
                .isEqualTo(Verdict.VIOLATED);
    }

    @Test
    void aWriteOfUnknownOutcomeCountsFromWhenItIsRead() {
        Operation open = write("2", 2, Operation.UNKNOWN);
        assertThat(verdict(List.of(write("1", 0, 1), open, read("1", 4, 5), read("2", 6, 7))))
                .isEqualTo(Verdict.LINEARIZABLE);
        assertThat(verdict(List.of(write("1", 0, 1), open, read("2", 4, 5), read("1", 6, 7))))
                .isEqualTo(Verdict.VIOLATED);
    }

    @Test
    void nobodyReadsWhatWasNeverWritten() {
        assertThat(verdict(List.of(write("1", 0, 1), read("3", 2, 3)))).isEqualTo(Verdict.VIOLATED);
    }

    /**
     * Random histories that one register has shown are right; if the last read finds an old value, they mostly are not.
     */
    @Test
    void historiesOfARealRegisterAreRight() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        int caught = 0;
        for (int run = 0; run < 200; run++) {
            List<Operation> history = new ArrayList<>();
            String value = null;
            for (int i = 0; i < 200; i++) {
                long moment = 10L * i; // each takes effect here
                long from = moment - random.nextInt(60);
                long to = random.nextInt(20) == 0 ? Operation.UNKNOWN : moment + random.nextInt(60);
                if (random.nextBoolean()) {
                    value = random.nextInt(5) == 0 ? null : "v" + i;
                    history.add(write(value, from, to));
                } else {
                    history.add(read(value, from, Math.min(to, moment + 60)));
                }
            }
            assertThat(verdict(history)).as("seed " + seed + ", run " + run).isEqualTo(Verdict.LINEARIZABLE);
            List<Integer> reads = new ArrayList<>();
            for (int i = 0; i < history.size(); i++) {
                if (history.get(i).isRead() && history.get(i).value() != null) {
                    reads.add(i);
                }
            }
            Operation first = history.get(reads.getFirst());
            Operation last = history.get(reads.getLast());
            Collections.replaceAll(history, last, read(first.value(), last.sentNs(), last.endNs()));
            caught += verdict(history) == Verdict.VIOLATED ? 1 : 0;
        }
        assertThat(caught).as("seed " + seed).isGreaterThan(150);
    }

    @Test
    void aFailoverMayLoseAFillButBringsNoStaleValueBack() {
        List<Operation> miss = List.of(write("1", 0, 1), read("1", 2, 3), at("b", read(null, 4, 5)));
        assertThat(verdict(Unconfirmed.relax(miss, true))).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(verdict(Unconfirmed.relax(miss, false))).isEqualTo(Verdict.VIOLATED);
        List<Operation> stale = List.of(write("1", 0, 1), write(null, 2, 3), at("b", read("1", 4, 5)));
        assertThat(verdict(Unconfirmed.relax(stale, true))).isEqualTo(Verdict.VIOLATED);
    }

    @Test
    void aFailoverMayUndoAWriteThatWasReadButNotAcknowledged() {
        for (String value : new String[] {"2", null}) {
            List<Operation> history = List.of(
                    write("1", 0, 1), write(value, 2, Operation.UNKNOWN), read(value, 3, 4), at("b", read("1", 5, 6)));
            assertThat(verdict(history)).isEqualTo(Verdict.VIOLATED);
            assertThat(verdict(Unconfirmed.relax(history, false))).isEqualTo(Verdict.LINEARIZABLE);
        }
    }
}
