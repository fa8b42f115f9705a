package dev.torc.commands.feature.quota;

import dev.torc.commands.call.client.QuotaOwner;
import org.jspecify.annotations.Nullable;

/** Something that takes a part of a budget, such as a lease. The lock of its {@link QuotaUsage} guards it. */
public class QuotaItem {
    QuotaOwner holder;
    long amount;

    /** The neighbours among the holdings of the same connection, by age. */
    @Nullable QuotaItem older;

    @Nullable QuotaItem younger;

    public QuotaItem(QuotaOwner holder) {
        this.holder = holder;
    }

    public final QuotaOwner holder() {
        return holder;
    }
}
