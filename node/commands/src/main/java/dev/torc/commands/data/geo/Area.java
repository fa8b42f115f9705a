package dev.torc.commands.data.geo;

/** A part of the earth in which places are searched. Distances count from its center. */
interface Area {
    /** Returned by {@link #distance} for places outside. */
    double OUTSIDE = -1;

    /** Returns the center's longitude. */
    double longitude();

    /** Returns the center's latitude. */
    double latitude();

    /** Returns the meters from the center to a place, or {@link #OUTSIDE}. */
    double distance(double toLongitude, double toLatitude);

    /** Returns the longest distance of a place inside. */
    double reach();

    // ---- the box of degrees around it

    double north();

    double south();

    double east();

    double west();
}
