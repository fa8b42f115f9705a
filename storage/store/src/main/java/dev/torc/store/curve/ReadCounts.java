package dev.torc.store.curve;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the reads of the last minutes, and makes estimates of them.
 *
 * <p>The sample's own hit ratio would be a poor estimate: it depends on whether the few hottest keys are in it. So the
 * curve begins at the server's exact hit ratio, and the sample only tells how many more or fewer reads another size
 * would miss. A hot key hits at all sizes, or misses at all sizes, and so changes nothing. By chance the sample has
 * more or less than its share of the other keys. Its share of the evictions tells that, and corrects it.
 */
final class ReadCounts {
    private static final double HALF_LIFE_MS = 300_000;

    /** If the sample's misses differ from the real ones by more than this factor, a hot key has skewed them. */
    private static final double MISSES_CHANCE = 1.05;

    /** The same for evictions. No hot key skews them, but a replica counts none of its own. */
    private static final double EVICTIONS_CHANCE = 1.25;

    private final double[] missesBySize = new double[Sample.PERCENTS.length];
    private final double[] missesByCause = new double[MissCause.values().length];
    private double hits;
    private double misses;
    private double evictions;
    private double sampledEvictions;
    private double sampledHits;
    private double unknownHits;

    void addReal(long newHits, long newMisses, long newEvictions) {
        evictions = Math.max(0, evictions + newEvictions);
        hits = Math.max(0, hits + newHits);
        misses = Math.max(0, misses + newMisses);
    }

    /** @param weight number of reads that this one stands for */
    void sampledHit(boolean isKnown, long weight) {
        sampledHits += weight;
        unknownHits += isKnown ? 0 : weight;
    }

    void sampledMiss(MissCause cause, long weight) {
        missesByCause[cause.ordinal()] += weight;
    }

    void sampledEviction(long weight) {
        sampledEvictions += weight;
    }

    void scaledMiss(int size, long weight) {
        missesBySize[size] += weight;
    }

    void decay(long elapsedMs) {
        multiply(Math.pow(0.5, elapsedMs / HALF_LIFE_MS));
    }

    void clear() {
        multiply(0);
    }

    private void multiply(double factor) {
        hits *= factor;
        misses *= factor;
        evictions *= factor;
        sampledEvictions *= factor;
        sampledHits *= factor;
        unknownHits *= factor;
        for (int i = 0; i < missesBySize.length; i++) {
            missesBySize[i] *= factor;
        }
        for (int i = 0; i < missesByCause.length; i++) {
            missesByCause[i] *= factor;
        }
    }

    long hits() {
        return Math.round(hits);
    }

    long reads() {
        return Math.round(hits) + Math.round(misses);
    }

    /** Returns the part of the hits that found a key which the sample had not seen before. */
    double unknownShare() {
        return unknownHits / Math.max(1, Math.max(hits, sampledHits));
    }

    /** Returns the factor that makes an estimate exact, or 1 if they differ by more than chance explains. */
    private static double correction(double estimate, double exact, double chance) {
        return estimate > 0 && exact <= estimate * chance && estimate <= exact * chance ? exact / estimate : 1;
    }

    List<HitCurve.Point> points() {
        double today = missesBySize[Sample.TODAY];
        double correction = correction(sampledEvictions, evictions, EVICTIONS_CHANCE);
        double evicted = causes().getOrDefault(MissCause.EVICTED, 0L);
        List<HitCurve.Point> points = new ArrayList<>();
        for (int size = 0; size < missesBySize.length; size++) {
            // No memory saves more misses than eviction has caused.
            double saved = Math.min((today - missesBySize[size]) * correction, evicted);
            points.add(new HitCurve.Point(Sample.PERCENTS[size], Math.clamp((hits + saved) / (hits + misses), 0, 1)));
        }
        return points;
    }

    /** Returns the misses by cause. What the sample does not explain counts as first use, as of a hot missing key. */
    Map<MissCause, Long> causes() {
        double all = Arrays.stream(missesByCause).sum();
        double explained = all - missesByCause[MissCause.FIRST_USE.ordinal()];
        double factor = Math.min(correction(all, misses, MISSES_CHANCE), misses / Math.max(1, explained));
        Map<MissCause, Long> causes = new EnumMap<>(MissCause.class);
        long left = Math.round(misses);
        for (MissCause cause : List.of(MissCause.EXPIRED, MissCause.EVICTED, MissCause.INVALIDATED)) {
            long count = Math.min(left, Math.round(missesByCause[cause.ordinal()] * factor));
            causes.put(cause, count);
            left -= count;
        }
        causes.put(MissCause.FIRST_USE, left);
        return causes;
    }
}
