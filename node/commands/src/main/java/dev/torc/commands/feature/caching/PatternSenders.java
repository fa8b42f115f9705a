package dev.torc.commands.feature.caching;

import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.store.notes.Notes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whose pattern may wait. A waiting pattern is a promise, so none can give way. Instead the last places are
 * kept for those who have few: first for other connections, then for other hosts, then for other users. The locks of
 * all partitions guard this object.
 */
final class PatternSenders {
    /** How many patterns may wait, whoever has sent them. */
    static final int OF_ANYBODY = 100;

    /** How many more places there are for connections, for hosts, and for users that have few patterns. */
    private static final int RESERVE = 20;

    private static final int FEW = 4;

    /** Most patterns that may wait. */
    static final int PATTERNS_MAX = OF_ANYBODY + 3 * RESERVE;

    private record Name(int db, String text) {}

    private final Map<Name, QuotaOwner> senders = new HashMap<>();

    /**
     * Returns whether a pattern may wait, and remembers its sender if so.
     *
     * @param text the text of the pattern's note
     * @param waiting the notes of all waiting patterns
     */
    boolean admit(QuotaOwner sender, int db, String text, List<Notes.Note> waiting) {
        Set<Name> names = new HashSet<>();
        waiting.forEach(note -> names.add(new Name(note.db(), note.text())));
        senders.keySet().retainAll(names);
        Name name = new Name(db, text);
        if (names.contains(name)) {
            return true;
        }
        int beyond = waiting.size() - OF_ANYBODY;
        Predicate<QuotaOwner> sameUser = other -> other.user().equals(sender.user());
        boolean isAdmitted = beyond < 0
                || beyond < RESERVE && hasFew(sender::equals)
                || beyond < 2 * RESERVE
                        && hasFew(sameUser.and(other -> other.host().equals(sender.host())))
                || beyond < 3 * RESERVE && hasFew(sameUser);
        if (isAdmitted) {
            senders.put(name, sender);
        }
        return isAdmitted;
    }

    private boolean hasFew(Predicate<QuotaOwner> who) {
        return senders.values().stream().filter(who).count() < FEW;
    }
}
