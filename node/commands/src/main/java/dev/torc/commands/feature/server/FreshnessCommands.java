package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.feature.stats.RegionClocks;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.marks.Marks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** REGION FRESH and REGION WAIT: a client demands that this server has heard the sources of changes up to a time. */
final class FreshnessCommands {
    private static final int FIRST_SOURCE = 3;

    /** Each of the sources must have been heard up to a time, in Unix milliseconds. */
    private record Demand(List<String> sources, long timeMs) {
        /** Returns a source that was not heard so far, or null. Any thread. */
        @Nullable String unheard(RegionClocks clocks) {
            for (String source : sources) {
                if (clocks.heardMs(source) < timeMs) {
                    return source;
                }
            }
            return null;
        }
    }

    private FreshnessCommands() {}

    /** REGION FRESH milliseconds [source …]: an error if changes of a source may be missing that are older. */
    static void fresh(Call call) {
        if (!call.isInteger(2) || call.integer(2) < 0) {
            throw new CommandException("ERR age '" + call.text(2) + "' (expected: milliseconds)");
        }
        List<String> sources = sources(call);
        // The call's own time is that of its loop's turn, which may have begun before the client sent it.
        answer(call, new Demand(sources, call.server().wallMs() - call.integer(2)));
    }

    /**
     * REGION WAIT milliseconds [source …]: waits until this server has all changes that the sources made before the
     * call. In a transaction or a script it only checks.
     */
    static void await(Call call) {
        Client client = call.client();
        Wait<Demand> before = Wait.find(client, Demand.class);
        Wait<Demand> wait = before != null ? before : begin(call);
        Demand demand = wait.state();
        RegionClocks clocks = RegionClocks.of(call.server());
        BooleanSupplier isOver = () -> demand.unheard(clocks) == null;
        if (!client.inExec() && !call.server().replication().await(wait, isOver)) {
            return;
        }
        wait.end();
        if (wait.interruption() == Wait.Interruption.ERROR) {
            call.reply().error(Errors.UNBLOCKED);
        } else {
            answer(call, demand);
        }
    }

    private static Wait<Demand> begin(Call call) {
        long timeoutMs = Options.integerTimeoutMs(call, 2);
        List<String> sources = sources(call);
        if (call.count() == FIRST_SOURCE) {
            sources.remove(Marks.RESTORE); // its marks never rise, and the others count only once they are gone
        }
        if (sources.isEmpty()) {
            throw new CommandException(
                    "ERR this server knows no source of changes (expected: another region, or the name of a"
                            + " source, such as database:shop)");
        }
        Demand demand = new Demand(sources, call.server().wallMs() + RegionClocks.SKEW_MS);
        return Wait.begin(call.client(), Demand.class, demand).blocking().timeout(timeoutMs, call.server()::nanoTime);
    }

    /** Returns the sources that a call names, or all known ones. */
    private static List<String> sources(Call call) {
        RegionClocks clocks = RegionClocks.of(call.server());
        List<String> regions = clocks.others();
        List<String> known = new ArrayList<>(regions);
        known.addAll(clocks.outside());
        List<String> named = call.texts(FIRST_SOURCE);
        if (!named.stream().allMatch(name -> regions.contains(name) || RegionClocks.isOutside(name))) {
            throw new CommandException("ERR regions '" + String.join(" ", named) + "' (expected: "
                    + (known.isEmpty() ? "" : "some of " + String.join(" ", known) + ", or ")
                    + "KIND:NAME in lowercase)");
        }
        return named.isEmpty() ? known : named;
    }

    private static void answer(Call call, Demand demand) {
        RegionClocks clocks = RegionClocks.of(call.server());
        String source = demand.unheard(clocks);
        if (source == null) {
            call.reply().ok();
        } else {
            call.reply()
                    .error("STALE changes of " + (RegionClocks.isOutside(source) ? "" : "region ") + source
                            + " may have been missing for " + clocks.behindMs(source, call.nowMs()) + " ms");
        }
    }
}
