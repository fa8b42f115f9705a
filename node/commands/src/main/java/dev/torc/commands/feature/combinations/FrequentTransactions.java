package dev.torc.commands.feature.combinations;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.store.hashing.Hasher;
import java.util.Arrays;

/**
 * Finds transactions that use the same few keys again and again. Across shards, their clients would queue up behind one
 * another's two-phase commits. One per event loop.
 */
final class FrequentTransactions {
    /** A transaction is frequent if one event loop runs it so often within {@link #WINDOW_MS}. */
    static final int REPEATS = 32;

    static final long WINDOW_MS = 30_000;

    private static final int MAX_COMMANDS = 8;
    private static final int MAX_ARGUMENTS = 64;
    private static final int COUNTERS = 256;

    private final Call call;
    private final Combinations combinations;
    private final long[] fingerprints = new long[COUNTERS];
    private final int[] counts = new int[COUNTERS];
    private final long[] addresses = new long[MAX_ARGUMENTS];
    private final int[] lengths = new int[MAX_ARGUMENTS];
    private long window;

    FrequentTransactions(Call call, Combinations combinations) {
        this.call = call;
        this.combinations = combinations;
    }

    /** Observes the transaction that the call's EXEC is about to run. */
    void observe(Transaction transaction, UsedKeys used) {
        if (transaction.count() > MAX_COMMANDS) {
            return;
        }
        long fingerprint = call.db();
        int slot = -1;
        boolean spansSlots = false;
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            long hash = KeptRequest.keyHash(at);
            if (hasKey(at)) {
                spansSlots |= slot >= 0 && slot != Hasher.slot(hash);
                slot = Hasher.slot(hash);
                fingerprint = 31 * fingerprint + hash;
            }
        }
        if (spansSlots
                && becomesFrequent(fingerprint)
                && combinations.table().hasRoomForSpeed()
                && collect(transaction, used)
                && !used.areKnown(combinations.table(), call.db(), Need.SPEED)) {
            combinations.add(used.toCombination(call.db(), Need.SPEED, "MULTI", call.client()));
        }
    }

    private boolean hasKey(long request) {
        return KeptRequest.keyHash(request) != 0
                && call.server().commands().spec(KeptRequest.specIndex(request)).firstKey() > 0;
    }

    /** Counts by majority vote, so that transactions on changing keys do not displace a frequent one. */
    private boolean becomesFrequent(long fingerprint) {
        if (call.nowMs() / WINDOW_MS != window) {
            window = call.nowMs() / WINDOW_MS;
            Arrays.fill(counts, 0);
        }
        int at = (int) fingerprint & (COUNTERS - 1);
        if (counts[at] == 0) {
            fingerprints[at] = fingerprint;
        }
        counts[at] += fingerprints[at] == fingerprint ? 1 : -1;
        return fingerprints[at] == fingerprint && counts[at] == REPEATS;
    }

    /** Returns false if the keys cannot be kept by name, or may be in several databases. */
    private boolean collect(Transaction transaction, UsedKeys used) {
        used.clear();
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            CommandSpec spec = call.server().commands().spec(KeptRequest.specIndex(at));
            if (KeptRequest.count(at) > MAX_ARGUMENTS || spec.name().equals("select")) {
                return false;
            }
            if (hasKey(at)) {
                KeptRequest.find(at, addresses, lengths);
                if (lengths[spec.firstKey()] > NamePattern.MAX_BYTES) {
                    return false;
                }
                used.addKey(addresses[spec.firstKey()], lengths[spec.firstKey()]);
            }
        }
        return true;
    }
}
