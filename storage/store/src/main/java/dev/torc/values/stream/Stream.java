package dev.torc.values.stream;

import dev.torc.memory.PageHeap;
import dev.torc.values.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the entries of a stream. {@link #open} points this object at one stream after another. Entries have
 * positions in the rows, which are valid until the next change.
 *
 * <pre>
 * stream.open(editor.open(db, key, Record.STREAM, record, nowMs));
 * stream.begin(1);
 * stream.field(…);
 * stream.add(id);
 * </pre>
 */
public final class Stream implements AutoCloseable {
    private final StreamMeta facts = new StreamMeta();
    private boolean areFactsRead;
    private final FieldNames fieldNames = new FieldNames();
    private final Entry entry = new Entry();
    private final Group group = new Group(this);
    private final Producers producers = new Producers(this);

    /** Memory in which a row's name is assembled. */
    final RowBytes name;

    /** Memory in which a row's value is assembled. */
    final RowBytes value;

    private final RowBytes names;
    private final RowBytes values;

    /** The last entry's id. Valid if {@link #isTopRead}. */
    private StreamId top = StreamId.MIN;

    private boolean hasTop;
    private boolean isTopRead;

    @SuppressWarnings("NullAway.Init") // set by open
    private Collection rows;

    /** Creates an object that can only read. It can open groups by position, but not by name. */
    public Stream() {
        this(null);
    }

    public Stream(@Nullable PageHeap pages) {
        this.name = new RowBytes(pages);
        this.value = new RowBytes(pages);
        this.names = new RowBytes(pages);
        this.values = new RowBytes(pages);
    }

    /** @param of the stream's rows; if there are none, the stream does not exist yet */
    public Stream open(Collection of) {
        rows = of;
        areFactsRead = false;
        changed();
        return this;
    }

    StreamMeta facts() {
        if (!areFactsRead) {
            facts.read(rows);
            areFactsRead = true;
        }
        return facts;
    }

    /** Returns the collection of all rows: entries, groups, consumers and pending entries. */
    public Collection rows() {
        return rows;
    }

    /** Forgets what was read from the rows, because they have changed. */
    void changed() {
        fieldNames.forget();
        isTopRead = false;
    }

    /** Creates the stream without entries, if it does not exist. */
    public void create() {
        if (rows.isEmpty()) {
            writeFacts();
        }
    }

    void writeFacts() {
        facts().write(rows, name, value);
        changed();
    }

    /** Creates the stream like {@link #create()}, and sets the window in which it will remember producers' messages. */
    public void create(Producers.Window window) {
        facts().window(window);
        writeFacts();
    }

    long find(RowBytes row) {
        return rows.find(row.address(), row.length());
    }

    void put(RowBytes row, RowBytes rowValue) {
        rows.put(row.address(), row.length(), rowValue.address(), rowValue.length());
        changed();
    }

    void remove(RowBytes row) {
        rows.remove(row.address(), row.length());
        changed();
    }

    void cut(int from, int to) {
        rows.cut(from, to - from);
        changed();
    }

    /** Returns a number for a new group, consumer or producer. No other one of this stream ever had it. */
    long nextNumber() {
        facts().given++;
        writeFacts();
        return facts().given;
    }

    // ---- reading

    /** Returns whether the stream exists. It may have no entries. */
    public boolean exists() {
        return !rows.isEmpty();
    }

    /** Returns the object that reads and changes this stream's groups. */
    public Group group() {
        return group;
    }

    public Producers producers() {
        return producers;
    }

    private boolean hasEntries() {
        readTop();
        return hasTop;
    }

    private void readTop() {
        if (!isTopRead) {
            long row = rows.isEmpty() ? 0 : rows.entry(rows.count() - 1);
            hasTop = row != 0 && Entry.is(rows, row);
            top = hasTop ? Entry.id(rows, row, facts().base) : StreamId.MIN;
            isTopRead = true;
        }
    }

    public int length() {
        return rows.isEmpty() ? 0 : rows.count() - first();
    }

    /** Returns how many rows come before this name. */
    int rank(RowBytes row) {
        return rows.rank(0, row.address(), row.length());
    }

    /** Returns the position of the first entry, or {@link #end} if there is none. */
    public int first() {
        name.begin(Entry.KIND);
        return rank(name);
    }

    /** Returns the position after the last entry. */
    public int end() {
        return rows.count();
    }

    /** Returns the position of the first entry whose id is not below this one. */
    public int from(StreamId id) {
        if (Long.compareUnsigned(id.ms(), facts().base) < 0) {
            return first();
        }
        nameOf(id);
        return rank(name);
    }

    /** Returns the position after the last entry whose id is not above this one. */
    public int behind(StreamId id) {
        return id.equals(StreamId.MAX) ? end() : from(id.next());
    }

    private void nameOf(StreamId id) {
        name.begin().number(id.ms() - facts().base).number(id.seq());
    }

    private long find(StreamId id) {
        if (Long.compareUnsigned(id.ms(), facts().base) < 0) {
            return 0;
        }
        nameOf(id);
        return rows.find(name.address(), name.length());
    }

    public boolean contains(StreamId id) {
        return find(id) != 0;
    }

    /** Returns the entry at a position. */
    public Entry entry(int position) {
        return entry.open(rows, rows.entry(position), facts().base, fieldNames);
    }

    /** Returns the id of the entry at a position. */
    public StreamId id(int position) {
        return Entry.id(rows, rows.entry(position), facts().base);
    }

    /** Returns the id of the first entry, or {@link StreamId#MIN} if there is none. */
    public StreamId firstId() {
        return hasEntries() ? id(first()) : StreamId.MIN;
    }

    /** Returns the id of the last entry, or {@link StreamId#MIN} if there is none. */
    public StreamId topId() {
        readTop();
        return top;
    }

    /** Returns the id that the next entry has to exceed. */
    public StreamId lastId() {
        StreamId top = topId();
        return top.compareTo(facts().last) > 0 ? top : facts().last;
    }

    /** Returns the greatest id that XDEL removed, or {@link StreamId#MIN}. Trimmed entries do not count. */
    public StreamId maxDeletedId() {
        return facts().deleted;
    }

    /** Returns how many entries were ever added, whether they are still there or not. */
    public long entriesAdded() {
        return length() + facts().removed;
    }

    // ---- changes

    /** Sets the last id. It must not be below the last entry's. */
    public void lastId(StreamId id) {
        facts().last = id;
        writeFacts();
    }

    public void maxDeletedId(StreamId id) {
        facts().deleted = id;
        writeFacts();
    }

    /** Returns how many entries were ever added up to an id, or {@link Group#UNKNOWN}. */
    public long entriesUpTo(StreamId id) {
        long added = entriesAdded();
        if (added == 0) {
            return 0;
        }
        int length = length();
        int toLast = id.compareTo(lastId());
        if (toLast == 0 || length == 0 && toLast < 0) {
            return added;
        }
        StreamId first = firstId();
        StreamId deleted = maxDeletedId();
        if (toLast > 0
                || !id.equals(StreamId.MIN) && id.compareTo(deleted) < 0
                || !deleted.equals(StreamId.MIN) && deleted.compareTo(first) >= 0) {
            return Group.UNKNOWN;
        }
        int toFirst = id.compareTo(first);
        return toFirst < 0 ? added - length : toFirst == 0 ? added - length + 1 : Group.UNKNOWN;
    }

    public void entriesAdded(long count) {
        facts().removed = count - length();
        writeFacts();
    }

    /** Starts a new entry. Pass its fields to {@link #field} one by one, and then call {@link #add}. */
    public void begin(int fields) {
        names.begin().count(fields);
        values.begin();
    }

    /** Adds a copy of a field to the new entry. */
    public void field(long field, int length, long fieldValue, int valueLength) {
        names.string(field, length);
        values.value(fieldValue, valueLength);
    }

    /** Adds the new entry to the stream. Its id must be above {@link #lastId}. */
    public void add(StreamId id) {
        if (!hasEntries()) {
            facts().base = id.ms();
            writeFacts();
        }
        int number = fieldNames.number(rows, names, name);
        value.begin().aByte(number);
        if (number == 0) {
            value.rest(names.address(), names.length());
        }
        value.rest(values.address(), values.length());
        nameOf(id);
        rows.append(name.address(), name.length(), value.address(), value.length());
        changed();
    }

    /** Deletes entries. Returns how many of them existed. */
    public int remove(List<StreamId> ids) {
        return remove(ids, true);
    }

    /** Removes entries as a part of trimming. They must exist, and their ids must ascend. */
    public void trim(List<StreamId> ids) {
        if (!ids.isEmpty() && id(first() + ids.size() - 1).equals(ids.getLast())) {
            trim(ids.size());
        } else {
            remove(ids, false);
        }
    }

    private int remove(List<StreamId> ids, boolean isDeletion) {
        StreamId last = lastId();
        int found = 0;
        for (StreamId id : ids) {
            if (find(id) != 0) {
                rows.remove(name.address(), name.length());
                changed();
                facts().deleted = isDeletion && id.compareTo(facts().deleted) > 0 ? id : facts().deleted;
                found++;
            }
        }
        forgetEntries(found, last);
        return found;
    }

    /** Removes the first {@code entries} entries. */
    public void trim(int entries) {
        StreamId last = lastId();
        rows.cut(first(), entries);
        changed();
        forgetEntries(entries, last);
    }

    private void forgetEntries(int count, StreamId last) {
        if (count > 0) {
            facts().last = last;
            facts().removed += count;
            writeFacts();
            if (!hasEntries()) {
                FieldNames.clear(rows);
                changed();
            }
        }
    }

    /** Frees memory that was needed for a long entry or name. */
    public void clear() {
        name.begin();
        value.begin();
        names.begin();
        values.begin();
    }

    /** Frees all memory. The object can be used again. */
    @Override
    public void close() {
        name.close();
        value.close();
        names.close();
        values.close();
    }
}
