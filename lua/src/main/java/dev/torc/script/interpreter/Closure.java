package dev.torc.script.interpreter;

import dev.torc.script.syntax.Variable;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A function of a script with the outer variables that it uses. */
final class Closure extends LuaFunction {
    private static final LuaString N = LuaString.of("n");

    final Prototype prototype;
    final LuaTable globals;
    final Cell[] upvalues;

    Closure(Prototype prototype, LuaTable globals, Cell[] upvalues) {
        this.prototype = prototype;
        this.globals = globals;
        this.upvalues = upvalues;
    }

    /**
     * A call in {@code return f()}. The caller's stack is released before the call begins, so a chain of such calls may
     * have any length.
     */
    record TailCall(Closure function, @Nullable Object[] args) {}

    @Override
    public @Nullable Object invoke(LuaState lua, @Nullable Object[] args) {
        return finish(lua, start(lua, args));
    }

    @Override
    public @Nullable Object call(LuaState lua, @Nullable Object first) {
        if (prototype.parameters < 1) {
            return invoke(lua, new Object[] {first});
        }
        @Nullable Object[] slots = new Object[prototype.slots];
        slots[0] = first;
        return finish(lua, run(lua, slots, NONE));
    }

    @Override
    public @Nullable Object call(LuaState lua, @Nullable Object first, @Nullable Object second) {
        if (prototype.parameters < 2) {
            return invoke(lua, new Object[] {first, second});
        }
        @Nullable Object[] slots = new Object[prototype.slots];
        slots[0] = first;
        slots[1] = second;
        return finish(lua, run(lua, slots, NONE));
    }

    @Override
    public @Nullable Object call(
            LuaState lua, @Nullable Object first, @Nullable Object second, @Nullable Object third) {
        if (prototype.parameters < 3) {
            return invoke(lua, new Object[] {first, second, third});
        }
        @Nullable Object[] slots = new Object[prototype.slots];
        slots[0] = first;
        slots[1] = second;
        slots[2] = third;
        return finish(lua, run(lua, slots, NONE));
    }

    private @Nullable Object start(LuaState lua, @Nullable Object[] args) {
        int parameters = prototype.parameters;
        @Nullable Object[] slots = new Object[prototype.slots];
        System.arraycopy(args, 0, slots, 0, Math.min(parameters, args.length));
        boolean more = prototype.hasVarargs && args.length > parameters;
        return run(lua, slots, more ? Arrays.copyOfRange(args, parameters, args.length) : NONE);
    }

    private @Nullable Object run(LuaState lua, @Nullable Object[] slots, @Nullable Object[] varargs) {
        lua.step();
        lua.enter(prototype.stackBytes);
        if (prototype.wrapsArguments) {
            wrapArguments(lua, slots, varargs);
        }
        Object result = prototype.body.run(new Frame(lua, this, slots, prototype.numberSlots, varargs));
        lua.leave(prototype.stackBytes);
        return result == null ? NONE : result;
    }

    private void wrapArguments(LuaState lua, @Nullable Object[] slots, @Nullable Object[] varargs) {
        for (int slot : prototype.capturedParameters) {
            slots[slot] = new Cell(slots[slot]);
        }
        if (prototype.argTable != null) {
            setArgTable(lua, prototype.argTable, slots, varargs);
        }
    }

    private static @Nullable Object finish(LuaState lua, @Nullable Object result) {
        return result instanceof TailCall call ? follow(lua, call) : Step.resultOf(result);
    }

    private static @Nullable Object follow(LuaState lua, TailCall first) {
        int calls = 0;
        try {
            @Nullable Object result = first;
            while (result instanceof TailCall call) {
                calls++;
                result = call.function.start(lua, call.args);
            }
            return Step.resultOf(result);
        } catch (LuaError error) {
            error.leaveTailCalls(calls);
            throw error;
        }
    }

    private static void setArgTable(
            LuaState lua, Variable variable, @Nullable Object[] slots, @Nullable Object[] varargs) {
        LuaTable table = new LuaTable(lua, varargs.length, 1);
        for (int i = 0; i < varargs.length; i++) {
            table.set(i + 1, varargs[i]);
        }
        table.set(N, LuaNumber.of(varargs.length));
        slots[variable.slot()] = variable.isCaptured() ? new Cell(table) : table;
    }
}
