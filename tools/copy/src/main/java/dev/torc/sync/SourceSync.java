package dev.torc.sync;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.sync.Progress.Phase;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Copies one server and follows it as its replica until the user stops it. Opens a new link if one breaks. */
final class SourceSync {
    private static final String COPIES_AGAIN = " cannot go on where it was: everything is copied again";
    private static final long LOOK_MS = 50;
    private static final long RETRY_MS = 1_000;

    /** Each snapshot costs the source a fork, so the copy ends when so many in a row have failed. */
    private static final int SNAPSHOTS_MAX = 5;

    /** If more bytes of commands are waiting, only the names of changed keys are kept. */
    private static final long BEHIND_BYTES = 32 << 20;

    private static final int COMMANDS_BETWEEN_LOOKS = 1_000;

    /** Maximum time between two positions at which a busy target certainly has everything. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * What to copy, and how.
     *
     * @param mayEmpty whether all of the target's keys come from the source
     * @param isAlone whether the source is a single server
     * @param mayReadReplica whether a replica may be read instead of its primary
     * @param directory folder for data that the source sends faster than the target takes it
     * @param spoolMax maximum number of bytes in that folder
     */
    record Job(
            Filter filter,
            boolean mayEmpty,
            boolean isAlone,
            boolean mayReadReplica,
            Pace pace,
            Path directory,
            long spoolMax) {}

    private final Job job;
    private final NodeAccess from;
    private final AskedOwners sources;
    private final int slot;
    private Node primary;
    private @Nullable Node lastRead;
    private final NodeAccess to;
    private final AskedOwners targets;
    private final Progress progress;
    private final int index;
    private final TargetKeys targetKeys;
    private final Consumer<String> messages;
    private Position position;
    private volatile Position reached;
    private long unsureUntil;
    private long settledNanos = System.nanoTime();
    private final boolean goesOn;
    private boolean hasCopied;
    private boolean isTargetEmpty;
    private boolean isComplete;
    private int unfinishedSnapshots;
    private long emptied;
    private String lastProblem = "";

    /**
     * @param sources finds the source, which may be another server after a failover
     * @param slot one of the source's slots
     * @param slots all slots of the source
     * @param since position up to which the target already has everything, or {@link Position#NONE}
     * @param index index of this source in the progress
     * @param messages gets what the user should know
     */
    SourceSync(
            Job job,
            NodeAccess from,
            AskedOwners sources,
            int slot,
            IntPredicate slots,
            NodeAccess to,
            AskedOwners targets,
            Position since,
            Progress progress,
            int index,
            Consumer<String> messages)
            throws IOException {
        this.job = job;
        this.from = from;
        this.sources = sources;
        this.slot = slot;
        this.primary = sources.now().primary(slot);
        this.to = to;
        this.targets = targets;
        this.position = since;
        this.reached = since.atLeast();
        this.goesOn = !since.equals(Position.NONE);
        this.progress = progress;
        this.index = index;
        this.targetKeys = new TargetKeys(to, targets, job.filter(), slots);
        this.messages = messages;
        targets.now();
        this.isTargetEmpty = targetKeys.databases().isEmpty();
    }

    /** Runs until the user stops it. Then the target has everything that the source had at that time. */
    void run() throws IOException {
        Set<DatabaseKey> stale = new LinkedHashSet<>();
        try (Target target = new Target(to, targets, command -> stale.addAll(command.keys()))) {
            Copy copy = new Copy(job, target, targetKeys, stale, progress, index);
            while (!progress.isStopped() && !isComplete) {
                try {
                    read(chooseSource(), copy);
                } catch (CopyAgainException e) {
                    position = Position.NONE;
                } catch (IOException e) {
                    if (!mayPass(e)) {
                        throw e;
                    }
                    if (unfinishedSnapshots >= SNAPSHOTS_MAX) {
                        throw new IOException(SNAPSHOTS_MAX + " snapshots in a row have failed: " + e.getMessage(), e);
                    }
                    tellOnce(e.getMessage() + ". Trying again");
                    progress.reached(index, Phase.RECONNECTS, 1);
                    Pace.pause(RETRY_MS);
                    findPrimary();
                }
            }
            target.drain();
            if (stale.isEmpty()) {
                reached = position.offset() >= unsureUntil ? position : position.atLeast();
            }
            if (target.unsupported().count() > 0) {
                messages.accept("the target cannot store these values: " + target.unsupported());
            }
        }
    }

    private Source chooseSource() throws IOException {
        Source source =
                job.mayReadReplica() ? Source.preferReplica(from, primary, position) : Source.primary(from, primary);
        Node node = source.node();
        if (source.isReplica() && !node.equals(lastRead)) {
            messages.accept("reading from the replica " + node.host() + ":" + Math.max(node.port(), node.tlsPort())
                    + " (--from-primary reads from its primary)");
        }
        lastRead = node;
        return source;
    }

    private void read(Source source, Copy copy) throws IOException {
        copy.target().drain(); // commands of the last link must not come after the values of a new copy
        try (NodeClient client = source.connect();
                ReplicaLink link = new ReplicaLink(from, source.node(), position, job.directory(), job.spoolMax())) {
            emptied = 0;
            Position start = link.start();
            if (link.isFull()) {
                start = copySnapshot(link, client, copy);
            } else if (!position.isExact()) {
                requireSameHistory(start);
                unsureUntil = source.primaryOffset();
            }
            position = start;
            hasCopied = true;
            isTargetEmpty = false;
            Follower follower = new Follower(client, copy, unsureUntil);
            follower.startAt(start, true);
            lastProblem = "";
            try {
                follow(source, link, follower, client);
            } finally {
                follower.end();
            }
        } catch (PsyncRefusedException e) {
            poll(source, copy);
        }
    }

