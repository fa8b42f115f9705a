package dev.torc.manager;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The recent problems of one outage. A dead machine alternates between several, such as timeouts and "no route". */
final class LoggedProblems {
    private static final int MAX = 8;

    private final SequencedSet<String> recent = new LinkedHashSet<>();

    /** Returns whether the problem is new, and should be logged. */
    boolean add(String problem) {
        boolean isNew = recent.add(problem);
        if (recent.size() > MAX) {
            recent.removeFirst();
        }
        return isNew;
    }

    void clear() {
        recent.clear();
    }
}
