package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.heap.SharedHeap;
import dev.torc.script.interpreter.Chunk;
import dev.torc.script.syntax.CodeSize;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;
import dev.torc.text.Digests;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A compiled script for EVAL. Immutable and shared by all event loops.
 *
 * @param sha1 digest in 40 digits, by which clients name the script
 * @param source the text as it was sent
 * @param flags the flags in the first line; null if the script has no such line
 * @param keepsToKeys whether the text shows that all keys come from {@code KEYS}
 * @param mayWrite false if the text shows that it calls no write
 * @param foreseen see {@link ForeseenCommands}
 */
record Script(
        String sha1,
        LuaString source,
        Chunk chunk,
        @Nullable Set<ScriptFlag> flags,
        boolean keepsToKeys,
        boolean mayWrite,
        List<CommandSpec> foreseen) {

    /** @throws CommandException if the script is invalid */
    static Script compile(LuaString source, CommandRegistry commands) {
        SharedHeap.PROCESS.require(CodeSize.estimate(source.length()), 0);
        Set<ScriptFlag> flags = ScriptFlag.none();
        boolean declares = Shebang.isIn(source);
        LuaString body = source;
        if (declares) {
            Shebang shebang = Shebang.of(source, "ERR Invalid script shebang", "ERR Invalid engine in script shebang");
            if (!shebang.engine().equalsIgnoreCase("#!lua")) {
                throw new CommandException("ERR Unexpected engine in script shebang: " + shebang.engine());
            }
            shebang.options().forEach(option -> addFlags(option, flags));
            body = shebang.body();
        }
        Chunk chunk;
        boolean[] keepsToKeys = {false};
        boolean[] mayWrite = {true};
        List<CommandSpec> foreseen = new ArrayList<>();
        try {
            chunk = Chunk.compile(ScriptKind.SCRIPT.chunkName(), body, tree -> {
                keepsToKeys[0] = new KeyUse(commands, tree).scriptKeepsToKeys();
                mayWrite[0] = WriteUse.mayWrite(commands, tree);
                if (!keepsToKeys[0]) {
                    foreseen.addAll(new ForeseenCommands(commands, tree).ofScript());
                }
            });
        } catch (LuaError e) {
            throw new CommandException("ERR Error compiling script (new function): " + e.getMessage());
        }
        return new Script(
                Digests.hex("SHA-1", source.bytes()),
                source,
                chunk,
                declares ? flags : null,
                keepsToKeys[0],
                mayWrite[0],
                List.copyOf(foreseen));
    }

    private static void addFlags(String option, Set<ScriptFlag> to) {
        if (!option.startsWith("flags=")) {
            throw new CommandException("ERR Unknown lua shebang option: " + option);
        }
        String names = option.substring("flags=".length());
        for (String name : names.isEmpty() ? new String[0] : names.split(",", -1)) {
            ScriptFlag flag = ScriptFlag.of(name);
            if (flag == null) {
                throw new CommandException("ERR Unexpected flag in script shebang: " + name);
            }
            to.add(flag);
        }
    }

    /** Returns how many bytes of the heap the script takes at most, with its places in the {@link ScriptCache}. */
    long heapBytes() {
        return 600 + source.length() + chunk.heapBytes();
    }
}
