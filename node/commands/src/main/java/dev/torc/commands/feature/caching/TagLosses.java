package dev.torc.commands.feature.caching;

import dev.torc.commands.call.ServerState;
import dev.torc.store.tags.TagFigures;
import dev.torc.text.Plural;

/** Says in the log that values were refused because of their tags, or that wrong numbers came. One thread. */
public final class TagLosses {
    private static final long PAUSE_MS = 60_000;

    private final ServerState server;
    private long voidedLeases;
    private long refusedValues;
    private long replacedNumbers;
    private long quietUntilMs;

    public TagLosses(ServerState server) {
        this.server = server;
    }

    /** Logs what was refused since the last line, at most once a minute. */
    public void log(long nowMs) {
        TagFigures now = server.keyspace().invalidations().figures();
        if (nowMs < quietUntilMs) {
            return;
        }
        if (now.replacedNumbers() != replacedNumbers) {
            server.log()
                    .warn(
                            "{} replaced. The source is RESTORE, a file or another server. If this continues, check"
                                    + " the clocks",
                            Plural.of(
                                    now.replacedNumbers() - replacedNumbers,
                                    "invalidation number was in the future and was",
                                    "invalidation numbers were in the future and were"));
            replacedNumbers = now.replacedNumbers();
            quietUntilMs = nowMs + PAUSE_MS;
        }
        if (now.voidedLeases() == voidedLeases && now.refusedValues() == refusedValues) {
            return;
        }
        server.log()
                .warn(
                        "{} loaded values and {} replicated values were not stored, because their tags may have been"
                                + " invalidated. More tags were invalidated than memory can remember, or the data is a"
                                + " copy that was made later, or TAG came while another region was behind. Shorter"
                                + " leases or a higher maxmemory help with the first",
                        now.voidedLeases() - voidedLeases,
                        now.refusedValues() - refusedValues);
        voidedLeases = now.voidedLeases();
        refusedValues = now.refusedValues();
        quietUntilMs = nowMs + PAUSE_MS;
    }
}
