package dev.torc.commands.feature.shield;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Invalidations;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.Xxh3;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.PassingNotes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The recent deletes that may have overtaken a load, for the server that takes their keys over. A client may send the
 * load's SET there, where nobody has counted its miss. Thread-safe.
 *
 * <p>Such a delete leaves a {@linkplain PassingNotes passing note} in the journal, before its reply, so replicas, a
 * migration's target and a restart learn of it. A note counts only during a rule's window after {@link Takeovers}. Its
 * text has its end in Unix milliseconds, how many milliseconds are left until then, and one of these:
 *
 * <pre>
 * key HASH           one key, by a hash that all servers share
 * match PATTERN      the keys that match
 * slots FIRST LAST   the keys of these hash slots
 * tags               all values with tags; only in copies, which lack the recent invalidations of tags
 * all                all keys of all databases, if there is no room for another note
 * </pre>
 */
public final class OutdatedLoads implements PassingNotes {
    static final int KEYS_MAX = 16_384;

    /** Most patterns and ranges of slots. Each SET after a takeover is compared with all of them. */
    private static final int GROUPS_MAX = 64;

    private static final int PATTERN_MAX = 400;

    /** How far the writer's wall clock may be behind. Beyond that, a note is taken for an old one of a journal. */
    private static final long SKEW_MS = 5_000;

    private static final Pattern TEXT = Pattern.compile(
            WORD + "(\\d{1,18}) (\\d{1,9}) (key \\w{1,16}|match .*|slots \\d{1,5} \\d{1,5}|tags|all)", Pattern.DOTALL);

    private static final String KEY = "key ";
    private static final String MATCH = "match ";
    private static final String SLOTS = "slots ";
    private static final Subject TAGS = new Subject(0, "tags");
    private static final Subject ALL = new Subject(0, "all");

    private record Subject(int db, String words) {}

    /**
     * @param wallMs by its writer's wall clock. It is passed on unchanged, so a note that comes back is no news
     * @param ownMs by the shield's clock
     */
    private record End(long wallMs, long ownMs) {}

    private final ServerState server;
    private final Shield shield;

    /** Both maps have their oldest notes first. */
    private final Map<Subject, End> keys = new LinkedHashMap<>();

    private final Map<Subject, End> groups = new LinkedHashMap<>();

    OutdatedLoads(ServerState server, Shield shield) {
        this.server = server;
        this.shield = shield;
    }

    // ---- this server's deletes; a partition is locked

    /** Notes a deleted key, unless an earlier note lasts until {@code neededMs}. */
    void addKey(int db, long key, int length, long neededMs, long forMs) {
        add(subjectOf(db, key, length), neededMs, forMs);
    }

    void addMatching(int db, byte[] pattern, long neededMs, long forMs) {
        if (pattern.length > PATTERN_MAX) {
            addSlots(db, 0, Slots.COUNT - 1, neededMs, forMs);
        } else {
            add(new Subject(db, MATCH + new String(pattern, StandardCharsets.ISO_8859_1)), neededMs, forMs);
        }
    }

    void addSlots(int db, int first, int last, long neededMs, long forMs) {
        add(new Subject(db, SLOTS + first + " " + last), neededMs, forMs);
    }

    private void add(Subject subject, long neededMs, long forMs) {
        long nowMs = shield.nowMs();
        End end = new End(server.wallMs() + forMs, nowMs + forMs);
        synchronized (this) {
            End known = mapOf(subject).get(subject);
            if (known != null && known.ownMs >= neededMs) {
                return;
            }
            put(subject, end, nowMs);
        }
        server.keyspace().pass(note(subject, end, nowMs));
    }

    private static Subject subjectOf(int db, long key, int length) {
        return new Subject(db, KEY + Long.toHexString(Xxh3.hash(key, length)));
    }

    private static Notes.Note note(Subject subject, End end, long nowMs) {
        return new Notes.Note(subject.db, WORD + end.wallMs + " " + (end.ownMs - nowMs) + " " + subject.words, 0);
    }

    private Map<Subject, End> mapOf(Subject subject) {
        return subject.words.startsWith(KEY) ? keys : groups;
    }

