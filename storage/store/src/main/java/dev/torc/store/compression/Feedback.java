package dev.torc.store.compression;

/**
 * Decides from the results of compression when to train a dictionary, and when to leave new values alone. Thread-safe.
 *
 * <p>Training is due whenever the volume of written data has quadrupled, because more samples make a better dictionary.
 * It is also due when the data has changed, which shows in <em>misfits</em>: values that compress almost as well
 * without the dictionary.
 */
public final class Feedback {
    private static final long FIRST_VOLUME = 32 << 10;
    private static final long MAX_VOLUME = 1 << 30;
    private static final int VALUES_PER_PROBE = 16;
    private static final int PROBES_PER_WINDOW = 64;

    /** A rise in the share of misfits that is four standard deviations beyond chance. */
    private static final double DRIFT = 0.25;

    /**
     * A byte that shrinks offsets this many that do not, so data counts as incompressible if under 2% of it shrinks.
     */
    private static final int SUCCESS_WEIGHT = 64;

    private static final int FAILURES_TO_REST = 4_096;
    private static final int FAILURES_TO_RESUME = FAILURES_TO_REST - 4 * SUCCESS_WEIGHT;

    private long volume;
    private long dueVolume = FIRST_VOLUME;
    private long values;
    private int probes;
    private int misfits;
    private double usualMisfitShare;
    private double lastMisfitShare;

    /** The incompressible bytes that no success has offset, in units of {@link #meanFailedLength}. May be negative. */
    private double failures;

    private double meanFailedLength = StoredForm.MIN_LENGTH;
    private volatile boolean isResting;
    private volatile boolean isTrainingDue;

    public static boolean isMisfit(int withDictionary, int without) {
        return withDictionary > without * 0.75;
    }

    /** Whether new values are incompressible, so that only a few of them should be tried. */
    public boolean isResting() {
        return isResting;
    }

    public boolean isTrainingDue() {
        return isTrainingDue;
    }

    /** Counts a plain value that is about to be compressed. Returns whether to {@linkplain #probed probe} it. */
    public synchronized boolean count(int length) {
        volume += length;
        if (volume >= dueVolume) {
            isTrainingDue = true;
        }
        return ++values % VALUES_PER_PROBE == 0;
    }

    /** Takes the result for a value that was also compressed without a dictionary. */
    public synchronized void probed(boolean isMisfit) {
        misfits += isMisfit ? 1 : 0;
        if (++probes == PROBES_PER_WINDOW) {
            lastMisfitShare = (double) misfits / probes;
            if (lastMisfitShare > usualMisfitShare + DRIFT) {
                isTrainingDue = true;
            }
            probes = 0;
            misfits = 0;
        }
    }

    /** Takes the result for a newly written value. */
    public synchronized void tried(int length, boolean hasShrunk) {
        if (hasShrunk) {
            double credit = SUCCESS_WEIGHT * (length / meanFailedLength);
            // Credit does not accumulate, but that of one long value covers the short ones until the next.
            failures = Math.max(failures - credit, Math.min(failures, -credit));
        } else {
            failures = Math.min(failures + Math.clamp(length / meanFailedLength, 1, SUCCESS_WEIGHT), FAILURES_TO_REST);
            meanFailedLength += (length - meanFailedLength) / SUCCESS_WEIGHT;
        }
        boolean rests = isResting ? failures > FAILURES_TO_RESUME : failures >= FAILURES_TO_REST;
        if (rests && (!isResting || values % (4 * FAILURES_TO_REST) == 0)) {
            isTrainingDue = true; // short values may shrink only with a dictionary of their own
        } else if (isResting && !rests) {
            usualMisfitShare = 0;
        }
        isResting = rests;
    }

    /** Notes a new current dictionary. */
    public synchronized void adopted(long sampleBytes, double misfitShare) {
        usualMisfitShare = misfitShare;
        failures = 0;
        isResting = false;
        restart(sampleBytes);
    }

    /** Notes that training has found no better dictionary. */
    public synchronized void rejected(long sampleBytes) {
        usualMisfitShare = Math.max(usualMisfitShare, lastMisfitShare);
        restart(sampleBytes);
    }

    public synchronized void clear() {
        adopted(0, 0);
        dueVolume = FIRST_VOLUME;
    }

    private void restart(long sampleBytes) {
        dueVolume = Math.clamp(4 * Math.max(volume, sampleBytes), FIRST_VOLUME, MAX_VOLUME);
        volume = 0;
        probes = 0;
        misfits = 0;
        lastMisfitShare = 0;
        isTrainingDue = false;
    }
}
