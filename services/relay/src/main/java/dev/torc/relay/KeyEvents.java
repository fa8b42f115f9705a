package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Asks the cluster for the events of keys, and sends them. No key is dropped: if its event is too large for the topic,
 * other regions are told to forget their value. For one thread.
 */
record KeyEvents(Nodes nodes, OwnTopic topic, Traffic traffic) {
    /**
     * The keys whose events the cluster did not give.
     *
     * @param error one of its replies
     */
    record Refused(List<byte[]> keys, String error) {}

    /** Adds the events of keys to a batch, and waits until the topic has the batch. */
    Refused send(List<byte[]> keys, OwnTopic.Batch batch) throws IOException {
        List<byte[]> replaced = new ArrayList<>();
        Refused refused = add("CHANGED", keys, batch, replaced);
        if (!replaced.isEmpty()) {
            // Another region has replaced these changes. If it loses its write, it must not go back behind them.
            Refused states = add("STATE", replaced, batch, new ArrayList<>());
            if (!states.keys.isEmpty()) {
                refused = new Refused(
                        Stream.concat(refused.keys.stream(), states.keys.stream())
                                .toList(),
                        states.error);
            }
        }
        await(batch);
        return refused;
    }

    /** Waits until the topic has a batch, and an invalidation for each event that was too large. */
    void await(OwnTopic.Batch batch) throws IOException {
        List<byte[]> tooLarge = batch.await();
        if (tooLarge.isEmpty()) {
            return;
        }
        tooLarge.forEach(_ -> traffic.tooLarge());
        OwnTopic.Batch invalidations = topic.batch();
        Refused refused = add("OUTDATED", tooLarge, invalidations, new ArrayList<>());
        List<byte[]> left = invalidations.await(); // their names alone are too large
        if (!refused.keys.isEmpty()) {
            throw new IOException(refused.error);
        }
        OwnTopic.Batch slots = topic.batch();
        for (byte[] key : left) {
            int slot = Slots.of(key);
            slots.send(slot, new Event.Forget(slot, slot));
        }
        slots.await();
    }

    /** @param silent gets the keys that have no event */
    private Refused add(String subcommand, List<byte[]> keys, OwnTopic.Batch batch, List<byte[]> silent)
            throws IOException {
        List<ClusterClient.Request> requests = keys.stream()
                .map(key -> ClusterClient.Request.on(key, "REGION", subcommand, key))
                .toList();
        List<byte[]> refused = new ArrayList<>();
        String[] error = {""};
        nodes.call(requests, (index, reply) -> {
            RespValue event = reply.isError() ? reply : reply.item(0);
            if (event.isError()) {
                refused.add(keys.get(index));
                error[0] = event.text();
                return;
            }
            byte[] state = event.bytes();
            if (state == null) {
                silent.add(keys.get(index));
            } else {
                batch.send(requests.get(index).slot(), new Event.Key(keys.get(index), state));
                traffic.told();
            }
        });
        return new Refused(refused, error[0]);
    }
}
