package dev.torc.topology;

import dev.torc.topology.Topology.SlotRange;
import java.util.List;

/**
 * What the decisions about moving slots command, and what they ask: the data of these slots. Implemented by the node's
 * replication; by a model in the simulator. Called on the thread that decides; nothing here blocks.
 *
 * <p><b>The way of a move.</b>
 *
 * <ol>
 *   <li>The target's primary hears {@link #own} with a {@link Fetch}. It deletes what it has of these slots, connects
 *       to the source's primary, and gets a copy and then the changes. It writes them into its own journal.
 *   <li>The source's primary reports {@link Stage#READY} when the target is a few milliseconds behind at most. It hears
 *       {@link #hold}: reads and writes of these slots wait. It tells the target the last position.
 *   <li>The target <em>confirms</em> that position when it and all of {@link #confirmWith} have everything up to there;
 *       if it keeps files, it has synced them. The source reports {@link Stage#SEALED}, and commits the new owner.
 *   <li>Both hear {@link #own} with the new topology before clients do. The source deletes the keys in the background.
 *   <li>The source hears {@link #release} when clients are redirected already: held commands are checked again.
 * </ol>
 *
 * <p><b>What keeps it safe.</b> The commit may be on its way for long. So what was sealed stays as it is until its
 * outcome is known:
 *
 * <ul>
 *   <li>From {@link #hold} to {@link #release} the source accepts no new fetch of the move; it asks the target to come
 *       again later.
 *   <li>A target that has confirmed deletes or changes nothing of these slots until the source's primary accepts a new
 *       fetch, or {@link #own} comes with another {@link Fetch#sourceEpoch}, without the fetch, or with the slots among
 *       its own.
 * </ul>
 *
 * <p>{@code LocalNode.transfersChanged} is to be called, on the thread that decides, whenever the stage of a move
 * changes.
 */
public interface SlotTransfers {
    /** A move to this shard. It begins again if its source or epoch changes. */
    record Fetch(Move move, Node source, long sourceEpoch) {}

    /** The stages of a move, as the source's primary knows them. */
    enum Stage {
        /** The target has not asked for these slots yet, or must begin again. */
        WAITING,
        COPYING,
        /** The copy is complete, and the target with its replicas is a few milliseconds behind at most. */
        READY,
        /**
         * The slots are held, and the target has confirmed that it has everything. It stays so until {@link #release},
         * even if the link breaks.
         */
        SEALED
    }

    /**
     * @param targetEpoch epoch in which the target's primary fetches, or 0 while the move waits
     * @param keys number of copied keys
     * @param bytes number of copied bytes
     * @param totalBytes approximate number of bytes to copy
     */
    record Progress(Stage stage, long targetEpoch, long keys, long bytes, long totalBytes) {
        public static final Progress NONE = new Progress(Stage.WAITING, 0, 0, 0, 0);

        String written() {
            return Fields.written(stage) + " " + targetEpoch + " " + keys + " " + bytes + " " + totalBytes;
        }

        static Progress read(Fields fields) {
            return new Progress(
                    fields.constant("stage", Stage.class),
                    fields.number("target's epoch", 0, Long.MAX_VALUE),
                    fields.number("keys", 0, Long.MAX_VALUE),
                    fields.number("bytes", 0, Long.MAX_VALUE),
                    fields.number("all bytes", 0, Long.MAX_VALUE));
        }
    }

    /**
     * Tells a primary which slots its shard has and gets. The node knows the topology of its epoch or a later one.
     * Called often with the same values: nothing happens then. Keys of all other slots are deleted in the background,
     * in slices.
     *
     * @param slots that the shard has, in ascending order
     * @param fetches all that it should run; others end
     */
    void own(List<SlotRange> slots, List<Fetch> fetches);

    /** Ends all fetches and holds, and stops deletions, because this node no longer leads. */
    void rest();

    /** Sets the replicas that must have a position before this node confirms it, to a move's source or a client. */
    void confirmWith(List<String> processes);

    /** Returns the progress of a move from this shard, or {@link Progress#NONE} if nobody fetches it. */
    Progress progress(Move move);

    /**
     * Lets commands on the slots of a move from this shard wait. Called again every {@link Timing#TICK_NANOS} until
     * {@link #release}. A command that waits too long gets an error and is not run.
     */
    void hold(Move move);

    /**
     * Ends {@link #hold}: commands on the move's slots are checked again by the topology, and run or are redirected.
     * Does nothing if the move is not held.
     */
    void release(Move move);
}
