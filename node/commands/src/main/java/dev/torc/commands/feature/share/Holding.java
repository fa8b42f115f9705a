package dev.torc.commands.feature.share;

import dev.torc.commands.call.client.Holder;
import org.jspecify.annotations.Nullable;

/** Something that takes a part of a budget, such as a lease. The lock of its {@link Holdings} guards it. */
public class Holding {
    Holder holder;
    long amount;

    /** The neighbours among the holdings of the same connection, by age. */
    @Nullable Holding older;

    @Nullable Holding younger;

    public Holding(Holder holder) {
        this.holder = holder;
    }

    public final Holder holder() {
        return holder;
    }
}
