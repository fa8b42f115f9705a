package dev.torc.script.formats;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The library {@code cmsgpack}, which converts Lua's values to the MessagePack format and back. */
public final class MessagePackLibrary {
    /** Maximum number of arguments. Redis's library needs the rest of Lua's stack itself. */
    private static final int ARGUMENTS_MAX = 7_960;

    private static final int RESULTS_MAX = 7_990;

    private MessagePackLibrary() {}

    public static LuaTable create() {
        LuaTable library = new LuaTable();
        library.set("_NAME", LuaString.of("cmsgpack"));
        library.set("_VERSION", LuaString.of("lua-cmsgpack 0.4.0"));
        library.set("_DESCRIPTION", LuaString.of("MessagePack for Lua"));
        library.define("pack", MessagePackLibrary::pack);
        library.define("unpack", args -> unpack(args, 0, 0));
        library.define("unpack_one", args -> unpack(args, 1, args.integer(2, 0)));
        library.define("unpack_limit", args -> unpack(args, args.integer(2), args.integer(3, 0)));
        return library;
    }

    private static LuaString pack(Arguments args) {
        if (args.count() == 0) {
            throw args.wrong(0, "MessagePack pack needs input.");
        }
        if (args.count() > ARGUMENTS_MAX) {
            throw args.wrong(0, "Too many arguments for MessagePack pack.");
        }
        MessagePackWriter writer = new MessagePackWriter(args.lua());
        for (int i = 1; i <= args.count(); i++) {
            writer.write(args.get(i), 0);
        }
        return writer.result();
    }

    /**
     * Reads values one after the other.
     *
     * @param limit number of values to read; 0 with offset 0 reads all
     * @param offset position of the first value; unless all values are read, the first result is the position after the
     *     last one, or -1 at the end
     */
    private static @Nullable Object[] unpack(Arguments args, long limit, long offset) {
        LuaString data = args.string(1);
        if (offset < 0 || limit < 0) {
            throw new LuaError("Invalid request to unpack with offset of " + (int) offset + " and limit of "
                    + data.length() + ".");
        }
        if (offset > data.length()) {
            throw new LuaError("Start offset " + (int) offset + " greater than input length " + data.length() + ".");
        }
        MessagePackReader reader = new MessagePackReader(args.lua(), data, (int) offset);
        List<@Nullable Object> results = new ArrayList<>();
        boolean all = limit == 0 && offset == 0;
        while (reader.hasMore() && (all || results.size() < limit)) {
            if (results.size() >= RESULTS_MAX) {
                throw new LuaError("stack overflow (too many return values at once; use unpack_one or unpack_limit"
                        + " instead.)");
            }
            results.add(reader.read(0));
        }
        if (!all) {
            results.addFirst(LuaNumber.of(reader.hasMore() ? reader.position() : -1));
        }
        return results.toArray();
    }
}
