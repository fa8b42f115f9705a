import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Prints the nanoseconds in which one core gets a word that another has written. Two threads raise the word in turn.
 * {@code bench/cores} runs this on two cores.
 */
final class Handover {
    private static final int ROUNDS = 15;
    private static final int TURNS = 200_000;

    /** The word lies in the middle of an array, so that nothing else is in its cache line. */
    private static final int WORD = 32;

    private static final AtomicLongArray WORDS = new AtomicLongArray(2 * WORD);

    private Handover() {}

    public static void main(String[] arguments) {
        Thread.ofPlatform().daemon().start(() -> takeTurns(1, (long) ROUNDS * TURNS));
        double[] nanos = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long began = System.nanoTime();
            takeTurns((long) round * TURNS, (round + 1L) * TURNS);
            nanos[round] = (double) (System.nanoTime() - began) / TURNS;
        }
        Arrays.sort(nanos);
        System.out.println(nanos[ROUNDS / 2]);
    }

    /** Raises the word from every second value on, and waits for the other thread in between. */
    private static void takeTurns(long first, long end) {
        for (long mine = first; mine < end; mine += 2) {
            while (!WORDS.compareAndSet(WORD, mine, mine + 1)) {
                Thread.onSpinWait();
            }
        }
    }
}
