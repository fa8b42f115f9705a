package dev.torc.script.library;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/** The library {@code string}. */
final class StringLibrary {
    private static final int MAX_LENGTH = 512 << 20;
    private static final String SPECIAL = "^$*+?.([%-";

    private StringLibrary() {}

    static LuaTable create(LuaState lua) {
        LuaTable library = new LuaTable();
        library.define("byte", StringLibrary::bytes);
        library.define("char", StringLibrary::fromBytes);
        library.define("dump", args -> {
            args.function(1);
            throw new LuaError("unable to dump given function");
        });
        library.define("find", args -> find(args, true));
        library.define("format", Format::format);
        LuaFunction gmatch = LuaFunction.of(StringLibrary::gmatch);
        library.set("gfind", gmatch);
        library.set("gmatch", gmatch);
        library.define("gsub", Substitution::gsub);
        library.define("len", args -> LuaNumber.of(args.string(1).length()));
        library.define("lower", args -> changeCase(args, 'A', 'Z'));
        library.define("match", args -> find(args, false));
        library.define("rep", StringLibrary::repeat);
        library.define("reverse", StringLibrary::reverse);
        library.define("sub", StringLibrary::sub);
        library.define("upper", args -> changeCase(args, 'a', 'z'));

        LuaTable metatable = new LuaTable();
        metatable.set("__index", library);
        lua.setStringMetatable(metatable);
        return library;
    }

    /** Converts a negative position, which counts from the end. Returns 0 for positions before the first byte. */
    private static long position(long given, int length) {
        return Math.max(0, given < 0 ? given + length + 1 : given);
    }

    private static Object sub(Arguments args) {
        LuaString text = args.string(1);
        long start = Math.max(1, position(args.integer(2), text.length()));
        long end = Math.min(text.length(), position(args.integer(3, -1), text.length()));
        if (start > end) {
            return LuaString.EMPTY;
        }
        args.lua().allocate(end - start + 32);
        return text.slice((int) start - 1, (int) end);
    }

    private static Object bytes(Arguments args) {
        LuaString text = args.string(1);
        long given = position(args.integer(2, 1), text.length());
        long end = Math.min(text.length(), position(args.integer(3, given), text.length()));
        long start = Math.max(1, given);
        if (start > end) {
            return LuaFunction.NONE;
        }
        if (!LuaState.canReturn(end - start + 1, args)) {
            throw new LuaError("stack overflow (string slice too long)");
        }
        @Nullable Object[] values = new Object[(int) (end - start + 1)];
        for (int i = 0; i < values.length; i++) {
            values[i] = LuaNumber.of(text.at((int) start - 1 + i));
        }
        return values;
    }

    private static Object fromBytes(Arguments args) {
        byte[] bytes = new byte[args.count()];
        for (int i = 0; i < bytes.length; i++) {
            int code = args.smallInteger(i + 1);
            if (code < 0 || code > 255) {
                throw args.wrong(i + 1, "invalid value");
            }
            bytes[i] = (byte) code;
        }
        return LuaString.wrap(bytes);
    }

    private static Object changeCase(Arguments args, int first, int last) {
        LuaString text = args.string(1);
        args.lua().allocate(text.length() + 32L);
        byte[] bytes = text.bytes().clone();
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] >= first && bytes[i] <= last) {
                bytes[i] ^= 0x20;
            }
        }
        return LuaString.wrap(bytes);
    }

    private static Object reverse(Arguments args) {
        LuaString text = args.string(1);
        args.lua().allocate(text.length() + 32L);
        byte[] bytes = new byte[text.length()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) text.at(bytes.length - 1 - i);
        }
        return LuaString.wrap(bytes);
    }

    private static Object repeat(Arguments args) {
        LuaString text = args.string(1);
        int count = args.smallInteger(2);
        if (count <= 0 || text.length() == 0) {
            return LuaString.EMPTY;
        }
        long length = (long) text.length() * count;
        if (length > MAX_LENGTH) {
            throw new LuaError(LuaString.of("not enough memory"), 0);
        }
        args.lua().allocate(length + 32);
        byte[] bytes = new byte[(int) length];
        int filled = text.length();
        System.arraycopy(text.bytes(), 0, bytes, 0, filled);
        while (filled < bytes.length) {
            int part = Math.min(filled, bytes.length - filled);
            System.arraycopy(bytes, 0, bytes, filled, part);
            filled += part;
        }
        return LuaString.wrap(bytes);
    }

    private static @Nullable Object find(Arguments args, boolean wantsPosition) {
        LuaString text = args.string(1);
        LuaString pattern = args.string(2);
        int start = (int) Math.min(text.length(), Math.max(0, position(args.integer(3, 1), text.length()) - 1));
        if (wantsPosition && (Values.isTrue(args.get(4)) || !hasSpecial(pattern))) {
            int at = indexOf(args.lua(), text.bytes(), pattern.bytes(), start);
            return at < 0 ? null : LuaFunction.values(LuaNumber.of(at + 1), LuaNumber.of(at + pattern.length()));
        }
        boolean anchored = pattern.length() > 0 && pattern.at(0) == '^';
        PatternMatcher matcher = new PatternMatcher(args.lua(), text, pattern);
        for (int at = start; at <= text.length(); at++) {
            int end = matcher.match(at, anchored ? 1 : 0);
            if (end != PatternMatcher.FAILED) {
                if (!wantsPosition) {
                    return matcher.captures(at, end);
                }
                @Nullable Object[] captures = matcher.captureCount() == 0 ? LuaFunction.NONE : matcher.captures(at, end);
                return LuaFunction.prepend(LuaNumber.of(at + 1), LuaFunction.prepend(LuaNumber.of(end), captures));
            }
            if (anchored) {
                break;
            }
        }
        return null;
    }

    private static boolean hasSpecial(LuaString pattern) {
        for (byte c : pattern.bytes()) {
            if (c == 0) {
                return false;
            }
            if (SPECIAL.indexOf(c) >= 0) {
                return true;
            }
        }
        return false;
    }

    private static int indexOf(LuaState lua, byte[] text, byte[] wanted, int start) {
        for (int at = start; at <= text.length - wanted.length; at++) {
            int i = 0;
            while (i < wanted.length && text[at + i] == wanted[i]) {
                i++;
            }
            if (i == wanted.length) {
                return at;
            }
            if (i > 64) {
                lua.stepOver(i);
            }
        }
        return -1;
    }

    private static Object gmatch(Arguments args) {
        LuaString text = args.string(1);
        LuaString pattern = args.string(2);
        int[] next = {0};
        return LuaFunction.of(call -> {
            PatternMatcher matcher = new PatternMatcher(call.lua(), text, pattern);
            for (int at = next[0]; at <= text.length(); at++) {
                int end = matcher.match(at, 0);
                if (end != PatternMatcher.FAILED) {
                    next[0] = end == at ? end + 1 : end;
                    return matcher.captures(at, end);
                }
            }
            next[0] = text.length() + 1;
            return null;
        });
    }
}
