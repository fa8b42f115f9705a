package dev.torc.load.traffic;

import java.math.BigInteger;

/**
 * A permutation of 0 … n-1 that moves neighbours far apart. Without it, popular keys would be loaded one after the
 * other and be neighbours in the server's memory. The processor's caches would then seem faster than they are.
 */
final class Scatter {
    /** Divisor of n that gives the step. The golden ratio leaves the most even gaps. */
    private static final double GOLDEN_RATIO = 0.618_033_988_749_894_9;

    private final long n;
    private final long step;

    /** @param n at most {@link KeySpace#MAX_KEYS}, so that products fit in a long */
    Scatter(long n) {
        this.n = n;
        long candidate = Math.max(1, (long) (n * GOLDEN_RATIO));
        while (!BigInteger.valueOf(candidate).gcd(BigInteger.valueOf(n)).equals(BigInteger.ONE)) {
            candidate++;
        }
        step = candidate;
    }

    long place(long rank) {
        return rank * step % n;
    }
}
