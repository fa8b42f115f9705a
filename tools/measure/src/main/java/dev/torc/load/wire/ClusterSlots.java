package dev.torc.load.wire;

import dev.torc.protocol.client.ErrorReplyException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The primary of each slot of a cluster. Several threads use it. A thread may see a change late, which does no harm.
 *
 * @param primaries all primaries
 * @param bySlot for each slot its primary's index in {@code primaries}
 */
public record ClusterSlots(List<Endpoint> primaries, short[] bySlot) {
    private static final int SLOTS = 16384;

    /**
     * Asks a node of the cluster.
     *
     * @throws IOException if the server is in no cluster, or a slot has no primary
     */
    public static ClusterSlots ask(Endpoint node) throws IOException {
        List<Endpoint> primaries = new ArrayList<>();
        short[] bySlot = new short[SLOTS];
        Arrays.fill(bySlot, (short) -1);
        try (Conversation conversation = node.converse()) {
            for (String line : conversation.ask("CLUSTER", "NODES").split("\\n", -1)) {
                // Format of the line: id address flags primary ping pong epoch state slots…
                String[] fields = line.strip().split(" ", -1);
                if (fields.length > 8 && fields[2].contains("master")) {
                    for (int i = 8; i < fields.length; i++) {
                        assign(fields[i], (short) primaries.size(), bySlot);
                    }
                    primaries.add(node.at(fields[1].split("[@,]", -1)[0]));
                }
            }
        } catch (ErrorReplyException | NumberFormatException e) {
            throw new IOException(node.name() + ": " + e.getMessage(), e);
        }
        for (int slot = 0; slot < SLOTS; slot++) {
            if (bySlot[slot] < 0) {
                throw new IOException(node.name() + ": its cluster has no primary for slot " + slot);
            }
        }
        return new ClusterSlots(List.copyOf(primaries), bySlot);
    }

    /** @param slots {@code 5}, {@code 0-99}, or a moving slot: {@code [7->-id]} */
    private static void assign(String slots, short primary, short[] bySlot) {
        if (!slots.startsWith("[")) {
            String[] ends = slots.split("-", -1);
            Arrays.fill(bySlot, Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]) + 1, primary);
        }
    }

    /**
     * Records a redirect such as {@code MOVED 3999 127.0.0.1:6381}. It is ignored if the address is of no known
     * primary.
     */
    public void moved(String error) {
        String[] words = error.split(" ", -1);
        for (int i = 0; i < primaries.size() && words.length == 3; i++) {
            if (primaries.get(i).name().equals(words[2])) {
                bySlot[Integer.parseInt(words[1])] = (short) i;
            }
        }
    }
}
