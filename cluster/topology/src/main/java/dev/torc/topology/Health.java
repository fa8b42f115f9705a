package dev.torc.topology;

/**
 * Whether a node is able to serve.
 *
 * @param loadedPercent how much of its files the node has loaded; below 100 it can have no role
 * @param canWrite whether the node can carry out writes, which is not so while its disk is full
 * @param priority as {@code replica-priority}: the lowest is promoted first, and 0 only on request
 */
public record Health(int loadedPercent, boolean canWrite, int priority) {
    public static final int USUAL_PRIORITY = 100;
    public static final Health GOOD = new Health(100, true);

    public Health(int loadedPercent, boolean canWrite) {
        this(loadedPercent, canWrite, USUAL_PRIORITY);
    }

    public boolean wantsToLead() {
        return priority > 0;
    }

    public boolean isLoading() {
        return loadedPercent < 100;
    }

    String written() {
        return loadedPercent + " " + (canWrite ? 1 : 0) + (priority == USUAL_PRIORITY ? "" : " " + priority);
    }

    static Health read(Fields fields) {
        return new Health(
                (int) fields.number("loaded percent", 0, 100),
                fields.number("can write", 0, 1) == 1,
                fields.version() < 4 ? USUAL_PRIORITY : (int) fields.number("priority", 0, Integer.MAX_VALUE));
    }
}
