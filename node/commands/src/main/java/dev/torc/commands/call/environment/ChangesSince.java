package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells which keys have changed since a position in the journal, so that clients with near caches need not drop
 * everything after a broken link. Any thread.
 */
public interface ChangesSince {
    /** For a server without a journal: changes are never known. */
    ChangesSince UNKNOWN = new ChangesSince() {
        @Override
        public boolean isKnownHere(long nowMs) {
            return true;
        }

        @Override
        public String position(Client client) {
            return "0-0-0";
        }

        @Override
        public Missed missed(Client client, String position) {
            return new Missed("0-0-0", null, false);
        }

        @Override
        public Own own(Client client, String position, int keysMax) {
            return Own.unknown("0-0-0", false);
        }
    };

    /**
     * The reply to CLIENT MISSED.
     *
     * @param position up to where it is complete
     * @param keys the changed keys, each once; null if unknown or too many
     * @param tags whether tags were invalidated, so that more keys have gone than are named
     */
    record Missed(String position, @Nullable List<byte[]> keys, boolean tags) {}

    /**
     * A pattern of INVALIDATE MATCH.
     *
     * @param glob in Latin-1
     * @param scope the home slots that it covered and the placement rules at that time, or empty if they are unknown
     */
    record Match(String glob, List<String> scope) {}

    /**
     * The reply to TORC CHANGES: what clients have changed here. Expiry, eviction and changes of other regions are not
     * in it.
     *
     * @param position up to where it is complete
     * @param asOfMs all writes that were acknowledged before this Unix time are complete; 0 if there is more to read
     * @param keys the changed keys of database 0, each once; null if the journal does not have them any more
     * @param tags hashes of the tags that were invalidated, each with the number of its last invalidation
     * @param emptied whether database 0 was emptied or swapped
     * @param patterns of INVALIDATE MATCH in database 0, each with its time
     * @param wentBack whether this server lacks changes that came before the asked position
     */
    record Own(
            String position,
            long asOfMs,
            @Nullable List<byte[]> keys,
            Map<Long, Long> tags,
            boolean emptied,
            Map<Match, Long> patterns,
            boolean wentBack) {
        public static Own unknown(String end, boolean wentBack) {
            return new Own(end, 0, null, Map.of(), false, Map.of(), wentBack);
        }

        public static Own nothing(String position, long asOfMs) {
            return new Own(position, asOfMs, List.of(), Map.of(), false, Map.of(), false);
        }
    }

    /**
     * Whether this server is the first to know of changes: a primary that may answer reads. A replica never is, because
     * it may be cut off for a minute before it notices.
     */
    boolean isKnownHere(long nowMs);

    /**
     * Returns the journal's current position. A journal is kept from now on.
     *
     * @return null if the client is postponed until there is a journal; its command comes again
     */
    @Nullable String position(Client client);

    /**
     * Returns what has changed since a position that {@link #position} has returned, here or on an earlier primary.
     *
     * @return null if the client is postponed; its command comes again
     * @throws NumberFormatException if the text is no position
     */
    @Nullable Missed missed(Client client, String position);

    /**
     * Returns what clients have changed here since a position, for relays between regions.
     *
     * @param keysMax how many keys to name at most; the next call goes on behind them
     * @return null if the client is postponed; its command comes again
     * @throws NumberFormatException if the text is no position
     */
    @Nullable Own own(Client client, String position, int keysMax);
}
