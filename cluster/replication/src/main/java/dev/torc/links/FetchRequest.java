package dev.torc.links;

import static dev.torc.links.FollowRequest.number;

import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.WholeDatabases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request of another shard's primary for slots that move to its shard. Its text is the arguments of {@code TORC
 * FETCH}, which are pairs of names and values.
 *
 * @param move name of the move; a newer request for the same move replaces the older one
 * @param epoch number of the epoch in which the receiver should lead
 * @param targetEpoch number of the epoch in which the sender leads
 * @param maxRate limit for the copy in bytes per second, or 0 for none
 * @param rest what the sender has of an interrupted copy
 * @param formats format level of the sender; 1.2.0 sends the lowest among itself and its replicas
 * @param rules the placement rules of the move's topology, which the receiver may not have read yet
 */
public record FetchRequest(
        String move,
        SlotSet slots,
        long epoch,
        long targetEpoch,
        long maxRate,
        @Nullable Rest rest,
        int formats,
        String rules) {
    public FetchRequest(
            String move, SlotSet slots, long epoch, long targetEpoch, long maxRate, @Nullable Rest rest, int formats) {
        this(move, slots, epoch, targetEpoch, maxRate, rest, formats, "");
    }
    /**
     * The part of an interrupted copy that the sender already has.
     *
     * @param hash highest hash up to which it has all keys, unsigned and with the receiver's seed
     * @param position position in the receiver's journal up to which it has all changes
     */
    public record Rest(long hash, long position) {}

    public List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of(
                "version",
                Integer.toString(FollowRequest.VERSION),
                "move",
                move,
                "slots",
                slots.toString(),
                "epoch",
                Long.toString(epoch),
                "target-epoch",
                Long.toString(targetEpoch),
                "max-rate",
                Long.toString(maxRate),
                "formats",
                Integer.toString(formats)));
        if (!rules.isEmpty()) {
            arguments.addAll(List.of("rules", rules));
        }
        if (rest != null) {
            arguments.addAll(List.of("place", Long.toString(rest.hash), "position", Long.toString(rest.position)));
        }
        return arguments;
    }

    /** @throws LinkException if something is missing or wrong, or comes from another version */
    public static FetchRequest parse(List<String> arguments) throws LinkException {
        Map<String, String> named = FollowRequest.named(arguments);
        try {
            SlotSet slots = SlotSet.parse(named.getOrDefault("slots", ""));
            String move = named.getOrDefault("move", "");
            if (slots.isEmpty() || move.isEmpty()) {
                throw new LinkException("move '" + move + "' of slots '" + slots + "' (expected: a name, and slots)");
            }
            return new FetchRequest(
                    move,
                    slots,
                    number(named, "epoch"),
                    number(named, "target-epoch"),
                    Math.max(0, number(named, "max-rate")),
                    named.containsKey("place") ? new Rest(number(named, "place"), number(named, "position")) : null,
                    FollowRequest.formats(named),
                    Homes.of(WholeDatabases.NONE, named.getOrDefault("rules", ""))
                            .text());
        } catch (IllegalArgumentException e) {
            throw new LinkException(String.valueOf(e.getMessage()));
        }
    }
}
