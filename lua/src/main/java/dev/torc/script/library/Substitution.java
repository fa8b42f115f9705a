package dev.torc.script.library;

import dev.torc.script.interpreter.Operations;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** {@code string.gsub} */
final class Substitution {
    private final LuaState lua;
    private final LuaString text;
    private final PatternMatcher matcher;
    private final @Nullable Object replacement;
    private final ByteArrayOutputStream result = new ByteArrayOutputStream();

    private Substitution(LuaState lua, LuaString text, LuaString pattern, @Nullable Object replacement) {
        this.lua = lua;
        this.text = text;
        this.replacement = replacement instanceof Double number ? Values.textOf(number) : replacement;
        matcher = new PatternMatcher(lua, text, pattern);
    }

    static Object gsub(Arguments args) {
        LuaString text = args.string(1);
        LuaString pattern = args.string(2);
        Object replacement = args.get(3);
        long most = args.integer(4, text.length() + 1L);
        boolean usable = replacement instanceof Double
                || replacement instanceof LuaString
                || replacement instanceof LuaFunction
                || replacement instanceof LuaTable;
        if (!usable) {
            throw args.wrong(3, "string/function/table expected");
        }
        return new Substitution(args.lua(), text, pattern, replacement).run(pattern, (int) most);
    }

    private Object run(LuaString pattern, int most) {
        boolean anchored = pattern.length() > 0 && pattern.at(0) == '^';
        int position = 0;
        int count = 0;
        while (count < most) {
            int end = matcher.match(position, anchored ? 1 : 0);
            if (end != PatternMatcher.FAILED) {
                count++;
                replace(position, end);
            }
            if (end > position) {
                position = end;
            } else if (position < text.length()) {
                result.write(text.at(position++));
            } else {
                break;
            }
            if (anchored) {
                break;
            }
        }
        write(text.slice(position, text.length()));
        lua.allocate(result.size());
        return LuaFunction.values(LuaString.wrap(result.toByteArray()), LuaNumber.of(count));
    }

    private void write(LuaString part) {
        lua.allocate(part.length());
        result.writeBytes(part.bytes());
    }

    private void replace(int start, int end) {
        if (replacement instanceof LuaString template) {
            expand(template, start, end);
            return;
        }
        Object value = replacement instanceof LuaFunction function
                ? LuaFunction.first(lua.call(function, matcher.captures(start, end)))
                : Operations.index(lua, replacement, matcher.capture(0, start, end));
        switch (value) {
            case LuaString string -> write(string);
            case Double number -> write(Values.textOf(number));
            case null -> write(text.slice(start, end));
            case Boolean truth when !truth -> write(text.slice(start, end));
            default -> throw new LuaError("invalid replacement value (a " + Values.typeName(value) + ")");
        }
    }

    private void expand(LuaString template, int start, int end) {
        int i = 0;
        while (i < template.length()) {
            int c = template.at(i++);
            if (c != '%') {
                result.write(c);
                continue;
            }
            int next = i < template.length() ? template.at(i) : 0;
            i++;
            if (next < '0' || next > '9') {
                result.write(next);
            } else if (next == '0') {
                write(text.slice(start, end));
            } else {
                Object capture = matcher.capture(next - '1', start, end);
                write(capture instanceof Double position ? Values.textOf(position) : (LuaString) capture);
            }
        }
        lua.allocate(template.length());
    }
}
