package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Reply;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.ScriptStopped;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/**
 * Converts a script's result to a reply, the reverse of {@link ReplyReader}. A table may stand in the result many
 * times, so the reply may be far larger than the script's memory. Writing it is part of the script's run, and can be
 * killed.
 */
final class ReplyWriter {
    /** Maximum depth of nested lists. Deeper ones would need too much stack. */
    private static final int DEPTH_MAX = 1_000;

    /** Maximum number of tables in a reply. The heap holds fewer, unless they repeat. */
    private static final int TABLES_MAX = 5_000_000;

    private static final LuaString DOUBLE = LuaString.of("double");
    private static final LuaString MAP = LuaString.of("map");
    private static final LuaString SET = LuaString.of("set");
    private static final LuaString BIG_NUMBER = LuaString.of("big_number");
    private static final LuaString VERBATIM_STRING = LuaString.of("verbatim_string");

    private final Call call;
    private final Reply reply;
    private final LuaState lua;
    private int tables;

    /** Whether the script chose RESP3, which has a type for false. */
    private final boolean resp3;

    ReplyWriter(Call call, boolean resp3, LuaState lua) {
        this.lua = lua;
        this.call = call;
        this.reply = call.reply();
        this.resp3 = resp3;
    }

    /** @throws ScriptStopped if the script is killed or the reply is too large; a part of it is written then */
    void write(@Nullable Object value) {
        write(value, 0);
    }

    private void write(@Nullable Object value, int depth) {
        lua.poll();
        if (reply.output().discarding()) {
            return; // the client wants no reply, or has lost its connection because the reply did not fit
        }
        switch (value) {
            case LuaString text -> reply.bulk(text.bytes());
            case Double number -> reply.integer(Values.toLong(number));
            case Boolean truth -> {
                if (resp3) {
                    reply.bool(truth);
                } else if (truth) {
                    reply.integer(1);
                } else {
                    reply.nullValue();
                }
            }
            case LuaTable table -> {
                if (++tables > TABLES_MAX) {
                    throw new ScriptStopped(
                            "ERR the script's result has too many tables (expected: at most " + TABLES_MAX + ")");
                }
                if (depth > DEPTH_MAX) {
                    reply.error("ERR reached lua stack limit");
                } else if (!writeNamed(table, depth)) {
                    writeList(table, depth);
                }
            }
            case null, default -> reply.nullValue();
        }
    }

    /** Writes a table whose only field names another type. Returns false if the table is a list. */
    private boolean writeNamed(LuaTable table, int depth) {
        if (table.get(ReplyReader.ERROR) instanceof LuaString error) {
            if (Values.isTrue(table.get(ReplyReader.COUNTED))) {
                call.inner().passOn(upToNul(error.toString()));
            } else {
                reply.error(upToNul(error.toString()));
            }
        } else if (table.get(ReplyReader.OK) instanceof LuaString status) {
            reply.simple(upToNul(withoutLineBreaks(status)));
        } else if (table.get(DOUBLE) instanceof Double number) {
            reply.doubleValue(number);
        } else if (table.get(MAP) instanceof LuaTable map) {
            writeMap(map, depth);
        } else if (table.get(SET) instanceof LuaTable set) {
            writeSet(set, depth);
        } else if (table.get(BIG_NUMBER) instanceof LuaString digits) {
            reply.bigNumber(withoutLineBreaks(digits));
        } else if (table.get(VERBATIM_STRING) instanceof LuaTable parts
                && parts.get("string") instanceof LuaString text
                && parts.get("format") instanceof LuaString format) {
            reply.verbatim((withoutLineBreaks(format) + "   ").substring(0, 3), text.bytes());
        } else {
            return false;
        }
        return true;
    }

    /** Returns a text as far as Redis shows it in an error or a status. */
    static String upToNul(String text) {
        int end = text.indexOf('\0');
        return end < 0 ? text : text.substring(0, end);
    }

    private static String withoutLineBreaks(LuaString text) {
        return text.toString().replace('\r', ' ').replace('\n', ' ');
    }

    private void writeMap(LuaTable map, int depth) {
        long begin = reply.beginDeferred();
        long count = 0;
        for (int i = map.first(); i >= 0; i = map.after(i)) {
            write(map.keyAt(i), depth + 1);
            write(map.valueAt(i), depth + 1);
            count++;
        }
        reply.endMap(begin, count);
    }

    private void writeSet(LuaTable set, int depth) {
        long begin = reply.beginDeferred();
        long count = 0;
        for (int i = set.first(); i >= 0; i = set.after(i)) {
            write(set.keyAt(i), depth + 1);
            count++;
        }
        reply.endSet(begin, count);
    }

    /** Writes the elements of a list up to the first hole. */
    private void writeList(LuaTable list, int depth) {
        long begin = reply.beginDeferred();
        int count = 0;
        for (Object item = list.get(1); item != null; item = list.get(count + 1)) {
            write(item, depth + 1);
            count++;
        }
        reply.endArray(begin, count);
    }
}
