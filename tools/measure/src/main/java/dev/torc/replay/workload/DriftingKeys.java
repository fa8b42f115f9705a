package dev.torc.replay.workload;

import dev.torc.load.traffic.KeyChooser;

/**
 * Chooses keys whose popularity changes over time. A chooser draws ranks, and each rank holds a key. Now and then a new
 * key replaces the old one, which is never requested again. Takes the same memory for any number of keys.
 */
final class DriftingKeys implements KeyChooser {
    private final KeyChooser places;
    private final long keys;
    private final double renewalsPerRequest;
    private long requests;

    /**
     * @param renewalsPerRequest how often a request replaces the key of each rank; at 1e-6 all keys are new after a
     *     million requests
     */
    DriftingKeys(KeyChooser places, long keys, double renewalsPerRequest) {
        this.places = places;
        this.keys = keys;
        this.renewalsPerRequest = renewalsPerRequest;
    }

    /** Returns a key's number. The first key of each rank is below {@code keys}, later ones are above. */
    @Override
    public long next() {
        long place = places.next();
        // Ranks get new keys one after the other. Popular ranks are scattered among them, so popularity changes evenly.
        double turn = (double) place / keys;
        long generation = (long) (requests * renewalsPerRequest + turn);
        requests++;
        return generation * keys + place;
    }
}
