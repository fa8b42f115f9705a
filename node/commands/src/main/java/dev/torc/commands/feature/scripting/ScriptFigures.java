package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ServerState;
import java.util.Collection;

/**
 * How many scripts and functions a server has, and the bytes that they take, for INFO.
 *
 * @param cachedScripts how many scripts EVALSHA can name
 * @param cachedBytes about how many bytes of the Java heap these scripts take
 * @param libraryBytes the length of all libraries' texts
 */
public record ScriptFigures(int cachedScripts, long cachedBytes, int libraries, int functions, long libraryBytes) {
    public static ScriptFigures of(ServerState server) {
        ScriptCache cache = ScriptCache.of(server);
        Collection<Library> all = Libraries.of(server).loaded().all();
        return new ScriptFigures(
                cache.count(),
                cache.heapBytes(),
                all.size(),
                all.stream().mapToInt(library -> library.functions().size()).sum(),
                all.stream().mapToLong(library -> library.source().length()).sum());
    }
}