    /** Returns whether the note is news. */
    private synchronized boolean put(Subject subject, End end, long nowMs) {
        Map<Subject, End> map = mapOf(subject);
        var oldest = map.values().iterator();
        int sizeMax = subject.words.startsWith(KEY) ? KEYS_MAX : GROUPS_MAX;
        // While there is room, a note stays after its end, for a SET that a failover delays.
        while (oldest.hasNext() && oldest.next().ownMs + (map.size() < sizeMax ? LoadHistory.LOAD_MS_MAX : 0) < nowMs) {
            oldest.remove();
        }
        End known = map.remove(subject);
        if (known != null) {
            map.put(subject, new End(Math.max(known.wallMs, end.wallMs), Math.max(known.ownMs, end.ownMs)));
            return end.wallMs > known.wallMs;
        }
        if (map.size() >= sizeMax && !subject.equals(ALL)) {
            return put(ALL, end, nowMs);
        }
        map.put(subject, end);
        return true;
    }

    // ---- other servers' deletes

    @Override
    public void repeat(int db, String text) {
        take(db, text, true);
    }

    /**
     * Takes a note from the source of a slot move. Returns whether it is news, which this server's replicas need too. A
     * shard that has slots has got all invalidations of tags itself.
     */
    public boolean adopt(int db, String text) {
        return take(db, text, !text.endsWith(TAGS.words) || !hasSlots());
    }

    private boolean hasSlots() {
        Cluster cluster = server.cluster();
        return cluster != null && IntStream.range(0, Slots.COUNT).anyMatch(cluster.view()::has);
    }

    private boolean take(int db, String text, boolean takesTags) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return false;
        }
        long wallMs = Long.parseLong(parts.group(1));
        long leftMs = Math.min(Long.parseLong(parts.group(2)), wallMs + SKEW_MS - server.wallMs());
        Subject subject = new Subject(db, parts.group(3));
        long nowMs = shield.nowMs();
        return leftMs >= 0
                && (takesTags || !subject.equals(TAGS))
                && put(subject, new End(wallMs, nowMs + leftMs), nowMs);
    }

    @Override
    public synchronized List<Notes.Note> current() {
        long nowMs = shield.nowMs();
        List<Notes.Note> notes = new ArrayList<>();
        for (Map<Subject, End> map : List.of(groups, keys)) {
            map.forEach((subject, end) -> {
                if (end.ownMs >= nowMs) {
                    notes.add(note(subject, end, nowMs));
                }
            });
        }
        long forMs = shield.longestWindowMs();
        long wallMs = server.wallMs();
        Invalidations invalidations = server.keyspace().invalidations();
        if (forMs > 0 && invalidations.numberBefore(forMs) < invalidations.last()) {
            notes.add(note(TAGS, new End(wallMs + forMs, nowMs + forMs), nowMs));
        }
        return notes;
    }

    // ---- what a SET asks

    /** Returns until when a load of a key may be outdated, on the shield's clock; 0 if no note concerns the key. */
    synchronized long untilMs(int db, Key key) {
        End own = keys.get(subjectOf(db, key.address(), key.length()));
        long untilMs = own == null ? 0 : own.ownMs;
        for (Map.Entry<Subject, End> group : groups.entrySet()) {
            if (group.getValue().ownMs > untilMs && includes(group.getKey(), db, key)) {
                untilMs = group.getValue().ownMs;
            }
        }
        return untilMs;
    }

    private static boolean includes(Subject group, int db, Key key) {
        if (group.db == db && group.words.startsWith(MATCH)) {
            byte[] pattern = group.words.substring(MATCH.length()).getBytes(StandardCharsets.ISO_8859_1);
            return Glob.matches(pattern, key.address(), key.length(), false);
        }
        if (group.db == db && group.words.startsWith(SLOTS)) {
            String[] words = group.words.split(" ", 3);
            return key.slot() >= Integer.parseInt(words[1]) && key.slot() <= Integer.parseInt(words[2]);
        }
        return group.equals(ALL);
    }

    /** Returns whether this server may lack a recent invalidation of tags. */
    synchronized boolean mayLackTags(long nowMs) {
        return Math.max(endMs(TAGS), endMs(ALL)) >= nowMs;
    }

    private long endMs(Subject group) {
        End end = groups.get(group);
        return end == null ? 0 : end.ownMs;
    }
}
