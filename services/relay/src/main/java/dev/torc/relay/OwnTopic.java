package dev.torc.relay;

import java.io.IOException;
import java.util.List;

/** The own region's topic, as the parts of a relay that decide see it. A simulator can stand in for it. */
interface OwnTopic {
    /** Returns the topic's number of partitions. It can change. */
    int partitions() throws IOException;

    Batch batch() throws IOException;

    /** Events that are sent at once, and confirmed together. For one thread. */
    interface Batch {
        /** Sends an event that concerns a slot. It waits if too much is on its way already. */
        void send(int slot, Event event) throws IOException;

        /**
         * Waits until the topic has the events of the batch.
         *
         * @return the keys whose events are larger than the topic allows. It has all other events
         * @throws IOException if it may not have some of them
         */
        List<byte[]> await() throws IOException;
    }
}
