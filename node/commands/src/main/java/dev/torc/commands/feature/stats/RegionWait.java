package dev.torc.commands.feature.stats;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.state.StateKey;
import org.jspecify.annotations.Nullable;

/**
 * Lets a command end when all other regions have what it did. The command does its work, then calls {@link #go}. While
 * the client is postponed its command comes again: {@link #isUnderWay} tells that the work is done.
 */
public final class RegionWait {
    private static final StateKey<Client, RegionWait> KEY = new StateKey<>(client -> new RegionWait());

    private static final long WAIT_MS = 5_000;

    private long sinceMs;

    private RegionWait() {}

    /**
     * Whether a call is {@code INVALIDATE TAG … REGIONS}, and there are other regions. The last word is a tag too, as
     * it is where there are none.
     */
    public static boolean isAskedFor(Call call) {
        return call.count() > 3
                && call.is(call.count() - 1, "regions")
                && call.spec().fullName().equals("invalidate|tag")
                && !call.client().inExec()
                && !RegionClocks.of(call.server()).others().isEmpty();
    }

    /** Whether the call's client waits already. */
    public static boolean isUnderWay(Client client) {
        RegionWait wait = client.states().find(KEY);
        return wait != null && wait.sinceMs != 0;
    }

    /** Ends a wait whose command was refused when it came again. Otherwise the next command would skip its work. */
    public static void abandon(Call call) {
        if (isUnderWay(call.client())) {
            call.client().states().get(KEY).sinceMs = 0;
            call.server().replication().isOver(call.client(), () -> true, WAIT_MS);
        }
    }

    /**
     * Waits until all other regions have everything that was written here before the first call.
     *
     * @return an error that names a region which has not confirmed in time; "" if all have; null if the client is
     *     postponed, and its command comes again
     */
    public static @Nullable String go(Call call) {
        RegionClocks clocks = RegionClocks.of(call.server());
        RegionWait wait = call.client().states().get(KEY);
        if (wait.sinceMs == 0) {
            wait.sinceMs = call.server().wallMs() + RegionClocks.SKEW_MS;
        }
        long sinceMs = wait.sinceMs;
        if (!call.server().replication().isOver(call.client(), () -> clocks.lacking(sinceMs) == null, WAIT_MS)) {
            return null;
        }
        wait.sinceMs = 0;
        String lacking = clocks.lacking(sinceMs);
        return lacking == null
                ? ""
                : "PARTIAL region " + lacking + " did not confirm it in time. It will have it when it is reached"
                        + " again: INFO regions shows how far it is";
    }
}
