package dev.torc.commands.data.hyperloglog;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.memory.Memory;

/** PFSELFTEST: checks that both forms keep their registers, and that estimates are as precise as the theory says. */
final class SelfTest {
    private static final int ELEMENTS = 100_000;

    /** The accepted error: four times the standard error, 1.04 / sqrt(registers). */
    private static final double ERROR_MAX = 4 * 1.04 / Math.sqrt(Element.REGISTERS);

    private SelfTest() {}

    static void run(Call call) {
        Draft sparse = new Draft(call, 0);
        byte[] expected = new byte[Element.REGISTERS];
        for (int n = 1; n <= ELEMENTS; n++) {
            Memory.putLong(call.scratch(), n);
            long hash = Element.hash(call.scratch(), Long.BYTES);
            int register = Element.register(hash);
            int rank = Element.rank(hash);
            if (sparse.raise(register, rank) != rank > expected[register]) {
                throw new CommandException("TESTFAILED Register " + register + " after " + n + " elements");
            }
            expected[register] = (byte) Math.max(expected[register], rank);
            if (Integer.bitCount(n) == 1 || n == ELEMENTS) {
                int[] histogram = sparse.histogram();
                for (byte each : expected) {
                    histogram[each]--;
                }
                long estimate = Cardinality.estimate(sparse.histogram());
                boolean same = java.util.Arrays.stream(histogram).allMatch(left -> left == 0);
                if (!same || Math.abs(estimate - n) > Math.max(1, n * ERROR_MAX)) {
                    throw new CommandException("TESTFAILED Estimate " + estimate + " of " + n + " elements");
                }
            }
        }
        call.reply().ok();
    }
}
