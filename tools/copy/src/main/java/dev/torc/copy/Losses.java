package dev.torc.copy;

import dev.torc.terminal.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts what a target lacks of its source, by reason, and names some of it. A key stops counting when the target gets
 * it whole or the source deletes it. Safe for use by several threads.
 */
public final class Losses {
    /** Most keys that are remembered for one reason. Further ones count for good, each time that they are lost. */
    private static final int KEYS_MAX = 100_000;

    private static final int NAMED_MAX = 20;
    private static final int NAME_LENGTH_MAX = 100;

    /** The losses of one reason. */
    private static final class Tally {
        /** The remembered keys, each with an explanation that may be empty. */
        private final Map<DatabaseKey, String> keys = new LinkedHashMap<>();

        private final List<String> names = new ArrayList<>();
        private long others;
    }

    private final Map<Loss, Tally> tallies = new EnumMap<>(Loss.class);

    private Tally tally(Loss reason) {
        return tallies.computeIfAbsent(reason, _ -> new Tally());
    }

    /** @param why explanation for the user, or an empty text */
    public synchronized void add(Loss reason, DatabaseKey key, String why) {
        Tally tally = tally(reason);
        if (tally.keys.size() < KEYS_MAX || tally.keys.containsKey(key)) {
            tally.keys.put(key, tally.keys.size() < NAMED_MAX ? why : "");
        } else {
            tally.others++;
        }
    }

    /** Counts something that is no key. */
    public synchronized void add(Loss reason, String name) {
        Tally tally = tally(reason);
        tally.others++;
        if (tally.names.size() < NAMED_MAX) {
            tally.names.add(name);
        }
    }

    /** Replaces all losses of a reason by these. */
    public synchronized void set(Loss reason, List<String> names) {
        tallies.remove(reason);
        names.forEach(name -> add(reason, name));
    }

    /** Replaces all losses of a reason by so many that have no names. */
    public synchronized void set(Loss reason, long count) {
        tallies.remove(reason);
        tally(reason).others = count;
    }

    public synchronized void forget(DatabaseKey key) {
        tallies.values().forEach(tally -> tally.keys.remove(key));
    }

    /** Forgets keys that the source no longer has. */
    public synchronized void forget(Predicate<DatabaseKey> isGone) {
        tallies.values().forEach(tally -> tally.keys.keySet().removeIf(isGone));
    }

    /** Returns the keys that are remembered. */
    public synchronized List<DatabaseKey> keys() {
        return tallies.values().stream()
                .flatMap(tally -> tally.keys.keySet().stream())
                .toList();
    }

    /** Returns whether the target is known to lack a key or a part of it. */
    public synchronized boolean has(DatabaseKey key) {
        return tallies.values().stream().anyMatch(tally -> tally.keys.containsKey(key));
    }

    /** Takes over the losses of each reason for which a comparison has found more. */
    public synchronized void adopt(Losses found) {
        for (Loss reason : found.reasons()) {
            if (found.count(reason) > count(reason)) {
                tallies.put(reason, found.tally(reason));
            }
        }
    }

    public synchronized boolean has(Loss reason, DatabaseKey key) {
        return tally(reason).keys.containsKey(key);
    }

    public synchronized long count(Loss reason) {
        return tally(reason).keys.size() + tally(reason).others;
    }

    public synchronized long count() {
        return reasons().stream().mapToLong(this::count).sum();
    }

    /** Returns the reasons that have losses. */
    public synchronized Set<Loss> reasons() {
        Set<Loss> reasons = EnumSet.allOf(Loss.class);
        reasons.removeIf(reason -> count(reason) == 0);
        return reasons;
    }

    /**
     * Fails if the target lacks something that the user has not accepted. Users and scripts are only named:
     * applications load their scripts again, and a target may have users of its own.
     */
    public void requireOnly(Set<Loss> accepted) throws IOException {
        Set<Loss> reasons = reasons();
        reasons.removeAll(Set.of(Loss.USERS, Loss.SCRIPTS));
        if (!accepted.containsAll(reasons)) {
            throw new IOException("something is not copied. To do without it, add --accept-loss "
                    + reasons.stream().map(Loss::toString).collect(Collectors.joining(",")));
        }
    }

    /** Returns one line for each reason that has losses. */
    public synchronized List<String> lines() {
        return reasons().stream().map(this::line).toList();
    }

    /** Returns a line such as {@code Not copied: 2 users: ann, bob}. */
    public synchronized String line(Loss reason) {
        Tally tally = tally(reason);
        List<String> names = Stream.concat(
                        tally.names.stream(),
                        tally.keys.entrySet().stream().map(entry -> name(entry.getKey(), entry.getValue())))
                .limit(NAMED_MAX)
                .toList();
        long count = count(reason);
        String line = "Not copied: " + reason.counted(count);
        String more = count > names.size() ? String.format(Locale.ROOT, " and %,d more", count - names.size()) : "";
        return names.isEmpty() ? line : line + ": " + String.join(", ", names) + more;
    }

    private static String name(DatabaseKey key, String why) {
        String name = key.visibleName();
        return "'" + (name.length() <= NAME_LENGTH_MAX ? name : name.substring(0, NAME_LENGTH_MAX) + "…") + "'"
                + (key.database() == 0 ? "" : " of database " + key.database())
                + (why.isEmpty() ? "" : " (" + why + ")");
    }

    /** Returns the end of a line of progress, which is empty without losses. */
    public String note() {
        return count() == 0 ? "" : String.format(Locale.ROOT, ", %,d not copied", count());
    }

    /** Returns the counts of all reasons. */
    public synchronized Json json() {
        Json counts = new Json();
        for (Loss reason : Loss.values()) {
            counts.put(reason.toString(), count(reason));
        }
        return counts;
    }
}
