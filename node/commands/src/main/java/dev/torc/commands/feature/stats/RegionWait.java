package dev.torc.commands.feature.stats;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;

/**
 * Lets a command end when all other regions have what it did. The command does its work, then calls
 * {@link #replyWhenConfirmed}. While the client is postponed its command comes again: {@link #isUnderWay} tells that
 * the work is done.
 */
public final class RegionWait {

    private static final long WAIT_MS = 5_000;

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
        return Wait.find(client, RegionWait.class) != null;
    }

    /**
     * Postpones the client until all other regions have everything that was written here before the first call, and
     * then replies OK.
     *
     * @throws CommandException if a region has not confirmed in time
     */
    public static void replyWhenConfirmed(Call call) {
        RegionClocks clocks = RegionClocks.of(call.server());
        Wait<Long> wait = Wait.find(call.client(), RegionWait.class);
        if (wait == null) {
            wait = Wait.begin(call.client(), RegionWait.class, call.server().wallMs() + RegionClocks.SKEW_MS)
                    .timeout(WAIT_MS, call.server()::nanoTime);
        }
        long sinceMs = wait.state();
        if (!call.server().replication().await(wait, () -> clocks.lacking(sinceMs) == null)) {
            return;
        }
        wait.end();
        String lacking = clocks.lacking(sinceMs);
        if (lacking != null) {
            throw new CommandException(
                    "PARTIAL region " + lacking
                            + " did not confirm it in time. It gets the change once it is reachable; INFO regions shows its lag");
        }
        call.reply().ok();
    }
}
