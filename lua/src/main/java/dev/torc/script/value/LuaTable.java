package dev.torc.script.value;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A table that stores its entries in the same order as Lua 5.1's.
 *
 * <p>Scripts see that order in {@code pairs} and in {@code #} of a table with holes, and data in Redis depends on it.
 * So all that decides the order is the same here: the sizes of both parts, the hash functions, where a colliding key
 * goes, and when a table is built anew.
 *
 * <ul>
 *   <li>The <b>array part</b> holds the keys 1 to n. n is the largest power of two such that more than half of these
 *       keys are in use.
 *   <li>The <b>hash part</b> has a power of two of nodes. A key belongs into the node that its hash says. If another
 *       key is there by right, the new one goes into the last free node, and is linked behind it. A key that is there
 *       only for want of a better place moves away.
 *   <li>When no node is free, both parts are sized anew for the keys in use, and all keys are put in again.
 * </ul>
 *
 * <p>A key whose value became nil keeps its node until then. So a script may set fields to nil while it walks.
 *
 * <p>These methods are Lua's "raw" access: they know no metamethods. Keys and values are as {@link LuaFunction} says.
 */
public final class LuaTable extends LuaObject {
    private static final int MAX_BITS = 26;
    private static final @Nullable Object[] NOTHING = new Object[0];
    private static final int[] NO_LINKS = {};
    private static final int NONE = -1;
    private static final int HOLES = -1;

    private final @Nullable LuaState memory;
    private @Nullable Object[] array = NOTHING;

    /** The array part has so many values at its beginning, and none behind them. Or it may have {@link #HOLES}. */
    private int filled;
    /** The key and the value of each node. Empty if the hash part has no nodes. */
    private @Nullable Object[] nodes = NOTHING;
    /** For each node, the next node of its chain, or {@link #NONE}. */
    private int[] links = NO_LINKS;
    /** This node and all after it are or were in use. */
    private int lastFree;

    private @Nullable LuaTable metatable;
    private boolean readOnly;

    /** Creates a table whose memory is not counted, such as a library that is made once. */
    public LuaTable() {
        memory = null;
    }

    /** Creates a table that counts its memory against the budget of {@code lua}. */
    public LuaTable(LuaState lua) {
        memory = lua;
        lua.allocate(64);
    }

    /** Creates an empty table with room for the keys 1 to {@code arraySize} and for {@code hashSize} others. */
    public LuaTable(LuaState lua, int arraySize, int hashSize) {
        this(lua);
        if (arraySize > 0) {
            count(4L * arraySize);
            array = new Object[arraySize];
        }
        newNodes(hashSize);
    }

    public @Nullable LuaTable metatable() {
        return metatable;
    }

    public void setMetatable(@Nullable LuaTable metatable) {
        this.metatable = metatable;
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    /** Makes all later changes fail. Redis does this for its globals and libraries. */
    public void makeReadOnly() {
        readOnly = true;
    }

    /** Returns the error for a change of a read-only table. Only an assignment adds its position to the text. */
    public static LuaError readOnlyError() {
        return new LuaError(LuaString.of("Attempt to modify a readonly table"), 0);
    }

    /** Replaces the value of an existing key, even in a read-only table. Only the host may call this. */
    public void replaceByHost(LuaString key, @Nullable Object value) {
        nodes[2 * findString(key) + 1] = value;
    }

    /** Returns the value of a key, or null. */
    public @Nullable Object get(@Nullable Object key) {
        if (key instanceof LuaString string) {
            return get(string);
        }
        if (key instanceof Double number) {
            return get((double) number);
        }
        int node = key == null ? NONE : find(key);
        return node == NONE ? null : nodes[2 * node + 1];
    }

    public @Nullable Object get(String key) {
        return get(LuaString.of(key));
    }

    public @Nullable Object get(LuaString key) {
        int node = findString(key);
        return node == NONE ? null : nodes[2 * node + 1];
    }

    /** Returns the value of a name that stands in a script, and that is likely to be looked up again. */
    public @Nullable Object field(LuaString name, LuaState reader) {
        int node = findName(name, reader);
        return node == NONE ? null : nodes[2 * node + 1];
    }

    public @Nullable Object get(double key) {
        int whole = (int) key;
        if (whole == key && whole - 1 >= 0 && whole - 1 < array.length) {
            return array[whole - 1];
        }
        int node = findNumber(key);
        return node == NONE ? null : nodes[2 * node + 1];
    }

    public @Nullable Object get(int key) {
        return key - 1 >= 0 && key - 1 < array.length ? array[key - 1] : get((double) key);
    }

    /** Returns the value of a key if it is in the array part, otherwise null. */
    public @Nullable Object item(long key) {
        return key > 0 && key <= array.length ? array[(int) key - 1] : null;
    }

    public void set(String key, @Nullable Object value) {
        set(LuaString.of(key), value);
    }

    public void set(int key, @Nullable Object value) {
        if (key - 1 >= 0 && key - 1 < array.length && !readOnly) {
            setItem(key - 1, value);
        } else {
            set((Object) LuaNumber.of(key), value);
        }
    }

    /**
     * Sets the value of a key. Null removes the key.
     *
     * @throws LuaError if the key is nil or NaN, if the table is read-only, or if the budget has no more memory
     */
    public void set(@Nullable Object key, @Nullable Object value) {
        if (readOnly) {
            throw readOnlyError();
        }
        if (key instanceof Double number) {
            int whole = (int) (double) number;
            if (whole == number && whole - 1 >= 0 && whole - 1 < array.length) {
                setItem(whole - 1, value);
                return;
            }
        }
        int node = key == null ? NONE : find(key);
        if (node != NONE) {
            nodes[2 * node + 1] = value;
            return;
        }
        if (key == null) {
            throw new LuaError("table index is nil");
        }
        if (key instanceof Double number && Double.isNaN(number)) {
            throw new LuaError("table index is NaN");
        }
        insert(key, value);
    }

    private void setItem(int index, @Nullable Object value) {
        array[index] = value;
        if (value == null) {
            filled = index >= filled ? filled : index == filled - 1 ? index : HOLES;
        } else if (index >= filled) {
            filled = index == filled ? index + 1 : HOLES;
        }
    }

    /** Sets a key to a function in Java, as libraries do. */
    public void define(String name, LuaFunction.Body body) {
        set(name, LuaFunction.of(body));
    }

    /**
     * Sets the value of a number in the array part. Returns false without a change if the key is elsewhere, or if the
     * table has a metatable or is read-only.
     */
    public boolean replaceItem(long key, @Nullable Object value) {
        if (key > 0 && key <= array.length && metatable == null && !readOnly) {
            setItem((int) key - 1, value);
            return true;
        }
        return false;
    }

    /**
     * Sets the value of a string key that already has a value. Returns false without a change if the key has none, or
     * if the table is read-only.
     */
    public boolean replace(LuaString key, @Nullable Object value) {
        int node = readOnly ? NONE : findName(key, null);
        if (node == NONE || nodes[2 * node + 1] == null) {
            return false;
        }
        nodes[2 * node + 1] = value;
        return true;
    }

    /**
     * Returns Lua's {@code #}: an n such that n has a value and n + 1 has none. A table with holes has several such n.
     * This method returns the same one as Redis.
     */
    public int length() {
        int size = array.length;
        if (size > 0 && array[size - 1] == null) {
            if (filled != HOLES) {
                return filled;
            }
            int low = 0;
            int high = size;
            while (high - low > 1) {
                int middle = (low + high) >>> 1;
                if (array[middle - 1] == null) {
                    high = middle;
                } else {
                    low = middle;
                }
            }
            return low;
        }
        return nodes.length == 0 ? size : lengthBeyondArray(size);
    }

    private int lengthBeyondArray(int size) {
        int low = size;
        long high = size + 1L;
        while (get((double) high) != null) {
            low = (int) high;
            high *= 2;
            if (high > Integer.MAX_VALUE - 2) {
                // Doubling has found no hole, which happens only in tables that are made for this. So count.
                int n = 1;
                while (get(n) != null) {
                    n++;
                }
                return n - 1;
            }
        }
        while (high - low > 1) {
            int middle = (int) ((low + high) / 2);
            if (get(middle) == null) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return low;
    }

    /**
     * Returns the position of the first entry in Redis's order, or a negative number. {@link #after} continues the
     * walk, and {@link #keyAt} and {@link #valueAt} read the entry. Meanwhile values may be replaced or removed, but no
     * key may be added.
     */
    public int first() {
        return after(-1);
    }

    /** Returns the position of the next entry after {@code position}, or a negative number. */
    public int after(int position) {
        int i = position + 1;
        for (; i < array.length; i++) {
            if (array[i] != null) {
                return i;
            }
        }
        for (int node = i - array.length; node < links.length; node++) {
            if (nodes[2 * node + 1] != null) {
                return array.length + node;
            }
        }
        return NONE;
    }

    /**
     * Returns the position of the next entry like {@link #after(int)}, even if the script has changed the table's order
     * since the last call.
     *
     * @param key the key at {@code position} at the last call
     */
    public int after(int position, @Nullable Object key) {
        if (key == null) {
            return after(-1);
        }
        boolean unmoved = position < array.length
                ? key instanceof Double number && number == position + 1
                : position - array.length < links.length && key.equals(nodes[2 * (position - array.length)]);
        return after(unmoved ? position : positionOf(key));
    }

    public Object keyAt(int position) {
        Object key = position < array.length ? LuaNumber.of(position + 1) : nodes[2 * (position - array.length)];
        if (key == null) {
            throw new IllegalArgumentException("no entry at " + position);
        }
        return key;
    }

    public @Nullable Object valueAt(int position) {
        return position < array.length ? array[position] : nodes[2 * (position - array.length) + 1];
    }

    /**
     * Returns the position of a key, for {@link #after}. The result for nil is -1, from which a walk begins.
     *
     * @throws LuaError if the table never had that key
     */
    public int positionOf(@Nullable Object key) {
        if (key == null) {
            return -1;
        }
        if (key instanceof Double number) {
            int whole = (int) (double) number;
            if (whole == number && whole > 0 && whole <= array.length) {
                return whole - 1;
            }
        }
        int node = find(key);
        if (node == NONE) {
            throw new LuaError("invalid key to 'next'");
        }
        return array.length + node;
    }

    /** Makes room for the keys 1 to {@code size}, as a table constructor does for its list items. */
    public void growArray(int size) {
        if (size > array.length) {
            resize(size, links.length);
        }
    }

    private int find(Object key) {
        if (key instanceof LuaString string) {
            return findString(string);
        }
        if (key instanceof Double number) {
            return findNumber(number);
        }
        int node = links.length == 0 ? NONE : home(key);
        while (node != NONE && !key.equals(nodes[2 * node])) {
            node = links[node];
        }
        return node;
    }

    @SuppressWarnings(
            "ReferenceEquality") // Most keys are constants of the script, so this is the quick way to say yes.
    private int findString(LuaString key) {
        int size = links.length;
        if (size == 0) {
            return NONE;
        }
        int hash = key.hashCode();
        int node = hash & (size - 1);
        do {
            Object there = nodes[2 * node];
            if (there == key || there instanceof LuaString string && string.hashCode() == hash && string.equals(key)) {
                return node;
            }
            node = links[node];
        } while (node != NONE);
        return NONE;
    }

    @SuppressWarnings("ReferenceEquality")
    private int findName(LuaString name, @Nullable LuaState reader) {
        int home = name.hashCode() & (nodes.length / 2 - 1);
        return nodes.length > 0 && nodes[2 * home] == name ? home : findAndAdopt(name, reader);
    }

    /** Finds a string, and puts it in the place of the equal key. So the next search for it compares no bytes. */
    @SuppressWarnings("ReferenceEquality")
    private int findAndAdopt(LuaString name, @Nullable LuaState reader) {
        int node = findString(name);
        boolean isShared = reader != null && reader != memory && reader.sharesTables();
        if (node != NONE && nodes[2 * node] != name && !isShared) {
            nodes[2 * node] = name;
        }
        return node;
    }

    private int findNumber(double key) {
        int node = links.length == 0 ? NONE : home(key);
        while (node != NONE && !(nodes[2 * node] instanceof Double there && there == key)) {
            node = links[node];
        }
        return node;
    }

    /** Returns the node in which a key belongs. */
    private int home(Object key) {
        int size = links.length;
        if (key instanceof LuaString string) {
            return string.hashCode() & (size - 1);
        }
        if (key instanceof Double number) {
            return home((double) number);
        }
        if (key instanceof Boolean truth) {
            return (truth ? 1 : 0) & (size - 1);
        }
        // Redis uses the address in memory here, so scripts cannot rely on an order.
        return Integer.remainderUnsigned(addressOf(key), (size - 1) | 1);
    }

    private int home(double key) {
        if (key == 0) {
            return 0;
        }
        long bits = Double.doubleToRawLongBits(key);
        return Integer.remainderUnsigned((int) bits + (int) (bits >>> 32), (links.length - 1) | 1);
    }

    /** Adds a key that the table does not have yet. */
    private void insert(Object key, @Nullable Object value) {
        if (links.length == 0) {
            rehash(key);
            set(key, value);
            return;
        }
        int node = home(key);
        if (nodes[2 * node + 1] != null) {
            int free = takeFree();
            if (free == NONE) {
                rehash(key);
                set(key, value);
                return;
            }
            Object occupant = nodes[2 * node];
            int previous = occupant == null ? node : home(occupant);
            if (previous != node) {
                while (links[previous] != node) {
                    previous = links[previous];
                }
                links[previous] = free;
                nodes[2 * free] = occupant;
                nodes[2 * free + 1] = nodes[2 * node + 1];
                links[free] = links[node];
                links[node] = NONE;
            } else {
                links[free] = links[node];
                links[node] = free;
                node = free;
            }
        }
        nodes[2 * node] = key;
        nodes[2 * node + 1] = value;
    }

    private int takeFree() {
        while (lastFree > 0) {
            lastFree--;
            if (nodes[2 * lastFree] == null) {
                return lastFree;
            }
        }
        return NONE;
    }

    /** Computes new sizes for both parts, with room for the key {@code extra}, and inserts all keys again. */
    private void rehash(Object extra) {
        int[] counts = new int[MAX_BITS + 1];
        int inArray = countItems(counts);
        int total = inArray + 1;
        int candidates = inArray + countIndex(extra, counts);
        for (int node = 0; node < links.length; node++) {
            Object key = nodes[2 * node];
            if (key != null && nodes[2 * node + 1] != null) {
                candidates += countIndex(key, counts);
                total++;
            }
        }
        int size = 0;
        int kept = 0;
        int below = 0;
        long power = 1;
        for (int bits = 0; bits <= MAX_BITS && power / 2 < candidates; bits++, power *= 2) {
            below += counts[bits];
            if (counts[bits] > 0 && below > power / 2) {
                size = (int) power;
                kept = below;
            }
            if (below == candidates) {
                break;
            }
        }
        resize(size, total - kept);
    }

    /** Counts the keys of the array part by their next power of two. Returns their number. */
    private int countItems(int[] counts) {
        if (filled != HOLES) {
            for (int bits = 0, below = 0; below < filled; below = 1 << bits++) {
                counts[bits] = Math.min(filled, 1 << bits) - below;
            }
            return filled;
        }
        int items = 0;
        for (int i = 0; i < array.length; i++) {
            if (array[i] != null) {
                counts[ceilLog2(i + 1)]++;
                items++;
            }
        }
        return items;
    }

    private static int countIndex(Object key, int[] counts) {
        if (key instanceof Double number) {
            int whole = (int) (double) number;
            if (whole == number && whole > 0 && whole <= 1 << MAX_BITS) {
                counts[ceilLog2(whole)]++;
                return 1;
            }
        }
        return 0;
    }

    private static int ceilLog2(int positive) {
        return 32 - Integer.numberOfLeadingZeros(positive - 1);
    }

    private void resize(int arraySize, int hashSize) {
        @Nullable Object[] oldArray = array;
        @Nullable Object[] oldNodes = nodes;
        if (arraySize > oldArray.length) {
            count(4L * (arraySize - oldArray.length));
        }
        newNodes(hashSize);
        if (arraySize != oldArray.length) {
            array = Arrays.copyOf(oldArray, arraySize);
            filled = Math.min(filled, arraySize);
        }
        for (int i = arraySize; i < oldArray.length; i++) {
            if (oldArray[i] != null) {
                set((Object) LuaNumber.of(i + 1), oldArray[i]);
            }
        }
        for (int i = oldNodes.length - 2; i >= 0; i -= 2) {
            if (oldNodes[i + 1] != null) {
                set(oldNodes[i], oldNodes[i + 1]);
            }
        }
    }

    private void newNodes(int size) {
        if (size == 0) {
            nodes = NOTHING;
            links = NO_LINKS;
            lastFree = 0;
            return;
        }
        int bits = ceilLog2(size);
        if (bits > MAX_BITS) {
            throw new LuaError("table overflow");
        }
        count(12L << bits);
        nodes = new Object[2 << bits];
        links = new int[1 << bits];
        Arrays.fill(links, NONE);
        lastFree = 1 << bits;
    }

    private void count(long bytes) {
        if (memory != null) {
            memory.allocate(bytes);
        }
    }
}
