package dev.torc.proxy.merge;

import dev.torc.memory.Memory;
import dev.torc.proxy.resp.Resp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A reply on the heap, for merges that rearrange nested values. It keeps the types of the protocol in which it came.
 *
 * @param text a scalar's content, one character for each byte; empty for an aggregate
 * @param items an aggregate's elements, or a map's names and values in turn
 */
record ReplyTree(char type, String text, List<ReplyTree> items) {
    /** The types that have a length and then their content. */
    private static final String BULK_TYPES = "$=!";

    private static final String AGGREGATE_TYPES = "*%~";

    /** Reads a complete, well-formed reply. A null of either protocol gets the type {@code _}. */
    static ReplyTree read(long address) {
        return read(new long[] {address});
    }

    private static ReplyTree read(long[] at) {
        long start = at[0];
        char type = (char) Memory.getByte(start);
        at[0] = Resp.firstElement(start);
        if (BULK_TYPES.indexOf(type) < 0 && AGGREGATE_TYPES.indexOf(type) < 0) {
            return scalar(type, Memory.toLatin1(start + 1, (int) (at[0] - start - 3)));
        }
        long length = Resp.number(start);
        if (length < 0) {
            return scalar('_', "");
        }
        if (BULK_TYPES.indexOf(type) >= 0) {
            at[0] = Resp.next(start);
            return scalar(type, Resp.text(start));
        }
        List<ReplyTree> items = new ArrayList<>();
        for (long left = type == '%' ? 2 * length : length; left > 0; left--) {
            items.add(read(at));
        }
        return new ReplyTree(type, "", items);
    }

    static ReplyTree scalar(char type, String text) {
        return new ReplyTree(type, text, List.of());
    }

    static ReplyTree of(long number) {
        return scalar(':', Long.toString(number));
    }

    static ReplyTree array(List<ReplyTree> items) {
        return new ReplyTree('*', "", items);
    }

    boolean isNull() {
        return type == '_';
    }

    boolean isAggregate() {
        return AGGREGATE_TYPES.indexOf(type) >= 0;
    }

    long number() {
        return Long.parseLong(text);
    }

    ReplyTree item(int index) {
        return items.get(index);
    }

    /** Returns a map's values by their names, in their order. */
    Map<ReplyTree, ReplyTree> fields() {
        Map<ReplyTree, ReplyTree> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            fields.put(items.get(i), items.get(i + 1));
        }
        return fields;
    }

    /** Returns an aggregate of this type with other fields. */
    ReplyTree withFields(Map<ReplyTree, ReplyTree> fields) {
        List<ReplyTree> flat = new ArrayList<>();
        fields.forEach((name, value) -> flat.addAll(List.of(name, value)));
        return new ReplyTree(type, "", flat);
    }

    /** Appends this reply, which must contain no null, because the protocols write that differently. */
    StringBuilder write(StringBuilder to) {
        to.append(type);
        if (isAggregate()) {
            to.append(type == '%' ? items.size() / 2 : items.size()).append("\r\n");
            items.forEach(item -> item.write(to));
            return to;
        }
        if (BULK_TYPES.indexOf(type) >= 0) {
            to.append(text.length()).append("\r\n");
        }
        return to.append(text).append("\r\n");
    }
}
