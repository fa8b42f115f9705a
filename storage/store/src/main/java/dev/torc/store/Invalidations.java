package dev.torc.store;

import static dev.torc.store.tags.InvalidationCounter.COUNT_BITS;

import dev.torc.store.Change.Cause;
import dev.torc.store.KeyspaceMemory.KeyFilter;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.notes.Notes;
import dev.torc.store.tags.DeadTags;
import dev.torc.store.tags.InvalidationCounter;
import dev.torc.store.tags.InvalidationTimes;
import dev.torc.store.tags.OldestLease;
import dev.torc.store.tags.RecentTags;
import dev.torc.store.tags.TagFigures;
import dev.torc.store.tags.TagReach;
import dev.torc.store.tags.TagSweeps;
import dev.torc.store.tags.UsedTags;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Invalidates tags in constant time. Each tagged entry stores the number of the last invalidation at the time when it
 * got its tags ({@link Extension}). If one of its tags is invalidated with a higher number, the entry is <em>dead</em>:
 * no look-up finds it, and a sweep frees it later.
 *
 * <p><b>Numbers</b> always grow, even after a restart and between servers. Their upper bits are Unix milliseconds, and
 * {@link #saw} learns numbers from elsewhere. Invalidations therefore need not be saved or copied: dead entries are
 * left out of every copy, and live ones get higher numbers than all invalidations before.
 *
 * <p><b>An invalid number</b> is negative, or beyond the {@link ClockSkewLimit}. Earlier versions accepted and stored
 * such numbers. It is never adopted here, and its replacement errs towards a miss: an entry counts as older than all
 * invalidations, and an invalidation as later than all entries.
 *
 * <p><b>Three tables</b> are off-heap and count as data. None invalidates entries when it fills up.
 *
 * <pre>
 * {@link UsedTags}     tags that entries have               bounded by the entries
 * {@link DeadTags}     invalidated ones, until the sweep    bounded by the entries
 * {@link RecentTags}   for leases and other regions         bounded by a share of the memory
 * </pre>
 *
 * <p>Most invalidated tags have no entry. They cost one lookup in the first table. {@link Invalidators} says which
 * partitions are locked, and {@link TagSweeps} when rows are freed. Thread-safe.
 */
public final class Invalidations {

    /** About how many rows one call of {@link #tidy} visits. */
    private static final int ROWS_AT_ONCE = 4_096;

    /** Which keys regions replicate, and for how many milliseconds their values may be on their way. */
    public record Replicated(KeyFilter keys, LongSupplier lateMs) {}

    /** When a number was first seen. */
    private record Sighting(long number, long atMs) {}

    private final Keyspace keyspace;
    private final ClockSkewLimit skewLimit;
    private final UsedTags used;
    private final RecentTags recent;
    private final TagSweeps sweeps;
    private final OldestLease oldestLease;
    private final DeadTags.Area[] deadByArea = new DeadTags.Area[TagReach.AREAS];
    private final Invalidators invalidators;
    private final RemoteInvalidations remote;
    private final InvalidationCounter counter = new InvalidationCounter();
    private final AtomicLong voidedLeases = new AtomicLong();
    private final AtomicLong refusedValues = new AtomicLong();
    private final AtomicLong replacedNumbers = new AtomicLong();
    private volatile @Nullable Replicated replicated;
    private volatile Sighting futureNumber = new Sighting(0, 0);

    /** The {@link #last} number when all data was replaced. */
    private volatile long clearedAt;

    /** Whether an entry had a wrong number, so that its origin may keep it longer than this keyspace. */
    private volatile boolean hadWrongEntry;

    /** Whether a restart or a failover may have lost invalidations that other regions have heard. */
    private volatile boolean mayBeBehind = true;

    Invalidations(Keyspace keyspace, ClockSkewLimit skewLimit) {
        this.skewLimit = skewLimit;
        this.keyspace = keyspace;
        CountedHeap memory = keyspace.memory().tags();
        this.used = new UsedTags(memory);
        this.oldestLease = new OldestLease(this::oldestLoad);
        this.recent = new RecentTags(
                memory, keyspace.memory()::maxmemory, keyspace.memory()::isShortOf, oldestLease, this::neededAbove);
        LongSupplier deadRows =
                () -> keyspace.sum(partition -> partition.tags().dead().rows());
        this.sweeps = new TagSweeps(keyspace.partitions(), keyspace::size, deadRows, used);
        this.invalidators =
                new Invalidators(keyspace, new Invalidator.Shared(counter, used, recent, sweeps, deadByArea));
        this.remote = new RemoteInvalidations(this, invalidators);
        Arrays.setAll(deadByArea, _ -> new DeadTags.Area(memory));
    }

    OldestLease oldestLease() {
        return oldestLease;
    }

    private long oldestLoad() {
        long oldest = OldestLease.NONE;
        for (int i = 0; i < keyspace.partitions(); i++) {
            oldest = Math.min(oldest, keyspace.partition(i).tags().loadsSince());
        }
        return oldest;
    }

    DeadTags.Area deadIn(int area) {
        return deadByArea[area];
    }

    UsedTags used() {
        return used;
    }

    RecentTags recent() {
        return recent;
    }

    public TagSweeps sweeps() {
        return sweeps;
    }

    public TagFigures figures() {
        return new TagFigures(
                invalidators.sum(Invalidator::invalidated),
                invalidators.sum(Invalidator::hits),
                used.size(),
                recent.size(),
                recent.dropped(),
                voidedLeases.get(),
                refusedValues.get(),
                replacedNumbers.get(),
                keyspace.memory().tags().usedBytes());
    }

    // ---- numbers

    /** Returns the number of the last invalidation. */
    public long last() {
        return counter.last();
    }

    /**
     * Learns a number from elsewhere. Entries that get tags from now on outlive invalidations with that number.
     *
     * @return false if the number is wrong, and was not learnt
     */
    public boolean saw(long number) {
        if (isWrong(number)) {
            return false;
        }
        raise(number);
        return true;
    }

    /** Learns a number that was made or checked here. */
    void raise(long number) {
        counter.raise(number);
    }

    boolean isWrong(long number) {
        return number < 0 || number > counter.last() && skewLimit.isExceededBy(number >>> COUNT_BITS);
    }

    /** Returns the number with which another server's invalidation is applied. */
    long checked(long number) {
        return isWrong(number) ? replaced(counter.last() + 1) : number;
    }

    /** Returns the number that a note gets. One that tells of an invalidation gets the present for a wrong time. */
    long checkedNote(String text, long number) {
        if (text.equals(Notes.PAST_TAGS)) {
            return isWrong(number) ? replaced(next(skewLimit.nowMs())) : number;
        }
        boolean isPattern = text.startsWith(Notes.MATCH) || text.startsWith(Notes.PAST_MATCH);
        return isPattern && skewLimit.isExceededBy(number) ? replaced(skewLimit.nowMs()) : number;
    }

    /** Returns whether an extension's number is wrong. Counts it if so: the caller replaces it. */
    boolean refusesNumberOf(long extension) {
        if (!Extension.hasTags(extension) || !isWrong(Extension.tagged(extension))) {
            return false;
        }
        hadWrongEntry = true;
        replacedNumbers.incrementAndGet();
        return true;
    }

    /** Returns whether keys may have ended here that live at their origin, because they had wrong numbers there. */
    boolean mayEndMoreThanOrigin() {
        return hadWrongEntry && sweeps.hasHits();
    }

    /**
     * Gives a client's entry the last number if its own is negative or in the future. So no client moves the numbers.
     *
     * @return whether the extension has changed
     */
    public boolean adopt(Extension restored, long nowMs) {
        long number = restored.tagged();
        boolean isKept =
                restored.tagCount() == 0 || number >= 0 && (number <= counter.last() || number >>> COUNT_BITS <= nowMs);
        if (!isKept) {
            restored.retag(replaced(counter.last()));
        }
        return !isKept;
    }

    private long replaced(long by) {
        replacedNumbers.incrementAndGet();
        return by;
    }

    void mayBeBehind() {
        mayBeBehind = true;
    }

    /**
     * Raises the number above those that a restart or a failover may have lost. Otherwise other regions would take new
     * values for older than these invalidations. Call it before a replicated key is written.
     */
    public void catchUp(long nowMs) {
        if (mayBeBehind) {
            raise((nowMs << COUNT_BITS) - 1);
            mayBeBehind = false;
        }
    }

    /** Returns whether a number from elsewhere leaves room for later ones. */
    public static boolean isNumber(long number) {
        return number >= 0 && number < 1L << 60;
    }

    /** Returns the number for an invalidation at this time. */
    public long next(long nowMs) {
        return Math.max(counter.last() + 1, nowMs << COUNT_BITS);
    }

    // ---- invalidating

    /**
     * Invalidates tags: all entries with one of them count as absent, in all databases. Takes the locks that it needs,
     * so the caller holds none, or {@linkplain Partition#keep keeps} all.
     */
    public void invalidate(InvalidationRequest request) {
        invalidators.run(request, false);
    }

    /**
     * Invalidates tags like the other method of this name.
     *
     * @param tags returns the {@link TagHash} for each index below {@code count}
     */
    public void invalidate(IntToLongFunction tags, int count, Cause cause, long nowMs) {
        invalidate(new InvalidationRequest.Fixed(tags, count, InvalidationRequest.NEW, TagReach.ALL, cause, nowMs));
    }

    /**
     * Applies another region's invalidations, see {@link RemoteInvalidations}. Locks like {@link #invalidate}.
     *
     * @param origin hash of the region's name
     * @param numbers for each tag, the number of its invalidation there; 0 if that is unknown
     */
    public void follow(long origin, long[] tags, long[] numbers, long nowMs) {
        remote.apply(origin, tags, numbers, replicated != null, nowMs);
    }

    /** Invalidates tags with a given number. The caller holds the locks of all partitions. */
    void invalidateLocked(IntToLongFunction tags, int count, long number, Cause cause) {
        invalidators.run(
                new InvalidationRequest.Fixed(tags, count, checked(number), TagReach.ALL, cause, number >>> COUNT_BITS),
                true);
    }

    /**
     * Repeats another server's {@code INVALIDATE} effect, and ends no other entries than that server did.
     *
     * @param isLocked whether the caller holds the locks of the effect's areas, and of at least one partition. An
     *     effect that {@linkplain InvalidatedTags#isOfAll ends all entries} always needs all
     */
    void repeat(Change effect, boolean isLocked, long nowMs) {
        if (InvalidatedTags.isOfAll(effect)) {
            invalidators.endAll(effect, checked(effect.number()));
        } else {
            invalidators.run(requestOf(effect, nowMs), isLocked);
        }
    }

    /** Does the rest of {@link #repeat} for a caller that has ended the entries itself, partition by partition. */
    void repeatShared(Change effect, boolean isLocked, long nowMs) {
        invalidators.report(requestOf(effect, nowMs), isLocked);
    }

    private InvalidationRequest requestOf(Change effect, long nowMs) {
        return new InvalidationRequest.Fixed(
                i -> InvalidatedTags.tag(effect, i),
                InvalidatedTags.count(effect),
                Math.max(1, checked(effect.number())),
                InvalidatedTags.reach(effect),
                effect.cause(),
                nowMs);
    }

    /** Waits for the invalidations that hold no partition, and stops them until {@link #open}. All are locked. */
    void close() {
        invalidators.close();
    }

    void open() {
        invalidators.open();
    }

    /** Returns as how many changes of the data the invalidations count. */
    long changes() {
        return invalidators.sum(Invalidator::batches);
    }

    /** Forgets all invalidations, because no entry is left. The caller holds the locks of all partitions. */
    void clear() {
        clearedAt = counter.last();
        recent.clear();
        for (int i = 0; i < keyspace.partitions(); i++) {
            keyspace.partition(i).tags().dead().clear();
        }
    }

    /**
     * Frees a slice of the rows that nobody needs, and begins a sweep if one is due. Sweeps are left alone while
     * another thread has the first partition.
     *
     * @return whether there is more to do now
     */
    public boolean tidy(long nowMs) {
        invalidators.tellCurve();
        oldestLease.recount();
        recent.tidy(ROWS_AT_ONCE, nowMs);
        Partition first = keyspace.partition(0);
        if (!first.tryLock()) {
            return false;
        }
        try {
            return sweeps.run(ROWS_AT_ONCE, nowMs);
        } finally {
            first.unlock();
        }
    }

    // ---- values on their way

    /** Says which keys regions replicate; null if there are none. */
    public void replicated(@Nullable Replicated to) {
        replicated = to;
    }

    /**
     * Remembers all invalidations of the last {@code ms} by a monotonic clock, for loads without a lease. 0 ends that.
     */
    public void rememberFor(long ms, LongSupplier clockMs) {
        counter.keepTimes(ms, clockMs);
    }

    /**
     * Returns a number below those of all remembered invalidations of the last {@code ms}; {@link #last} if there is
     * none.
     */
    public long numberBefore(long ms) {
        long last = counter.last();
        return counter.times() instanceof InvalidationTimes times ? Math.min(last, times.floorOfLast(ms)) : last;
    }

    /** Returns how long ago one of some tags may have been invalidated, or Long.MAX_VALUE if not within {@code ms}. */
    public long ageMs(Extension tags, long ms) {
        long since = numberBefore(ms);
        long latest = since;
        for (int i = 0; i < tags.tagCount(); i++) {
            latest = Math.max(latest, lastOf(TagHash.unmarked(tags.tagHash(i)), since));
        }
        return latest > since && counter.times() instanceof InvalidationTimes times
                ? times.ageMs(latest)
                : Long.MAX_VALUE;
    }

    /** Returns the hash that an entry keeps of a tag. */
    public long hashFor(Key key, long tag) {
        Replicated now = replicated;
        return now != null && now.keys.has(key.address(), key.length()) ? TagHash.marked(tag) : tag;
    }

    /** Returns the number above which values on their way need all invalidations, also of tags without entries. */
    private long neededAbove(long nowMs) {
        Replicated now = replicated;
        long all = now == null ? Long.MAX_VALUE : nowMs - now.lateMs.getAsLong() << COUNT_BITS;
        if (counter.times() instanceof InvalidationTimes times) {
            all = Math.min(all, numberBefore(times.spanMs()));
        }
        return Math.min(all, oldestLease.since());
    }

    /** Returns the number above which the {@link RecentTags} have all invalidations that this server has seen. */
    long forgotten() {
        return Math.max(recent.forgotten(), invalidators.highest(Invalidator::forgotten));
    }

    /** Returns whether a tag may have been invalidated since an open lease was granted. */
    boolean voidsLoad(long tag, long since) {
        if (since < clearedAt || recent.hasAfter(tag, since)) {
            return true;
        }
        return isUnknown(tag, since, voidedLeases);
    }

    /** Returns the highest number with which a tag may have been invalidated, but at least {@code since}. */
    long lastOf(long tag, long since) {
        if (recent.mayHaveLost(tag, since)) {
            return last();
        }
        long unknown = Math.max(clearedAt, keyspace.notes().numberOf(0, Notes.PAST_TAGS));
        return Math.max(Math.max(since, unknown), Math.max(recent.highest(tag), recent.highest(TagHash.familyOf(tag))));
    }

    /** Returns whether another region's value must be dropped, because later invalidations were forgotten early. */
    boolean refusesLateValue(long tag, long number) {
        return isUnknown(tag, number, refusedValues);
    }

    /** Returns whether invalidations with a lower number than this may still come. Counts a refused value if so. */
    boolean refusesRaise(long number, long heardMs) {
        boolean mayCome = number >>> COUNT_BITS >= heardMs;
        if (mayCome) {
            refusedValues.incrementAndGet();
        }
        return mayCome;
    }

    /** Returns the notes of a snapshot. All partitions are locked. */
    public List<Notes.Note> notesOfSnapshot() {
        return Stream.concat(notesOfCopy().stream(), keyspace.notes().spared().notes().stream())
                .toList();
    }

    /**
     * Returns the notes that a copy of the data begins with. A copy lacks the {@link RecentTags}, so one more note says
     * up to which number it does.
     */
    public List<Notes.Note> notesOfCopy() {
        List<Notes.Note> all = Stream.of(
                        keyspace.notes().all(),
                        keyspace.passingNotes(),
                        keyspace.transactions().notes())
                .flatMap(List::stream)
                .toList();
        long lacked = Math.max(
                invalidators.highest(Invalidator::lastShared), keyspace.notes().numberOf(0, Notes.PAST_TAGS));
        if (replicated == null || lacked == 0) {
            return all;
        }
        return Stream.concat(
                        all.stream().filter(note -> !note.text().equals(Notes.PAST_TAGS)),
                        Stream.of(new Notes.Note(0, Notes.PAST_TAGS, lacked)))
                .toList();
    }

    /**
     * Returns whether another region's tagged value must be dropped, because the data here is a copy that was made
     * after a later invalidation. Counts the value if so.
     *
     * @param extension address of the value's {@link Extension}, or 0
     */
    public boolean mayLack(long extension, long writtenMs, long nowMs) {
        if (!Extension.hasTags(extension)) {
            return false;
        }
        long number = Extension.tagged(extension);
        Replicated now = replicated;
        long lacked = keyspace.notes().numberOf(0, Notes.PAST_TAGS);
        long lackedMs = latestTimeOf(lacked, nowMs);
        boolean mayLack =
                now != null && number < lacked && writtenMs <= lackedMs && nowMs - lackedMs < now.lateMs.getAsLong();
        if (mayLack) {
            refusedValues.incrementAndGet();
        }
        return mayLack;
    }

    /**
     * Returns when an invalidation happened at the latest. Numbers stay in the future after the clock was ahead once.
     */
    private long latestTimeOf(long number, long nowMs) {
        Sighting known = futureNumber;
        if (known.number == number) {
            return known.atMs;
        }
        if (number >>> COUNT_BITS <= nowMs + InvalidationCounter.SKEW_MS) {
            return number >>> COUNT_BITS;
        }
        futureNumber = new Sighting(number, nowMs + InvalidationCounter.SKEW_MS);
        return nowMs + InvalidationCounter.SKEW_MS;
    }

    private boolean isUnknown(long tag, long number, AtomicLong losses) {
        boolean isUnknown = recent.mayHaveLost(tag, number);
        if (isUnknown) {
            losses.incrementAndGet();
        }
        return isUnknown;
    }
}
