package dev.torc.commands.feature.scripting;

import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaTable;
import java.util.List;
import org.slf4j.Logger;

/** A library with the names of its functions. Unlike a {@link Library}, it belongs to no event loop. */
record LibraryOutline(String name, String source, List<String> functions) {
    static LibraryOutline of(Library library) {
        return new LibraryOutline(
                library.name(),
                library.source(),
                List.copyOf(library.functions().keySet()));
    }

    /** Runs a library to see what it registers. An invalid one has no functions, so that it can still be deleted. */
    static LibraryOutline of(String source, Logger log) {
        try {
            return of(Library.load(source, new LuaState(new LoadBudget()), new LuaTable(), log));
        } catch (ScriptException e) {
            log.debug("A library of functions cannot be loaded: {}", e.reply());
            return new LibraryOutline(Libraries.nameIn(source), source, List.of());
        }
    }
}
