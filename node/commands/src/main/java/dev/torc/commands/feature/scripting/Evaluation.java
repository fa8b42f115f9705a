package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ScriptHandler;
import dev.torc.commands.call.TextTooLongException;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.script.value.LuaString;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** EVAL, EVALSHA and their read-only forms. */
enum Evaluation implements ScriptHandler {
    BY_TEXT,
    BY_DIGEST;

    private static final StateKey<Call, Last> LAST = new StateKey<>(call -> new Last());
    private static final int SHA1_LENGTH = 40;
    private static final String NO_SCRIPT = "NOSCRIPT No matching script. Please use EVAL.";

    private record Found(Evaluation by, byte[] argument, ScriptCache.Entry entry) {}

    /**
     * The script that an event loop found last. One command asks for its script several times. The reference is weak,
     * so that no loop keeps a script alive that the cache has dropped.
     */
    private static final class Last {
        WeakReference<@Nullable Found> found = new WeakReference<>(null);
    }

    @Override
    public boolean usesAnyKey(Call call) {
        Script script = findIfValid(call);
        return script == null || !script.keepsToKeys(); // a missing script may be loaded before the command runs
    }

    @Override
    public @Nullable Set<ScriptFlag> flags(Call call) {
        Script script = findIfValid(call);
        return script == null ? null : script.flags();
    }

    @Override
    public boolean writesUndeclared(Call call) {
        return !call.spec().isReadonly()
                && findIfValid(call) instanceof Script script
                && script.flags() == null
                && script.mayWrite();
    }

    @Override
    public void run(Call call) {
        DebugRequest.refuseScript(call.client());
        if (this == BY_DIGEST && call.length(1) != SHA1_LENGTH) {
            throw new CommandException(NO_SCRIPT);
        }
        ScriptingCommands.requireKeys(call, Errors.NOT_AN_INTEGER.text());
        ScriptMachine.of(call).run(find(call));
    }

    private @Nullable Script findIfValid(Call call) {
        try {
            return find(call);
        } catch (CommandException e) {
            return null;
        }
    }

    /** @throws CommandException if the script is unknown or invalid */
    private Script find(Call call) {
        Last last = call.states().get(LAST);
        Found found = last.found.get();
        if (found == null || !found.entry.isCached() || found.by != this || !isArgument(found.argument, call)) {
            if (call.length(1) > TextTooLongException.TEXT_BYTES_MAX) {
                throw new CommandException(Errors.ARGUMENTS_TOO_LONG.text());
            }
            byte[] argument = Memory.toArray(call.address(1), call.length(1));
            found = new Found(this, argument, lookUp(call, argument));
            last.found = new WeakReference<>(found);
        }
        return found.entry.use();
    }

    private static boolean isArgument(byte[] bytes, Call call) {
        return bytes.length == call.length(1) && Memory.startsWith(call.address(1), bytes);
    }

    private ScriptCache.Entry lookUp(Call call, byte[] argument) {
        ScriptCache cache = ScriptCache.of(call.server());
        if (this == BY_TEXT) {
            return cache.evaluate(LuaString.wrap(argument), call.client());
        }
        ScriptCache.Entry entry =
                argument.length == SHA1_LENGTH ? cache.find(new String(argument, StandardCharsets.ISO_8859_1)) : null;
        if (entry == null) {
            throw new CommandException(NO_SCRIPT);
        }
        return entry;
    }
}
