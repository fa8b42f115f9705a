package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connections on which the primary of another shard fetches slots that move to it. Any thread. */
public interface SlotLinks {
    /** For nodes whose slots do not move. */
    SlotLinks NONE = new SlotLinks() {
        @Override
        public String serve(Client client, List<String> request) {
            return "ERR no slots of this node move";
        }

        @Override
        public void reached(Client client, long asOfNs, long hold) {}

        @Override
        public void forget(Client client) {}
    };

    /**
     * TORC FETCH: turns the connection into a link.
     *
     * @param request pairs of names and values
     * @return the error to reply, or null
     */
    @Nullable String serve(Client client, List<String> request);

    /**
     * TORC FETCHED: notes the progress of the other primary.
     *
     * @param asOfNs it has all changes up to this time of this server's monotonic clock
     * @param hold the number of the hold that it confirms, or 0
     */
    void reached(Client client, long asOfNs, long hold);

    /** Forgets a client that has disconnected. */
    void forget(Client client);
}
