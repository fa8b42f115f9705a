package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.spec.SortOptions;
import dev.torc.commands.data.collection.Stores;
import dev.torc.heap.SharedHeap;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.CollectionView;
import dev.torc.store.Record;
import dev.torc.store.ValueLookup;
import dev.torc.store.hashing.Key;
import dev.torc.values.Bytes;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * SORT and SORT_RO: sort a list, set or sorted set by its elements or by other keys' values, and reply with elements or
 * other keys' values. Patterns may lead to any key, so all partitions are locked then.
 */
final class Sort {
    /** About how much of the heap an element takes. */
    private static final long ELEMENT_BYTES = 60;

    private static final int ELEMENTS_MAX = 4 << 20;

    private static final int PREFIX_BYTES = 128;

    /** An element with its sort key. */
    private static final class Element {
        final long address;
        final int length;
        double weight;

        /** The address of the text to sort by, or a view of it if {@link #isView}. */
        long text;

        boolean isView;

        /** Where the text begins in the bytes of its view. */
        int offset;

        /** The start of a compressed text, which decides most comparisons without decompressing it again. */
        byte @Nullable [] prefix;

        /** Bytes of the text to sort by; -1 if there is none. */
        int textLength = -1;

        Element(long address, int length) {
            this.address = address;
            this.length = length;
        }
    }

    private final Call call;
    private final List<Integer> gets = new ArrayList<>();
    private boolean descending;
    private boolean alpha;
    private long skipped;
    private long limit = -1;
    private int by;
    private int store;
    private boolean sorts = true;

    /** Text of an element that is stored as a number. */
    private @Nullable NativeBuffer digits;

    /** The numbers that BY leads to, by position, if they were looked up so that the sorting needs no locks. */
    private double @Nullable [] weights;

    private Sort(Call call) {
        this.call = call;
    }

    static void sort(Call call) {
        Sort sort = new Sort(call);
        sort.readOptions();
        sort.run();
    }

