package dev.torc.script.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A function of a script, or the whole script.
 *
 * @param id differs from that of all other functions of the script
 * @param line where it begins; 0 for the whole script
 * @param upvalues variables of outer functions that it or a function in it uses
 * @param argTable the variable {@code arg} of a function with {@code ...} that does not use {@code ...} itself: a table
 *     of the arguments, which Lua 5.0 had instead
 * @param slots how many variables it has at the same time at most
 * @param depth how far its expressions and blocks lie within each other
 */
public record FunctionBody(
        int id,
        int line,
        List<Variable> parameters,
        boolean hasVarargs,
        @Nullable Variable argTable,
        Statement.Block block,
        List<Variable> upvalues,
        int slots,
        int depth) {}
