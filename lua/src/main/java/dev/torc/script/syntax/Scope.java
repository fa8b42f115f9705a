package dev.torc.script.syntax;

import dev.torc.script.value.LuaString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The visible variables at one place of a function that is being parsed. */
final class Scope {
    private static final int MAX_LOCALS = 200;
    private static final int MAX_UPVALUES = 60;

    final @Nullable Scope outer;
    final int id;
    final int line;
    final boolean hasVarargs;
    private final Lexer lexer;
    private final List<Variable> active = new ArrayList<>();
    private final List<Variable> upvalues = new ArrayList<>();
    private int slots;
    /** Number of loops around the current place. */
    int loops;
    /** Number of blocks around the current place. */
    int blocks;
    /** Depth of nested expressions and blocks. */
    int depth;
    /** Whether the function has used {@code ...}. */
    boolean usesVarargs;

    Scope(Lexer lexer, @Nullable Scope outer, int id, int line, boolean hasVarargs) {
        this.lexer = lexer;
        this.outer = outer;
        this.id = id;
        this.line = line;
        this.hasVarargs = hasVarargs;
    }

    /** Declares a variable. It becomes visible by {@link #activate}. */
    Variable declare(LuaString name, int before) {
        checkLimit(active.size() + before + 1, MAX_LOCALS, "local variables");
        slots = Math.max(slots, active.size() + before + 1);
        return new Variable(name, id, active.size() + before);
    }

    void activate(Variable variable) {
        active.add(variable);
    }

    int mark() {
        return active.size();
    }

    /** Forgets the variables that were declared since {@link #mark}. */
    void leave(int mark) {
        active.subList(mark, active.size()).clear();
    }

    /** Returns the variable that a name means, or null if it is a global. */
    @Nullable Variable find(LuaString name) {
        for (int i = active.size() - 1; i >= 0; i--) {
            if (active.get(i).name().equals(name)) {
                return active.get(i);
            }
        }
        Variable found = outer == null ? null : outer.find(name);
        if (found != null && !upvalues.contains(found)) {
            checkLimit(upvalues.size() + 1, MAX_UPVALUES, "upvalues");
            upvalues.add(found);
            found.capture();
        }
        return found;
    }

    List<Variable> upvalues() {
        return List.copyOf(upvalues);
    }

    int slots() {
        return slots;
    }

    void checkLimit(int count, int limit, String what) {
        if (count > limit) {
            String where = line == 0 ? "main function" : "function at line " + line;
            throw lexer.error(where + " has more than " + limit + " " + what);
        }
    }
}