    private void readOptions() {
        boolean mayStore = call.spec().isWrite();
        for (int i = SortOptions.FIRST; i < call.count(); i = SortOptions.next(call, i)) {
            int left = call.count() - i - 1;
            if (call.is(i, "asc")) {
                descending = false;
            } else if (call.is(i, "desc")) {
                descending = true;
            } else if (call.is(i, "alpha")) {
                alpha = true;
            } else if (call.is(i, "limit") && left >= 2) {
                skipped = call.requireInteger(i + 1);
                limit = call.requireInteger(i + 2);
            } else if (mayStore && call.is(i, "store") && left >= 1) {
                store = call.keys().position(1);
            } else if (call.is(i, "by") && left >= 1) {
                by = i + 1;
                sorts = star(by) >= 0;
                if (sorts && isInCluster()) {
                    throw needsWholeDatabase(KeyErrors.SORT_BY_IN_CLUSTER);
                }
            } else if (call.is(i, "get") && left >= 1) {
                gets.add(i + 1);
                if (isInCluster()) {
                    throw needsWholeDatabase(KeyErrors.SORT_GET_IN_CLUSTER);
                }
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
    }

    /** Cluster clients get Redis's error. A proxy's clients are also told the remedy. */
    private CommandException needsWholeDatabase(ErrorReply error) {
        return call.client().hidesShards()
                ? new CommandException(error.text() + " To keep this database on one shard, run: torc cluster placement"
                        + " add --database " + call.db() + " --prefix ''")
                : new CommandException(error);
    }

    /** Whether patterns may lead to keys of other nodes: in a cluster, unless one shard has the whole database. */
    private boolean isInCluster() {
        return call.server().cluster() instanceof Cluster cluster
                && !call.keyspace().homes().isWhole(call.db())
                && !(call.server().settings().cluster.multiSlotCommands.isOn()
                        && cluster.view().shards().size() == 1);
    }

    /** Returns where the pattern in argument {@code i} has its star, or -1. */
    private int star(int i) {
        return SortOptions.star(call, i);
    }

    private void run() {
        long record = call.findView(call.key(1));
        int type = record == 0 ? Record.LIST : Record.plainType(record);
        if (type != Record.LIST && type != Record.SET && type != Record.SORTED_SET) {
            throw new CommandException(Errors.WRONG_TYPE);
        }
        Collection from = call.open(call.key(1), type, record);
        if (from.count() > ELEMENTS_MAX) {
            throw new CommandException(
                    "ERR " + from.count() + " elements to sort (expected: at most " + ELEMENTS_MAX + ")");
        }
        if (!sorts && (store > 0 || call.inScript()) && from.kind() == Kind.SET) {
            // A set has no order of its own, and what is stored or a script sees should not depend on the server.
            sorts = true;
            alpha = true;
            by = 0;
        }
        Collection[] inputs = {from};
        boolean getsKeys = gets.stream().anyMatch(get -> star(get) >= 0);
        boolean isByKeys = sorts && by > 0;
        if (getsKeys || isByKeys && (alpha || store > 0)) { // other keys must stay locked to the end
            runLocked(from);
        } else if (store > 0) {
            Stores.build(call, store, inputs, from.count(), copies -> list(copies[0]));
        } else {
            weights = isByKeys ? lookUpWeights(from) : null;
            call.finish(inputs, from.count(), copies -> reply(copies[0]));
        }
    }

    private void runLocked(Collection from) {
        if (store == 0) {
            reply(from);
        } else {
            Stores.store(call, store, list(from));
        }
    }

    /** Returns the elements that LIMIT selects, in their order. */
    private List<Element> sorted(Collection from) {
        Element[] elements = elements(from);
        if (sorts) {
            if (!weigh(elements)) {
                throw new CommandException(KeyErrors.SORT_NOT_A_NUMBER);
            }
            Arrays.sort(elements, this::compare);
        }
        int size = elements.length;
        int start = (int) Math.clamp(skipped, 0L, size);
        int end = limit < 0 ? size : (int) Math.min(size, start + Math.min(limit, size));
        return Arrays.asList(elements).subList(start, end);
    }

    private Element[] elements(Collection from) {
        SharedHeap.PROCESS.require(from.count() * ELEMENT_BYTES, 0);
        Element[] elements = new Element[from.count()];
        int n = 0;
        long numbers = 0;
        for (int i = from.next(0); i >= 0; i = from.next(i + 1)) {
            long entry = from.entry(i);
            boolean backwards = !sorts && descending && from.kind() != Kind.SET;
            int length = from.nameLength(entry);
            long name = from.name(entry);
            if (from.isNumber(entry)) { // the next number overwrites its digits
                numbers = numbers == 0 ? numbersFor(elements.length - n) : numbers;
                Memory.copy(name, numbers, length);
                name = numbers;
                numbers += length;
            }
            elements[backwards ? elements.length - 1 - n : n] = new Element(name, length);
            n++;
        }
        return elements;
    }

    /** Called by whoever has sorted, which may be after the handler has returned. */
    private void freeDigits() {
        if (digits != null) {
            digits.close();
            digits = null;
        }
    }

    private long numbersFor(int elements) {
        digits = NativeBuffer.confined((long) elements * Numbers.MAX_LONG_LENGTH);
        return digits.address();
    }

    /** Finds each element's sort key. Returns false if one must be a number and is none. */
    private boolean weigh(Element[] elements) {
        boolean good = true;
        for (int i = 0; i < elements.length; i++) {
            elements[i].weight = weights == null ? weigh(elements[i]) : weights[i];
            good &= !Double.isNaN(elements[i].weight);
        }
        return good;
    }

    /** Finds the text that an element is sorted by. Returns it as a number, or 0 if it is missing or ALPHA is given. */
    private double weigh(Element element) {
        if (by == 0) {
            element.text = element.address;
            element.textLength = element.length;
        } else if (look(by, element)) {
            element.isView = foundView != 0;
            element.text = element.isView ? foundView : found;
            element.offset = foundOffset;
            element.textLength = foundLength;
            boolean isCompressed = element.isView && !ValueLookup.isInPlace(foundView);
            if (alpha && isCompressed && SharedHeap.PROCESS.hasRoom(PREFIX_BYTES, SharedHeap.SMALL_BYTES)) {
                element.prefix = Memory.toArray(found, Math.min(foundLength, PREFIX_BYTES));
            }
        }
        return alpha || element.textLength <= 0
                ? 0
                : Numbers.parseDouble(by == 0 ? element.text : found, element.textLength);
    }

    private double[] lookUpWeights(Collection from) {
        SharedHeap.PROCESS.require((long) from.count() * Double.BYTES, 0);
        double[] all = new double[from.count()];
        for (int i = 0; i < all.length; i++) {
            long entry = from.entry(i);
            all[i] = weigh(new Element(from.name(entry), from.nameLength(entry)));
        }
        return all;
    }

    private int compare(Element a, Element b) {
        int order;
        if (a.prefix != null && b.prefix != null && !Arrays.equals(a.prefix, b.prefix)) {
            order = Arrays.compareUnsigned(a.prefix, b.prefix);
        } else if (alpha) {
            order = a.textLength < 0 || b.textLength < 0
                    ? Boolean.compare(a.textLength >= 0, b.textLength >= 0)
                    : Bytes.compare(
                            a.isView ? call.values().address(a.text) + a.offset : a.text,
                            a.textLength,
                            b.isView ? call.values().secondAddress(b.text) + b.offset : b.text,
                            b.textLength);
        } else {
            order = a.weight < b.weight ? -1 : a.weight > b.weight ? 1 : 0;
            order = order == 0 ? Bytes.compare(a.address, a.length, b.address, b.length) : order;
        }
        return descending ? -order : order;
    }

    // ---- other keys

    private final CollectionView view = new CollectionView();
    private final Key other = new Key();

    /**
     * The view of the string or compressed hash that was found, or 0. Unlike {@link #found}, it outlasts the next
     * lookup.
     */
    private long foundView;

    private int foundOffset;
    private long found;
    private int foundLength;

    /** Finds the value that a pattern leads to for an element. Returns false if there is none. */
    private boolean look(int pattern, Element element) {
        long text = call.address(pattern);
        int length = call.length(pattern);
        if (length == 1 && Memory.getByte(text) == '#') {
            found = element.address;
            foundLength = element.length;
            return true;
        }
        int star = star(pattern);
        if (star < 0) {
            return false;
        }
        int arrow = star + 1;
        while (arrow + 2 < length
                && !(Memory.getByte(text + arrow) == '-' && Memory.getByte(text + arrow + 1) == '>')) {
            arrow++;
        }
        boolean isField = arrow + 2 < length;
        int keyEnd = isField ? arrow : length;
        int nameLength = keyEnd - 1 + element.length;
        try (NativeBuffer large = nameLength <= Call.SCRATCH_BYTES ? null : NativeBuffer.confined(nameLength)) {
            long name = large == null ? call.scratch() : large.address();
            Memory.copy(text, name, star);
            Memory.copy(element.address, name + star, element.length);
            Memory.copy(text + star + 1, name + star + element.length, keyEnd - star - 1);
            other.set(name, nameLength, call.keyspace().hasher());
            return look(other, isField ? text + arrow + 2 : 0, isField ? length - arrow - 2 : 0);
        }
    }

    private boolean look(Key key, long field, int fieldLength) {
        long record = call.findView(key);
        if (record == 0 || Record.plainType(record) != (field == 0 ? Record.STRING : Record.HASH)) {
            return false;
        }
        foundView = field == 0 || !ValueLookup.isInPlace(record) ? record : 0;
        foundOffset = 0;
        if (field == 0) {
            found = call.values().address(record);
            foundLength = Record.stringLength(record);
        } else {
            Collection hash = foundView == 0
                    ? view.open(call.partition(key), record)
                    : call.values().hash(record);
            hash.hideExpired(call.nowMs());
            long entry = hash.find(field, fieldLength);
            if (entry == 0) {
                return false;
            }
            found = hash.value(entry);
            foundOffset = foundView == 0 ? 0 : (int) (found - hash.space().base());
            foundLength = hash.valueLength(entry);
        }
        return true;
    }

    // ---- the result

    private void reply(Collection from) {
        try {
            reply(sorted(from));
        } finally {
            freeDigits();
        }
    }

    private void reply(List<Element> elements) {
        call.reply().array((long) elements.size() * Math.max(1, gets.size()));
        for (Element element : elements) {
            if (gets.isEmpty()) {
                call.reply().bulk(element.address, element.length);
            }
            for (int get : gets) {
                if (look(get, element)) {
                    call.reply().bulk(found, foundLength);
                } else {
                    call.reply().nullValue();
                }
            }
        }
    }

    /** Returns the list for STORE. */
    private CollectionBuffer list(Collection from) {
        try {
            return list(sorted(from));
        } finally {
            freeDigits();
        }
    }

    private CollectionBuffer list(List<Element> elements) {
        CollectionBuffer result = call.newCollection();
        Collection list = result.begin(Record.LIST);
        for (Element element : elements) {
            if (gets.isEmpty()) {
                list.insert(list.count(), element.address, element.length);
            }
            for (int get : gets) {
                boolean there = look(get, element);
                list.insert(list.count(), found, there ? foundLength : 0);
            }
        }
        return result;
    }
}
