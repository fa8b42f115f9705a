package dev.torc.persistence;

import dev.torc.storage.Storage;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises Redis's append-only files (AOF). Torc cannot load them, and never changes or deletes them. */
public final class RedisFiles {
    /** What to do with such files. It follows a sentence that names them. */
    public static final String ADVICE = "may be the only copy of the data, or newer than the dump. Keep it. Start Redis"
            + " with it and let it SAVE, then move it away and start Torc with the dump. Or copy the data from the running Redis with 'torc sync'";

    private static final String MANIFEST = ".manifest";
    private static final String OF_REDIS_6 = "appendonly.aof";
    private static final Pattern NAME = Pattern.compile(".*(\\.aof|\\.manifest|\\.[0-9]+\\.base\\.rdb)");

    private RedisFiles() {}

    /** Returns whether a name is that of Redis 6's single file, or of a part of Redis 7's. */
    public static boolean isAppendOnly(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Returns why a new journal must not begin beside these files, or empty if it may.
     *
     * @param journal the journal's directory, or null if it is missing
     */
    static Optional<String> refusal(@Nullable Storage journal, Storage snapshots) throws IOException {
        Optional<String> manifest = journal == null ? Optional.empty() : path(journal, name -> name.endsWith(MANIFEST));
        return (manifest.isPresent() ? manifest : path(snapshots, OF_REDIS_6::equals))
                .map(
                        file -> "append-only file '" + file
                                + "' is Redis's, which this version cannot load (have Redis SAVE, move the file away, and start with the dump)");
    }

    private static Optional<String> path(Storage in, Predicate<String> name) throws IOException {
        return in.list().stream().filter(name).findFirst().map(found -> in.location() + "/" + found);
    }
}
