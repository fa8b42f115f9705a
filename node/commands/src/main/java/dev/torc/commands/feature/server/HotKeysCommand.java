package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.feature.stats.HotKeySession;
import dev.torc.commands.feature.stats.HotKeySession.Cost;
import dev.torc.commands.feature.stats.HotKeySession.Moment;
import dev.torc.commands.feature.stats.HotKeySession.Share;
import dev.torc.commands.feature.stats.HotKeyTracking;
import dev.torc.commands.feature.stats.HotKeys;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.hashing.Slots;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;

/** HOTKEYS: measures for a while which keys take the most time and bytes. */
final class HotKeysCommand {
    private final Call call;
    private final Reply reply;
    private final HotKeySession session;
    private final HotKeySession.Options options;

    /** The fields of the reply, each with the code that writes its value. */
    private final Map<String, Runnable> fields = new LinkedHashMap<>();

    private HotKeysCommand(Call call, HotKeySession session) {
        this.call = call;
        this.reply = call.reply();
        this.session = session;
        this.options = session.options();
    }

    static void register(CommandRegistry.Builder commands) {
        commands.on("hotkeys|start", HotKeysCommand::start)
                .on("hotkeys|stop", HotKeysCommand::stop)
                .on("hotkeys|reset", HotKeysCommand::reset)
                .on("hotkeys|get", HotKeysCommand::get);
    }

    private static void start(Call call) {
        HotKeySession.Options options = HotKeysOptions.parse(call);
        if (HotKeyTracking.of(call.server()).start(options, call.nowMs())) {
            call.reply().ok();
        } else {
            call.reply().error("ERR hotkey tracking session already in progress");
        }
    }

    private static void stop(Call call) {
        if (HotKeyTracking.of(call.server()).stop(call.nowMs())) {
            call.reply().ok();
        } else {
            call.reply().nullValue();
        }
    }

    private static void reset(Call call) {
        if (HotKeyTracking.of(call.server()).reset(call.nowMs())) {
            call.reply().ok();
        } else {
            call.reply().error("ERR hotkey tracking session in progress, stop tracking first");
        }
    }

    private static void get(Call call) {
        HotKeySession session = HotKeyTracking.of(call.server()).session();
        if (session == null) {
            call.reply().nullValue();
        } else {
            new HotKeysCommand(call, session).show();
        }
    }

    private void show() {
        number("tracking-active", session.isActive(call.nowMs()) ? 1 : 0);
        number("sample-ratio", options.sampleRatio());
        fields.put("selected-slots", this::slots);
        costs("", "-us", Cost::micros);
        costs("net-bytes-", "", Cost::bytes);
        Moment start = session.start();
        Moment end = session.end(call.nowMs());
        number("collection-start-time-unix-ms", start.wallMs());
        number("collection-duration-ms", Math.max(0, end.wallMs() - start.wallMs()));
        if (options.cpu()) {
            number("total-cpu-time-user-ms", (end.userMicros() - start.userMicros()) / 1000);
            number("total-cpu-time-sys-ms", (end.systemMicros() - start.systemMicros()) / 1000);
        }
        if (options.net()) {
            number("total-net-bytes", session.sum(Share::sampled).bytes());
        }
        if (options.cpu()) {
            fields.put("by-cpu-time-us", () -> keys(session.byTime(), 1000));
        }
        if (options.net()) {
            fields.put("by-net-bytes", () -> keys(session.byBytes(), 1));
        }
        reply.array(1);
        reply.map(fields.size());
        fields.forEach((name, value) -> {
            reply.bulk(name);
            value.run();
        });
    }

    private void number(String name, long value) {
        fields.put(name, () -> reply.integer(value));
    }

    private void costs(String prefix, String suffix, ToLongFunction<Cost> figure) {
        if (options.slots() != null && options.sampleRatio() > 1) {
            number(
                    prefix + "sampled-commands-selected-slots" + suffix,
                    figure.applyAsLong(session.sum(Share::sampled)));
        }
        if (options.slots() != null) {
            number(prefix + "all-commands-selected-slots" + suffix, figure.applyAsLong(session.sum(Share::selected)));
        }
        number(prefix + "all-commands-all-slots" + suffix, figure.applyAsLong(session.sum(Share::all)));
    }

    private void keys(List<HotKeys.Entry> entries, long unit) {
        reply.array(2L * entries.size());
        for (HotKeys.Entry entry : entries) {
            reply.bulk(entry.key());
            reply.integer(Math.ceilDiv(entry.certain(), unit));
        }
    }

    /** Writes ranges of slots. A range of one slot has one number. */
    private void slots() {
        BitSet slots = Objects.requireNonNullElseGet(options.slots(), this::ownSlots);
        int[] firsts =
                slots.stream().filter(slot -> slot == 0 || !slots.get(slot - 1)).toArray();
        reply.array(firsts.length);
        for (int first : firsts) {
            int last = slots.nextClearBit(first) - 1;
            reply.array(first == last ? 1 : 2);
            reply.integer(first);
            if (first != last) {
                reply.integer(last);
            }
        }
    }

    private BitSet ownSlots() {
        Cluster cluster = call.server().cluster();
        BitSet slots = new BitSet();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            slots.set(slot, cluster == null || cluster.view().has(slot));
        }
        return slots;
    }
}
