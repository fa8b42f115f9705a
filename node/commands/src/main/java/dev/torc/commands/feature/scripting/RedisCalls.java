package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.InnerCommands;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Output;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaTable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code redis.call} and the other functions that work for the script's client. Each event loop has one such object.
 */
final class RedisCalls {
    /** Replies to a script's commands take memory from the clients' budget only if they are longer than this. */
    private static final int REPLY_BYTES = 16 << 10;

    private final Call call;
    private final ScriptRun run;
    private final CommandWords words = new CommandWords();
    private final NativeBuffer replyMemory = NativeBuffer.permanent(REPLY_BYTES);

    private @Nullable Output output;
    private @Nullable ReplyReader replies;
    private int protocol;
    private int clientsDb;

    RedisCalls(Call call, ScriptRun run) {
        this.call = call;
        this.run = run;
    }

    /** Begins a script of the call's client. */
    void begin(LuaState lua) {
        clientsDb = call.client().db();
        Output own = new Output(call.client().connection().memory());
        output = own;
        replies = new ReplyReader(lua, own);
        protocol = 2;
    }

    void end() {
        Objects.requireNonNull(output).close();
        output = null;
        replies = null;
        call.client().db(clientsDb);
    }

    boolean isResp3() {
        return protocol == 3;
    }

    /** {@code redis.call}: an error reply becomes an error, which ends the script unless it is caught. */
    @Nullable Object call(Arguments args) {
        Object reply = run(args);
        if (reply instanceof LuaTable table && table.get(ReplyReader.ERROR) != null) {
            throw new CommandError(table);
        }
        return reply;
    }

    /** {@code redis.pcall} */
    @Nullable Object protectedCall(Arguments args) {
        try {
            return run(args);
        } catch (CommandError e) {
            return e.value();
        }
    }

    private @Nullable Object run(Arguments args) {
        InnerCommands commands = call.inner();
        if (!commands.wasShort()) {
            args.lua().pollNow(); // reads the clock
        }
        Output to = Objects.requireNonNull(output);
        to.attach(replyMemory.address(), REPLY_BYTES);
        words.take(args, call.client().connection().memory());
        try {
            if (commands.run(words.addresses, words.lengths, words.count, to, protocol)) {
                run.wrote();
            }
        } finally {
            words.free();
        }
        return Objects.requireNonNull(replies).read();
    }

    /** {@code redis.setresp} */
    Object setProtocol(Arguments args) {
        if (args.count() != 1) {
            throw CommandError.of("ERR redis.setresp() requires one argument.");
        }
        int version = RedisLibrary.numberOrZero(args);
        if (version != 2 && version != 3) {
            throw CommandError.of("ERR RESP version must be 2 or 3.");
        }
        protocol = version;
        return LuaFunction.NONE;
    }

    /** {@code redis.acl_check_cmd} */
    Object mayRun(Arguments args) {
        words.take(args, call.client().connection().memory());
        try {
            InnerCommands.Permission permission = call.inner().permission(words.addresses, words.lengths, words.count);
            return switch (permission) {
                case GRANTED -> true;
                case DENIED -> false;
                case UNKNOWN_COMMAND -> throw CommandError.of("ERR Invalid command passed to redis.acl_check_cmd()");
                case WRONG_ARITY -> throw CommandError.of("ERR Wrong number of args for redis.acl_check_cmd()");
            };
        } finally {
            words.free();
        }
    }
}