    /**
     * After a crash of this process, the target may have writes of a primary that failed later. The new primary's
     * commands would not undo them.
     */
    private void requireSameHistory(Position start) throws CopyAgainException {
        if (!start.history().equals(position.history())) {
            throw new CopyAgainException("the source has failed over");
        }
    }

    /**
     * Returns the position up to which the target has everything, or {@link Position#NONE} if unknown. Any thread may
     * call this.
     */
    Position reached() {
        return reached;
    }

    private void poll(Source source, Copy copy) throws IOException {
        isTargetEmpty = false;
        try (NodeClient client = source.connect();
                NodeClient scanned = source.connect();
                NodeClient subscriber = from.connect(source.node(), Integer.MAX_VALUE)) {
            PolledChanges changes =
                    new PolledChanges(source, client, scanned, subscriber, copy, upTo -> polled(client, upTo));
            try {
                changes.run(position);
            } finally {
                hasCopied |= changes.hasCopied();
            }
            isComplete = progress.isEnding();
        }
    }

    private void polled(NodeClient client, Position upTo) {
        if (upTo.equals(Position.NONE) && !position.equals(Position.NONE)) {
            messages.accept(client.address() + COPIES_AGAIN);
        }
        position = upTo;
        reached = upTo;
    }

    /** Finds the primary again, because it may be another server after a failover. */
    private void findPrimary() {
        try {
            primary = sources.now().primary(slot);
        } catch (IOException e) {
            tellOnce(e.getMessage() + ". Trying again");
        }
    }

    /**
     * Returns whether another attempt may succeed. At the beginning, a server that does not answer is reported to the
     * user instead.
     */
    private boolean mayPass(IOException e) {
        if (e instanceof RefusedException refused) {
            return refused.isForTheMoment() || String.valueOf(e.getMessage()).contains("NOMASTERLINK");
        }
        return hasCopied && !(e instanceof StoppedException) && !(e instanceof EmptySourceException);
    }

    private void tellOnce(String problem) {
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            messages.accept(problem);
        }
    }

    /** Returns the position at which the commands after the snapshot start. */
    private Position copySnapshot(ReplicaLink link, NodeClient client, Copy copy) throws IOException {
        if (hasCopied || goesOn) {
            messages.accept(client.address() + COPIES_AGAIN);
        }
        if (job.mayEmpty()) {
            targetKeys.requireKeysAt(client);
        }
        hasCopied = true;
        position = Position.NONE;
        reached = Position.NONE;
        unsureUntil = 0;
        progress.reached(index, Phase.COPIES, 1);
        boolean mayHaveLeftovers = job.mayEmpty() && !isTargetEmpty;
        isTargetEmpty = false;
        unfinishedSnapshots++;
        int database = SnapshotCopy.run(link.snapshot(), copy);
        unfinishedSnapshots = 0;
        if (mayHaveLeftovers) {
            targetKeys.addLeftovers(client, copy.stale());
        }
        return new Position(link.start().history(), link.start().offset(), database);
    }

    private void follow(Source source, ReplicaLink link, Follower follower, NodeClient client) throws IOException {
        RespClient commands = new RespClient(link.commands(), OutputStream.nullOutputStream(), link.commands());
        int sinceLook = 0;
        long end = Long.MAX_VALUE;
        while (!progress.isStopped()) {
            if (follower.read() >= link.received()) {
                settle(follower);
                report(link, follower);
                if (progress.isEnding() && end == Long.MAX_VALUE) {
                    end = source.primaryOffset();
                }
                if (follower.read() >= end && follower.isSettled()) {
                    isComplete = true;
                    return;
                }
                if (!link.commands().awaitBytes(LOOK_MS)) {
                    source.checkLink(client);
                    continue;
                }
            }
            RespValue command = commands.next();
            List<byte[]> words = new ArrayList<>();
            long length = header(command.items().size());
            for (RespValue word : command.items()) {
                byte[] bytes = word.bytes();
                if (bytes == null) {
                    throw new IOException(client.address() + ": a command without a word");
                }
                words.add(bytes);
                length += header(bytes.length) + bytes.length + 2;
            }
            follower.next(words, follower.read() + length);
            position = follower.position();
            progress.followed(length);
            if (++sinceLook >= COMMANDS_BETWEEN_LOOKS) {
                sinceLook = 0;
                if (link.received() - follower.read() > BEHIND_BYTES) {
                    follower.catchUp();
                }
                boolean isDue = System.nanoTime() - settledNanos > SETTLE_NANOS;
                if (isDue || !follower.catchesUp() && !follower.isSettled()) {
                    settle(follower);
                }
                report(link, follower);
            }
        }
        follower.settle();
        if (!follower.isSettled()) {
            follower.settle();
        }
    }

    private void settle(Follower follower) throws IOException {
        follower.settle();
        settledNanos = System.nanoTime();
        if (follower.isSettled()) {
            reached = follower.position().atLeast();
        }
    }

    private void report(ReplicaLink link, Follower follower) {
        if (follower.emptied() > emptied) {
            emptied = follower.emptied();
            messages.accept("the source was emptied. The target had keys before, so it keeps all (torc sync check names"
                    + " what the source has not)");
        }
        if (follower.isSettled()) {
            link.applied(follower.applied());
        }
        long behind = Math.max(0, link.received() - follower.read());
        progress.reached(
                index,
                follower.catchesUp() ? Phase.CATCHES_UP : Phase.FOLLOWS,
                follower.isSettled() ? behind : Math.max(1, behind));
    }

    /** Returns the number of bytes in a line like {@code $12}. */
    private static int header(int number) {
        return 3 + Integer.toString(number).length();
    }
}
