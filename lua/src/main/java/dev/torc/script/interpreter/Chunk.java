package dev.torc.script.interpreter;

import dev.torc.script.syntax.CodeSize;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Parser;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import java.util.function.Consumer;

/** A compiled script. Any number of threads may run it at the same time. */
public final class Chunk {
    private static final Cell[] NO_CELLS = {};

    private final Prototype prototype;
    private final long heapBytes;

    private Chunk(Prototype prototype, long heapBytes) {
        this.heapBytes = heapBytes;
        this.prototype = prototype;
    }

    /**
     * Compiles a script.
     *
     * @param name what errors begin with: "name:3: ..."
     * @throws LuaError if the script is wrong
     */
    public static Chunk compile(String name, LuaString source) {
        return compile(name, source, tree -> {});
    }

    /**
     * Compiles a script for a host that inspects it before it runs.
     *
     * @param inspect gets the syntax tree, which the chunk does not keep
     */
    public static Chunk compile(String name, LuaString source, Consumer<FunctionBody> inspect) {
        return compile(name, name, source, 0, new CodeSize(bytes -> {}), inspect);
    }

    /**
     * Compiles a text that a script loads.
     *
     * @param name "=name", "@file" or the source itself
     */
    public static Chunk load(LuaState lua, LuaString name, LuaString source) {
        return compile(
                ChunkName.shown(name, ChunkName.LENGTH),
                ChunkName.shown(name, ChunkName.LENGTH_IN_SYNTAX_ERRORS),
                source,
                lua.javaCalls(),
                new CodeSize(lua::allocate),
                tree -> {});
    }

    private static Chunk compile(
            String name,
            String nameInSyntaxErrors,
            LuaString source,
            int levels,
            CodeSize size,
            Consumer<FunctionBody> inspect) {
        try {
            FunctionBody tree = Parser.parse(nameInSyntaxErrors, source, levels, size);
            Prototype prototype = FunctionCompiler.compile(name, tree);
            inspect.accept(tree);
            return new Chunk(prototype, size.bytes());
        } catch (StackOverflowError tooDeep) {
            throw new LuaError(LuaString.of(name + ": chunk has too many syntax levels"), 0);
        }
    }

    /** Returns the script as a function. The script finds the function's arguments in {@code ...}. */
    public LuaFunction function(LuaTable globals) {
        return new Closure(prototype, globals, NO_CELLS);
    }

    /** Returns the {@link FunctionBody#id} of a script's function, or -1 for a Java function. */
    public static int idOf(LuaFunction function) {
        return function instanceof Closure closure ? closure.prototype.id : -1;
    }

    /** Returns how many bytes of the heap the code takes at most. */
    public long heapBytes() {
        return heapBytes;
    }
}
