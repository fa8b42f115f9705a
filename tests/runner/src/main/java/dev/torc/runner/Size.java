package dev.torc.runner;

import java.util.Locale;

/** Which tests of a class to run. */
enum Size {
    QUICK("!large"),
    LARGE("large"),
    ALL("any() | none()");

    /** The JUnit tag expression that selects these tests. */
    final String tags;

    Size(String tags) {
        this.tags = tags;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
