package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code a .. b .. c}, which copies each text once. */
final class Concat extends Node {
    private static final int MAX_LENGTH = 512 << 20;

    private final Node[] operands;
    private final List<Expression> names;
    private final Site site;

    Concat(Node[] operands, List<Expression> names, Site site) {
        this.operands = operands;
        this.names = names;
        this.site = site;
    }

    @Override
    @Nullable Object compute(Frame frame) {
        @Nullable Object[] values = new Object[operands.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = operands[i].eval(frame);
        }
        return fromTheRight(frame, values);
    }

    /** Joins values from the right, as Lua does. Neighbouring texts and numbers are joined in one step. */
    private @Nullable Object fromTheRight(Frame frame, @Nullable Object[] values) {
        int last = values.length - 1;
        while (last > 0) {
            int first = last + 1;
            while (first > 0 && (values[first - 1] instanceof LuaString || values[first - 1] instanceof Double)) {
                first--;
            }
            if (first < last) {
                values[first] = join(frame.lua, values, first, last);
                last = first;
            } else {
                values[last - 1] = Metamethods.concat(
                        frame.lua, values[last - 1], values[last], site, names.get(last - 1), names.get(last));
                last--;
            }
        }
        return values[0];
    }

    private LuaString join(LuaState lua, @Nullable Object[] texts, int first, int last) {
        long length = 0;
        for (int i = first; i <= last; i++) {
            if (texts[i] instanceof Double number) {
                texts[i] = Values.textOf(number);
            }
            length += texts[i] instanceof LuaString text ? text.length() : 0;
        }
        if (length > MAX_LENGTH) {
            throw site.error("string length overflow");
        }
        lua.allocate(length + 32);
        byte[] all = new byte[(int) length];
        int end = 0;
        for (int i = first; i <= last; i++) {
            if (texts[i] instanceof LuaString text) {
                byte[] bytes = text.bytes();
                System.arraycopy(bytes, 0, all, end, bytes.length);
                end += bytes.length;
            }
        }
        return LuaString.wrap(all);
    }
}
