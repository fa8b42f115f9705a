package dev.torc.follow.debezium;

/** An event does not tell which row has changed. The message says what to change, and has none of the row's values. */
final class UnusableException extends Exception {
    private final boolean lacksOldValues;

    UnusableException(String what) {
        this(what, false);
    }

    UnusableException(String what, boolean lacksOldValues) {
        super(what, null, false, false);
        this.lacksOldValues = lacksOldValues;
    }

    /** Whether only an update can show that the cause is gone. */
    boolean lacksOldValues() {
        return lacksOldValues;
    }
}
