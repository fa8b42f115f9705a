package dev.torc.feed;

import dev.torc.journal.PositionGoneException;
import dev.torc.links.Buffer;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.KeySelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The slices of a copy of all slots, read by several workers. Each stripe of the {@link CopyOrder} has a
 * {@link RangeSource} of its own. In a <em>round</em>, workers read some slices of each stripe. The calling thread
 * hands them out while the workers read the next round.
 *
 * <p><b>Why the copy is right.</b> {@link Feed}'s argument needs the slices in the order of their positions, and a
 * target that knows which keys it has.
 *
 * <ul>
 *   <li>A round's slices are sorted by position. A round begins after the one before has ended, so its positions are
 *       not lower. The slices of one stripe keep their order, and the target knows each stripe's last hash.
 *   <li>The pieces of a large collection have the position of their slice. If a round leaves some, the calling thread
 *       reads them before it hands out anything else, and their stripe sits the next round out.
 *   <li>The notes come before all keys, and the spared keys behind them. So the calling thread reads the first and the
 *       last range alone.
 * </ul>
 *
 * <p>A stripe holds two buffers. Each has {@value #ROUND_BYTES} bytes and one more slice.
 */
final class StripedSource implements AutoCloseable {
    /** Bytes of a stripe's slices after which its round ends. The usual slice then still fits into its buffer. */
    private static final int ROUND_BYTES = 192 << 10;

    /** Number of a stripe's slices after which its round ends, even if they are empty. */
    private static final int ROUND_SLICES = 64;

    /** Receives slices in the order of their positions. Their memory is valid during the call, and may be changed. */
    @FunctionalInterface
    interface Receiver {
        void slice(long position, long address, long length, long keys) throws IOException, PositionGoneException;
    }

    /**
     * @param keys how many keys begin in this slice
     * @param unfinished whether the round has ended behind this slice with pieces of a collection left
     */
    private record Slice(
            Stripe stripe, Buffer buffer, long offset, long length, long position, long keys, boolean unfinished) {}

    private final Keyspace keyspace;
    private final LongSupplier position;
    private final Executor workers;
    private final Receiver receiver;
    private final List<Stripe> stripes = new ArrayList<>();
    private final Buffer own;

    /** The stripes' work in the running round. */
    private final List<CompletableFuture<List<Slice>>> round = new ArrayList<>();

    private long keys;

    /** @param position of the journal's end; any thread may ask it */
    StripedSource(Keyspace keyspace, LongSupplier position, Executor workers, Receiver receiver) {
        this.keyspace = keyspace;
        this.position = position;
        this.workers = workers;
        this.receiver = receiver;
        this.own = new Buffer(keyspace.pages());
    }

    /** Hands out the keys of some ranges, which are in the copy's order. */
    void copy(CopyOrder order, List<HashRange> ranges) throws IOException, PositionGoneException {
        if (ranges.size() <= 2) {
            readAlone(ranges, RangeSource.Part.ALL);
            return;
        }
        readAlone(List.of(ranges.getFirst()), RangeSource.Part.FIRST);
        ranges.subList(1, ranges.size() - 1).stream()
                .collect(Collectors.groupingBy(range -> order.stripeOf(range.first())))
                .forEach((_, its) -> stripes.add(new Stripe(its)));
        List<Slice> read = List.of();
        do {
            beginRound();
            for (Slice slice : read) {
                handOut(slice);
            }
            read = endRound();
        } while (!read.isEmpty() || stripes.stream().anyMatch(stripe -> !stripe.source.isComplete()));
        readAlone(List.of(ranges.getLast()), RangeSource.Part.LAST);
    }

    private void readAlone(List<HashRange> ranges, RangeSource.Part part) throws IOException, PositionGoneException {
        try (RangeSource source = new RangeSource(keyspace, KeySelection.ALL, ranges, part)) {
            while (!source.isComplete()) {
                handOutNext(source);
            }
        }
    }

    private void handOutNext(RangeSource source) throws IOException, PositionGoneException {
        own.clear();
        long keysBefore = source.keys();
        long at = source.next(own, position);
        keys += source.keys() - keysBefore;
        receiver.slice(at, own.address(), own.length(), keys);
    }

    private void beginRound() {
        for (Stripe stripe : stripes) {
            if (!stripe.source.isComplete() && !stripe.source.owesCollection()) {
                round.add(CompletableFuture.supplyAsync(stripe::read, workers));
            }
        }
    }

    /** Waits for the workers, and returns their slices in the order of their positions. */
    private List<Slice> endRound() {
        try {
            CompletableFuture.allOf(round.toArray(new CompletableFuture<?>[0])).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        List<Slice> read = new ArrayList<>();
        round.forEach(work -> read.addAll(work.join()));
        round.clear();
        read.sort(Comparator.comparingLong(Slice::position)); // the sort is stable
        return read;
    }

    private void handOut(Slice slice) throws IOException, PositionGoneException {
        keys += slice.keys;
        receiver.slice(slice.position, slice.buffer.address() + slice.offset, slice.length, keys);
        while (slice.unfinished && slice.stripe.source.owesCollection()) {
            handOutNext(slice.stripe.source);
        }
    }

    /** Waits for a running round, and frees all memory. */
    @Override
    public void close() {
        round.forEach(work -> work.exceptionally(_ -> List.of()).join());
        stripes.forEach(Stripe::close);
        own.close();
    }

    /** Belongs to a worker while it is in a round, and otherwise to the calling thread. */
    private final class Stripe {
        private final RangeSource source;
        private Buffer filled = new Buffer(keyspace.pages());
        private Buffer spare = new Buffer(keyspace.pages());

        Stripe(List<HashRange> ranges) {
            source = new RangeSource(keyspace, KeySelection.ALL, ranges, RangeSource.Part.MIDDLE);
        }

        /** Reads the slices of a round. Those of the round before stay valid. */
        List<Slice> read() {
            Buffer to = spare;
            spare = filled;
            filled = to;
            to.clear();
            List<Slice> slices = new ArrayList<>();
            for (boolean goesOn = true; goesOn; ) {
                long offset = to.length();
                long keysBefore = source.keys();
                long at = source.next(to, position);
                goesOn = !source.isComplete() && to.length() < ROUND_BYTES && slices.size() + 1 < ROUND_SLICES;
                boolean unfinished = !goesOn && source.owesCollection();
                slices.add(
                        new Slice(this, to, offset, to.length() - offset, at, source.keys() - keysBefore, unfinished));
            }
            return slices;
        }

        void close() {
            source.close();
            filled.close();
            spare.close();
        }
    }
}
