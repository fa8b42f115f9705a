package dev.torc.values;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A list, set, sorted set, hash or stream. {@link #open} points this object at one collection after another.
 * {@link CollectionCursor} finds and reads entries, {@link CollectionShapes} makes room for them, and this class
 * changes them.
 *
 * <p><b>Entries.</b> Each entry has a name: a set's or sorted set's member, a hash's field, or a list's element. In a
 * sorted set the score (a double, or see {@link ShortScores}) stands before the name. In a hash the value follows it.
 * Names and values are strings: a length and bytes. Lists and sets keep integers as numbers ({@link Strings}).
 *
 * <p><b>Two shapes.</b> A small collection is <em>packed</em>: a word with the number of entries, followed by the
 * entries. Packed collections need the least memory, and a search through a few hundred bytes is faster than any index.
 * Sorted sets are in order. Hashes keep the order in which fields were added, as in Redis. A large collection is a
 * {@link Tree} of such blocks ({@link EntryTree}), and the collection's own memory holds only the tree's head. A sorted
 * set has a second tree that finds members by name ({@link NameTree}).
 *
 * <pre>
 * packed    0  4  entries * 2
 *           4     entries
 * large     0  4  entries * 2 + 1
 *           4  4  seed of the hash
 *           8 24  head of the tree of entries
 *          32 24  head of the tree of names; only of sorted sets
 * </pre>
 *
 * <p><b>Addresses.</b> Methods identify an entry by its address, which is valid until the next change. Strings passed
 * to a method must not lie in this collection. A change takes time in proportion to the bytes of a packed collection,
 * or to those of a few nodes of about 1 KB in a large one.
 */
public final class Collection extends CollectionShapes {
    /** Lowest first byte of the name of a stream's entry. Rows with lower ones hold groups and other details. */
    public static final int STREAM_ENTRY_MIN = 16;

    private @Nullable Operations log;
    private int changes;
    private boolean changesContents;

    /** The sum of {@link #countAs}, or -1. */
    private int counted;

    private int longestAdded;
    private boolean hasAddedText;

    /** @param seed secret seed for the hashes of new trees */
    public Collection(Space space, int seed) {
        this(space, seed, Sizes.STANDARD);
    }

    Collection(Space space, int seed, Sizes sizes) {
        super(space, seed, sizes);
    }

    /**
     * Points this object at the collection that the space contains now. An empty space is an empty collection.
     *
     * @param to records every change; null if changes need no record
     */
    public Collection open(Kind of, @Nullable Operations to) {
        log = to;
        changed = false;
        changes = 0;
        changesContents = false;
        counted = -1;
        longestAdded = 0;
        hasAddedText = false;
        openHead(of);
        return this;
    }

    /** Returns the number of changes since {@link #open}. */
    public int changes() {
        return changes;
    }

    /** Returns whether a change since {@link #open} concerns more than a stream's details, such as its groups. */
    public boolean changesContents() {
        return changesContents;
    }

    private void noteName(long name, int length) {
        changesContents |= kind != Kind.STREAM || length == 0 || Memory.getUnsignedByte(name) >= STREAM_ENTRY_MIN;
    }

    /** Adds to the number of changes that users are told, for a command whose {@link #changes} mean nothing to them. */
    public void countAs(int more) {
        counted = Math.max(0, counted) + more;
    }

    /** Returns the number of changes for {@code rdb_changes_since_last_save}. */
    public int countedChanges() {
        return counted < 0 ? changes : counted;
    }

    /**
     * Returns whether Redis would no longer use its compact encoding for the collection. This depends on its size and
     * on what was added since {@link #open}.
     */
    public boolean exceeds(EncodingLimits limits) {
        return limits.areExceeded(this, longestAdded, hasAddedText, count - changes);
    }

    // ---- by name

    /**
     * Adds an entry to a collection of any kind, or changes the one with this name. A list gets it at its end. The
     * score and the value count only if the kind has them. Returns true if the entry is new.
     */
    public boolean addEntry(long name, int length, double score, long value, int valueLength) {
        if (!kind.isNamed) {
            insert(count(), name, length);
            return true;
        }
        if (kind.hasValue) {
            return kind.isScored()
                    ? put(name, length, score, value, valueLength)
                    : put(name, length, value, valueLength);
        }
        return kind.isScored() ? put(name, length, score) : add(name, length);
    }

    /**
     * Adds a member to a set. Returns false if the set has it already.
     *
     * <p>In a packed set an integer goes before the first greater one, because programs rely on ascending order in
     * Redis's small sets. Other members are added at the end.
     */
    public boolean add(long member, int length) {
        int code = code(member, length);
        boolean isInteger = code < 0 || Bytes.isInteger(member, length);
        long base = space.base();
        long end = base + packedOffset(count);
        long place = end;
        if (isInteger && !isLarge) {
            long number = code < 0 ? Memory.peekLong(coded) : Bytes.integer(member, length);
            place = Strings.firstAtLeast(base + CollectionHead.PACKED, end, number);
            if (BlockSearch.find(form, place, end, coded, code) != 0) { // a set that was large once has no order
                return false;
            }
        } else if (findCoded(code) != 0) {
            return false;
        }
        insertCoded((int) (place - base), 0, member, length, code, 0, 0);
        hasAddedText |= !isInteger;
        return true;
    }

    /** Sets the value of a hash's field or a stream's row. Returns true if the field or row is new. */
    public boolean put(long field, int length, long value, int valueLength) {
        return put(field, length, kind.isScored() ? Kind.NEVER : 0, value, valueLength);
    }

    /**
     * Sets the value of a hash's field, and its expiry time if the kind has them. Returns true if the field is new.
     *
     * @param expireAtMs Unix milliseconds, or {@link Kind#NEVER}
     */
    public boolean put(long field, int length, double expireAtMs, long value, int valueLength) {
        return putFound(find(field, length), field, length, expireAtMs, value, valueLength);
    }

    private boolean putFound(long entry, long field, int length, double expireAtMs, long value, int valueLength) {
        if (entry == 0) {
            insertNamed(expireAtMs, field, length, value, valueLength);
            return true;
        }
        reserveLog(kind.form.sizeFor(length, valueLength));
        if (!kind.isScored() || score(entry) == expireAtMs) {
            replaceValue(entry, expireAtMs, field, length, value, valueLength);
        } else if (isLarge && valueLength == valueLength(entry)) {
            moveInTree(entry, expireAtMs, field, length, value, valueLength);
        } else {
            replaceEntry(entry, expireAtMs, field, length, value, valueLength);
        }
        longestAdded = Math.max(longestAdded, Math.max(length, valueLength));
        note(Operations.PUT, 0, expireAtMs, field, length, value, valueLength);
        return false;
    }

    /** Sets the value of a hash's field and keeps its expiry time. Returns true if the field is new. */
    public boolean update(long field, int length, long value, int valueLength) {
        return update(find(field, length), field, length, value, valueLength);
    }

    /** @param entry what {@link #find} has returned for the field, with no other search or change since */
    public boolean update(long entry, long field, int length, long value, int valueLength) {
        double expireAtMs = !kind.isScored() ? 0 : entry == 0 ? Kind.NEVER : score(entry);
        return putFound(entry, field, length, expireAtMs, value, valueLength);
    }

    /**
     * Sets the expiry time of an existing field.
     *
     * @param entry what {@link #find} has returned for the field since the last change
     * @param expireAtMs Unix milliseconds, or {@link Kind#NEVER}
     */
    public void expireAt(long entry, long field, int length, double expireAtMs) {
        int valueLength = valueLength(entry);
        try (NativeBuffer large = valueLength <= SCRATCH_BYTES ? null : NativeBuffer.confined(valueLength)) {
            long copy = large == null ? scratch() : large.address(); // the entry is about to move
            Memory.copy(value(entry), copy, valueLength);
            putFound(entry, field, length, expireAtMs, copy, valueLength);
        }
    }

    /**
     * Adds the fields of a hash of the other kind to this empty one, where none of them expires. A large hash without
     * times takes little longer than a copy, as both kinds keep its fields in the same order.
     */
    public void putAll(Collection hash) {
        if (!hash.isLarge || kind == Kind.HASH) {
            for (int i = 0; i < hash.count(); i++) {
                long entry = hash.entry(i);
                put(hash.name(entry), hash.nameLength(entry), hash.value(entry), hash.valueLength(entry));
            }
            return;
        }
        enlarge(hash.tree.seed());
        try {
            new FieldsCopy(hash.tree, tree, names, sizes.leafBytes()).run();
            count = hash.count;
        } finally {
            writeHeader();
        }
    }

    /** Removes up to {@code most} expired fields of a hash. Returns how many it removed. */
    public int removeExpired(long nowMs, int most) {
        int expired = countExpired(nowMs);
        if (expired <= most) {
            cut(0, expired);
            return expired;
        }
        // Each copy of a hash has its own order of fields with the same time, so no position can part them.
        int earlier = countBelow(score(entry(most)), false);
        cut(0, earlier);
        for (int i = earlier; i < most; i++) {
            long entry = entry(0);
            try (NativeBuffer field = NativeBuffer.copyOf(Memory.toArray(name(entry), nameLength(entry)))) {
                remove(field.address(), nameLength(entry));
            }
        }
        return most;
    }

    /** Replaces an entry by one with another score. The new entry is added before the old one is removed. */
    private void replaceEntry(long found, double score, long name, int length, long value, int valueLength) {
        double before = score(found);
        long size = form.sizeFor(length, valueLength);
        boolean wasLarge = isLarge;
        prepareInsert(size);
        if (isLarge) {
            ownMember(wasLarge ? found : find(name, length));
            insertInTree(score, name, length, value, valueLength, false);
            tree.seek(before, name, length);
            removeFromTree(tree.offsetOfSought());
            writeHeader();
            return;
        }
        int from = 0;
        while (entry(from) != found) { // other fields may have its time, in any order
            from++;
        }
        int to = rank(score, name, length);
        form.write(splice(packedOffset(to), 0, (int) size), score, name, length, value, valueLength);
        count++;
        forgetPositions();
        int old = packedOffset(to <= from ? from + 1 : from);
        splice(old, form.size(space.base() + old), 0);
        count--;
        writeHeader();
    }

    /**
     * Replaces the first bytes of the value of a stream's row. This is not journaled, so replicas do not hear of it.
     */
    public void overwrite(long name, int length, long value, int valueLength) {
        space.own();
        long entry = find(name, length);
        if (isLarge) {
            long offset = entry - tree.start();
            tree.own();
            entry = tree.start() + offset;
        }
        Memory.copy(value, value(entry), valueLength);
        changed = true;
        forgetPositions();
    }

    private void replaceValue(long found, double score, long field, int length, long value, int valueLength) {
        long entry = found;
        int before = form.size(entry);
        long after = form.sizeFor(length, valueLength);
        if (isLarge && valueLength == valueLength(entry) && !tree.nodes.hasViews()) {
            space.own();
            Memory.copy(value, value(entry), valueLength);
            changed = true;
            return;
        }
        if (!isLarge && !fitsPacked(0, after - before)) {
            enlarge();
            entry = find(field, length);
        }
        long at;
        if (isLarge) {
            space.own();
            if (kind.isScored()) { // the name was found by the other tree
                tree.seek(score, field, length);
            }
            int offset = kind.isScored() ? tree.offsetOfSought() : (int) (entry - tree.start());
            at = tree.splice(offset, before, after, 0);
        } else {
            at = splice((int) (entry - space.base()), before, (int) after);
        }
        form.write(at, score, field, length, value, valueLength);
        finish();
    }

    /** Sets the score of a sorted set's member. The score must not be NaN. Returns true if the member is new. */
    public boolean put(long member, int length, double score) {
        return putFound(find(member, length), member, length, score);
    }

    /**
     * Sets a member's score like {@link #put(long, int, double)}, without another search.
     *
     * @param entry what {@link #find} has returned for the member since the last change
     */
    public boolean putFound(long entry, long member, int length, double score) {
        if (form.hasShortScore() && !ShortScores.canHold(score)) {
            widenScores();
            return put(member, length, score);
        }
        if (entry == 0) {
            insertNamed(score, member, length, 0, 0);
            return true;
        }
        double before = score(entry);
        if (before != score) {
            reserveLog(kind.form.sizeFor(length, 0));
            if (isLarge) {
                moveInTree(entry, score, member, length, 0, 0);
            } else {
                move(entry, score, member, length);
            }
            note(Operations.PUT, 0, score, member, length, 0, 0);
        }
        return false;
    }

    void widenScores() {
        if (count > 0) {
            long to = space.renew((long) space.length() + ShortScores.savedBytes(space.base()));
            ShortScores.widen(space.base(), to);
            space.settle();
            changed = true;
            forgetPositions();
        }
        form = kind.form;
    }

    private void move(long entry, double score, long member, int length) {
        int offset = (int) (entry - space.base());
        space.own();
        forgetPositions();
        int position = rank(score, member, length);
        long before = position == count ? space.base() + space.length() : entry(position);
        form.write(moveEntry(space.base() + offset, before), score, member, length, 0, 0);
        writeHeader();
    }

    /**
     * Moves an entry's place within its block to just before the entry at {@code before}. Returns the new address; the
     * caller writes the entry there.
     */
    private long moveEntry(long from, long before) {
        int size = form.size(from);
        if (before <= from) {
            Memory.copy(before, before + size, from - before);
            return before;
        }
        Memory.copy(from + size, from, before - size - from);
        return before - size;
    }

    /**
     * Moves an entry of a tree to the place of its new score, where it keeps its size. The entry is added there before
     * it is removed from its old place, so on an allocation failure nothing has changed.
     */
    private void moveInTree(long entry, double score, long member, int length, long value, int valueLength) {
        double before = score(entry);
        int size = form.size(entry);
        tree.seekLeaf(before, member, length);
        int leaf = tree.leaf();
        int offset = (int) (entry - tree.start());
        forgetPositions();
        space.own();
        tree.own();
        tree.seek(score, member, length);
        if (tree.leaf() == leaf) { // usual: the tree of names need not change
            long start = tree.start();
            form.write(
                    moveEntry(start + offset, start + tree.offsetOfSought()),
                    score,
                    member,
                    length,
                    value,
                    valueLength);
            changed = true;
            return;
        }
        long hash = tree.hash(member, length);
        names.own(hash);
        form.write(tree.splice(tree.offsetOfSought(), 0, size, 1), score, member, length, value, valueLength);
        names.relabel(hash, leaf, tree.leaf());
        tree.splitIfLarge();
        tree.seekLeaf(before, member, length);
        tree.splice(offset, size, 0, -1);
        tree.balance();
        writeHeader();
    }

    /** Adds a row to a stream. The last call must have been a {@link #find} that has not found its name. */
    public void addMissing(long name, int length, long value, int valueLength) {
        insertNamed(0, name, length, value, valueLength);
    }

    /** Adds a row to a stream. Its name must be greater than those of all other rows. */
    public void append(long name, int length, long value, int valueLength) {
        long size = form.sizeFor(length, valueLength);
        reserveLog(size);
        prepareInsert(size);
        long at;
        if (isLarge) {
            tree.seekLast();
            at = tree.splice(tree.length(), 0, size, 1);
        } else {
            at = splice(Math.max(space.length(), CollectionHead.PACKED), 0, (int) size);
        }
        form.write(at, 0, name, length, value, valueLength);
        count++;
        finish();
        note(Operations.PUT, 0, 0, name, length, value, valueLength);
    }

    /** Adds an entry. Unless it has a score, the last search must have been the one that has not found its name. */
    private void insertNamed(double score, long name, int length, long value, int valueLength) {
        int offset = isLarge ? 0 : packedOffset(kind.isOrdered ? rank(score, name, length) : count);
        insertCoded(offset, score, name, length, code(name, length), value, valueLength);
    }

    /** @param offset where the entry belongs if the collection is packed and stays so */
    private void insertCoded(int offset, double score, long name, int length, int code, long value, int valueLength) {
        long bytes = coded;
        long size = form.sizeFor(code, valueLength);
        reserveLog(kind.form.sizeFor(length, valueLength));
        boolean isSought = isLarge; // a new tree was not searched
        prepareInsert(size);
        if (isLarge) {
            insertInTree(score, bytes, code, value, valueLength, isSought);
        } else {
            form.write(splice(offset, 0, (int) size), score, bytes, code, value, valueLength);
        }
        count++;
        writeHeader();
        longestAdded = Math.max(longestAdded, Math.max(length, valueLength));
        note(Operations.PUT, 0, score, name, length, value, valueLength);
    }

    /**
     * Takes the memory that the removal of a set's member needs. A command can then add it elsewhere first. Returns
     * false if there is no such member.
     */
    public boolean prepareRemoval(long member, int length) {
        if (find(member, length) == 0) {
            return false;
        }
        reserveLog(length);
        space.own();
        if (isLarge) {
            tree.own();
        }
        forgetPositions();
        return true;
    }

    /** Removes an entry by its name. Returns false if there is none. */
    public boolean remove(long name, int length) {
        long entry = find(name, length);
        if (entry == 0) {
            return false;
        }
        reserveLog(length);
        int offset = (int) (entry - space.base());
        space.own();
        if (isLarge) {
            offset = ownMember(entry);
        }
        // The name may lie in the entry, and a packed collection may have moved.
        long current = isLarge || entry == space.base() + offset ? name : name(space.base() + offset);
        changes++;
        noteName(current, length);
        if (log != null) {
            log.remove(current, length); // nothing fails from here on
        }
        if (isLarge) {
            removeFromTree(offset);
        } else {
            splice(offset, form.size(space.base() + offset), 0);
        }
        count--;
        writeHeader();
        shrinkIfSmall();
        return true;
    }

    // ---- by position

    /** Changes the score at a position from -0 to 0. The entry's place is the same, because both are equal in order. */
    public void clearSign(int position) {
        own(position);
        Memory.fill(entry(position), form.scoreBytes(), 0);
    }

    /** Takes the memory that the removal of a list's element needs. A command can then add it elsewhere first. */
    public void prepareCut(int position) {
        reserveLog(0);
        own(position);
    }

    private void own(int position) {
        space.own();
        if (isLarge) {
            tree.seekPosition(position, count);
            tree.own();
        }
        forgetPositions();
    }

    /** Inserts an element into a list, before the one at {@code position}. {@link #count} is the end of the list. */
    public void insert(int position, long element, int length) {
        int code = code(element, length);
        long bytes = coded;
        long size = form.sizeFor(code, 0);
        reserveLog(kind.form.sizeFor(length, 0));
        prepareInsert(size);
        form.write(spliceAt(position, 0, size, 1), 0, bytes, code, 0, 0);
        count++;
        finish();
        note(Operations.INSERT, position, 0, element, length, 0, 0);
    }

    /** Replaces the element at a position of a list. */
    public void replace(int position, long element, int length) {
        int code = code(element, length);
        long bytes = coded;
        long after = form.sizeFor(code, 0);
        reserveLog(kind.form.sizeFor(length, 0));
        int before = form.size(entry(position));
        if (!isLarge && !fitsPacked(0, after - before)) {
            enlarge();
        }
        form.write(spliceAt(position, before, after, 0), 0, bytes, code, 0, 0);
        finish();
        note(Operations.REPLACE, position, 0, element, length, 0, 0);
    }

    /** Replaces bytes at a position of a list in either shape, like {@link Tree#splice}. */
    private long spliceAt(int position, int removed, long inserted, int more) {
        if (!isLarge) {
            return splice(packedOffset(position), removed, (int) inserted);
        }
        space.own();
        int first = tree.seekPosition(position, count);
        return tree.splice(tree.offsetOf(position - first), removed, inserted, more);
    }

    /** Removes {@code entries} entries of a list, sorted set or stream, starting at position {@code from}. */
    public void cut(int from, int entries) {
        if (entries == 0) {
            return;
        }
        long last = kind == Kind.STREAM ? entry(from + entries - 1) : 0;
        noteName(last == 0 ? 0 : name(last), last == 0 ? 0 : nameLength(last));
        reserveLog(0);
        int offset = knownOffset(from);
        space.own();
        forgetPositions();
        int before = count;
        try {
            if (entries == count) {
                clear();
            } else if (isLarge) {
                cutTree(from, entries, offset);
            } else {
                int start = packedOffset(from);
                splice(start, packedOffset(from + entries) - start, 0);
                count -= entries;
            }
        } finally { // if memory runs out midway, some entries are already removed
            writeHeader();
            changes += before - count;
            if (log != null) {
                log.cut(from, before - count);
            }
        }
        shrinkIfSmall();
    }

    // ---- the record of changes

    private void reserveLog(long bytes) {
        if (log != null) {
            log.reserve(bytes);
        }
    }

    private void note(int operation, int position, double score, long name, int length, long value, int valueLength) {
        changes++;
        noteName(name, length);
        if (log != null) {
            long to = log.entry(operation, position, (int) kind.form.sizeFor(length, valueLength));
            kind.form.write(to, score, name, length, value, valueLength);
        }
    }
}
