package dev.torc.console.live;

import java.util.stream.Stream;

/**
 * A rate that forgets its past as fast as the rates of TORC HOTKEYS do: a sixteenth each second. Only such a rate can
 * be compared with theirs. Beside the newest rate, a key that has just become hot would look like a small part of the
 * load.
 *
 * @param perSecond NaN before the first measurement
 */
record FadingRate(double perSecond) {
    static final FadingRate UNKNOWN = new FadingRate(Double.NaN);

    private static final double KEPT_A_SECOND = 15.0 / 16;

    /** Adds up the rates that are known. */
    static FadingRate sum(Stream<FadingRate> rates) {
        return new FadingRate(rates.mapToDouble(FadingRate::perSecond)
                .filter(Double::isFinite)
                .sum());
    }

    /** Returns the rate after some seconds at another one. The first measurement stands for the past too. */
    FadingRate after(double seconds, double rate) {
        return new FadingRate(
                Double.isNaN(perSecond) ? rate : rate + (perSecond - rate) * Math.pow(KEPT_A_SECOND, seconds));
    }

    /** Returns which part of this rate a key has, from 0 to 1. */
    double partOf(long usesPerSecond) {
        return perSecond > 0 ? Math.min(1, usesPerSecond / perSecond) : 0;
    }
}
