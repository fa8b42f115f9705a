package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.feature.stats.HotKeySession;
import dev.torc.store.hashing.Slots;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Reads the arguments of HOTKEYS START. */
final class HotKeysOptions {
    private static final int KEYS_MAX = 64;
    private static final int SECONDS_MAX = 1_000_000;

    private final Call call;
    private int next = 2;
    private boolean cpu;
    private boolean net;
    private int count = 10;
    private int seconds;
    private int sampleRatio = 1;
    private @Nullable BitSet slots;

    private HotKeysOptions(Call call) {
        this.call = call;
    }

    static HotKeySession.Options parse(Call call) {
        return new HotKeysOptions(call).read();
    }

    private HotKeySession.Options read() {
        if (!takes("metrics")) {
            throw new CommandException("ERR METRICS parameter is required");
        }
        readMetrics();
        while (next < call.count()) {
            if (takes("count")) {
                count = number(1, KEYS_MAX, "COUNT must be between 1 and " + KEYS_MAX);
            } else if (takes("duration")) {
                seconds = number(1, SECONDS_MAX, "DURATION must be between 1 and " + SECONDS_MAX);
            } else if (takes("sample")) {
                sampleRatio = number(1, Integer.MAX_VALUE, "SAMPLE ratio must be positive");
            } else if (takes("slots")) {
                readSlots();
            } else {
                throw new CommandException("ERR syntax error");
            }
        }
        return new HotKeySession.Options(cpu, net, count, seconds * 1000L, sampleRatio, slots);
    }

    /** Moves past the next argument if it is this keyword and a value follows. */
    private boolean takes(String keyword) {
        boolean found = next + 1 < call.count() && call.is(next, keyword);
        next += found ? 1 : 0;
        return found;
    }

    private int number(int least, int most, String error) {
        return (int) Options.between(call, next++, least, most, "ERR " + error);
    }

    private void readMetrics() {
        int metrics = number(1, 2, "METRICS count must be > 0 and <= 2");
        if (next + metrics > call.count()) {
            throw new CommandException("ERR METRICS count does not match number of metric types provided");
        }
        for (int end = next + metrics; next < end; next++) {
            if (cpu && call.is(next, "cpu") || net && call.is(next, "net")) {
                throw new CommandException(
                        "ERR METRICS " + (call.is(next, "cpu") ? "CPU" : "NET") + " defined more than once!");
            }
            cpu |= call.is(next, "cpu");
            net |= call.is(next, "net");
        }
        if (!cpu && !net) {
            throw new CommandException("ERR METRICS no valid metrics passed. Supported: CPU|NET");
        }
    }

    private void readSlots() {
        Cluster cluster = call.server().cluster();
        if (cluster == null) {
            throw new CommandException("ERR SLOTS parameter cannot be used in non-cluster mode");
        }
        if (slots != null) {
            throw new CommandException("ERR SLOTS parameter already specified");
        }
        int named = number(1, Slots.COUNT, "SLOTS count must be between 1 and " + Slots.COUNT);
        if (next + named > call.count()) {
            throw new CommandException("ERR not enough slot numbers provided");
        }
        BitSet chosen = new BitSet();
        for (int n = 0; n < named; n++) {
            int slot = number(0, Slots.COUNT - 1, "Invalid or out of range slot");
            if (!cluster.view().has(slot)) {
                throw new CommandException("ERR slot " + slot + " not handled by this node");
            }
            if (chosen.get(slot)) {
                throw new CommandException("ERR duplicate slot number");
            }
            chosen.set(slot);
        }
        slots = chosen;
    }
}
