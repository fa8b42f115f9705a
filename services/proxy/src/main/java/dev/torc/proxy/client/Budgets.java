package dev.torc.proxy.client;

import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.feature.quota.FairShare;
import dev.torc.proxy.tenant.Tenant;
import java.util.concurrent.atomic.LongAdder;

/** What the clients of all event loops share. The one that takes the most of a full budget is closed. Any thread. */
public final class Budgets {
    /** Counts every disconnect for lack of memory, whichever budget was full. */
    final LongAdder disconnected = new LongAdder();

    final LongAdder evictedClients = new LongAdder();
    final LongAdder evictedSubscribers = new LongAdder();
    final LongAdder rejectedSubscribers = new LongAdder();

    /** Memory of requests that have not arrived in whole, and of commands that MULTI has queued. */
    private final FairShare unfinished =
            new FairShare(Long.MAX_VALUE, _ -> evictedClients.increment(), _ -> evictedClients.increment());

    /** Heap of the names that clients subscribe to. */
    private final FairShare subscriptions = new FairShare(
            Runtime.getRuntime().maxMemory() / 8,
            _ -> evictedSubscribers.increment(),
            _ -> rejectedSubscribers.increment());

    /** Sets the proxy's memory. Unfinished requests stay as long as clients like, so they leave a quarter to others. */
    public void memory(long bytes) {
        unfinished.limit(bytes - bytes / 4);
    }

    public long disconnectedClients() {
        return disconnected.sum();
    }

    FairShare.Claim ofUnfinished(Client client) {
        return claim(unfinished, client, "its unfinished requests and unread replies take the most memory");
    }

    FairShare.Claim ofSubscriptions(Client client) {
        return claim(subscriptions, client, "its subscriptions take the most memory");
    }

    private static FairShare.Claim claim(FairShare share, Client client, String reason) {
        QuotaOwner holder = QuotaOwner.of(
                Tenant.nameOf(client.state().tenant()), client.connection().remoteAddress(), client.id());
        return share.claim(holder, () -> client.connection().loop().execute(() -> client.evict(reason)));
    }
}
