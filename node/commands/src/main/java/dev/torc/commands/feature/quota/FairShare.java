package dev.torc.commands.feature.quota;

import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.call.client.Shortages;
import dev.torc.heap.SharedHeap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A budget of bytes for what connections hold as a whole, such as their subscriptions. When it is full, the
 * {@linkplain QuotaUsage largest} holder loses all that it has. If that is the one who asks, it is refused and keeps
 * the rest. Any thread.
 */
public final class FairShare {
    /** One connection's part of the budget. */
    public final class Claim extends QuotaItem {
        private final Runnable giveWay;
        private boolean isLost;

        private Claim(QuotaOwner holder, Runnable giveWay) {
            super(holder);
            this.giveWay = giveWay;
        }

        /** Takes more bytes, and lets larger holders give way for them. Returns false if it has taken nothing. */
        public boolean take(long bytes) {
            Map<Claim, Long> losers;
            synchronized (holdings) {
                if (isLost) {
                    return false;
                }
                long most = hasHeapFor(bytes) ? bytesMax : Math.min(bytesMax, holdings.total());
                if (holdings.add(this, bytes) <= most) {
                    return true;
                }
                losers = displace(this, bytes, most);
            }
            for (Claim loser : losers.keySet()) {
                evicted.accept(loser.holder());
                loser.giveWay.run();
            }
            if (losers.isEmpty()) {
                rejected.accept(holder());
            }
            return !losers.isEmpty();
        }

        private boolean hasHeapFor(long bytes) {
            return !isOnHeap
                    || holdings.total() + bytes < SharedHeap.SMALL_BYTES
                    || SharedHeap.PROCESS.hasRoom(bytes, amount);
        }

        public boolean isLost() {
            synchronized (holdings) {
                return isLost;
            }
        }

        /** Gives back what it has beyond so many bytes. */
        public void keep(long bytes) {
            synchronized (holdings) {
                holdings.add(this, Math.min(0, bytes - amount));
            }
        }
    }

    private volatile long bytesMax;
    private final boolean isOnHeap;
    private final Consumer<QuotaOwner> evicted;
    private final Consumer<QuotaOwner> rejected;
    private final QuotaUsage<Claim> holdings = new QuotaUsage<>();

    /**
     * @param evicted hears of each holder that gives way
     * @param rejected hears of each refusal
     */
    public FairShare(long bytesMax, Consumer<QuotaOwner> evicted, Consumer<QuotaOwner> rejected) {
        this(bytesMax, false, evicted, rejected);
    }

    private FairShare(long bytesMax, boolean isOnHeap, Consumer<QuotaOwner> evicted, Consumer<QuotaOwner> rejected) {
        this.isOnHeap = isOnHeap;
        this.bytesMax = bytesMax;
        this.evicted = evicted;
        this.rejected = rejected;
    }

    /** Creates a budget whose shortages a server counts. It is also full when the {@link SharedHeap} is. */
    public FairShare(long bytesMax, Shortages shortages, Shortage evicted, Shortage rejected) {
        this(bytesMax, true, holder -> shortages.count(evicted, holder), holder -> shortages.count(rejected, holder));
    }

    /**
     * Returns an empty claim.
     *
     * @param giveWay called once if the claim is lost, by any thread and under any locks. It has the connection's own
     *     loop free the memory, which counts as free at once
     */
    public Claim claim(QuotaOwner holder, Runnable giveWay) {
        return new Claim(holder, giveWay);
    }

    /** Changes the budget. Claims beyond a lower one go when more is taken. */
    public void limit(long bytes) {
        bytesMax = bytes;
    }

    /** Returns the bytes of all claims. */
    public long used() {
        return holdings.total();
    }

    /** Removes the largest claims until the new bytes fit, and returns them. If none can go, it removes the bytes. */
    private Map<Claim, Long> displace(Claim asking, long bytes, long most) {
        Map<Claim, Long> losers = new LinkedHashMap<>();
        while (holdings.total() > most) {
            Claim largest = holdings.ofLargest(asking.holder(), 1).getFirst();
            if (largest.holder().equals(asking.holder())) {
                losers.forEach(holdings::add);
                holdings.add(asking, -bytes);
                return Map.of();
            }
            losers.put(largest, holdings.remove(largest));
        }
        losers.keySet().forEach(loser -> loser.isLost = true);
        return losers;
    }
}
