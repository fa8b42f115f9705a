package dev.torc.commands.feature.stats;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.protocol.reply.Output;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One run of HOTKEYS: adds up the time and the bytes of commands by key. Each event loop writes a {@link Share} of its
 * own. Any thread may read the sums and stop the session.
 */
public final class HotKeySession {
    /** Longer names of keys are cut, so that the tables stay small. */
    private static final int NAME_MAX = 1024;

    /**
     * What HOTKEYS START asks for.
     *
     * @param count how many keys to show
     * @param durationMs 0: until it is stopped
     * @param sampleRatio one command in so many is added to its keys
     * @param slots null for all
     */
    public record Options(
            boolean cpu,
            boolean net,
            int count,
            long durationMs,
            int sampleRatio,
            @Nullable BitSet slots) {}

    /** The cost of some commands. */
    public static final class Cost {
        private long ns;
        private long bytes;

        private void add(long moreNs, long moreBytes) {
            ns += moreNs;
            bytes += moreBytes;
        }

        public long micros() {
            return ns / 1000;
        }

        public long bytes() {
            return bytes;
        }
    }

    /** The clock, in Unix milliseconds, and the processor time of the process at one moment. */
    public record Moment(long wallMs, long userMicros, long systemMicros) {}

    /** What one event loop has measured. */
    public final class Share {
        private final HotKeys byTime = new HotKeys();
        private final HotKeys byBytes = new HotKeys();
        private final Cost all = new Cost();
        private final Cost selected = new Cost();
        private final Cost sampled = new Cost();

        public Cost all() {
            return all;
        }

        /** Returns the cost of the commands on the selected slots. */
        public Cost selected() {
            return selected;
        }

        /** Returns the cost of those commands that were added to their keys. */
        public Cost sampled() {
            return sampled;
        }

        /** Adds a command. Its keys get equal parts of its cost. */
        private void add(Call call, long ns, long replyMark, KeySampler random) {
            KeyPositions keys = call.keys();
            if (keys.count() == 0) {
                all.add(ns, 0);
                return;
            }
            Output output = call.reply().output();
            long bytes = RequestSize.of(call) + (replyMark < 0 ? 0 : Math.max(0, output.mark() - replyMark));
            BitSet slots = options.slots;
            boolean isSelected = slots == null || slots.get(homeSlot(call, keys));
            boolean isSampled = isSelected && random.choose(options.sampleRatio) == 0;
            count(isSelected, isSampled, ns, bytes);
            for (int k = 0; isSampled && k < keys.count(); k++) {
                addKey(call, keys.position(k), ns / keys.count(), bytes / keys.count());
            }
            if (replyMark >= 0 && output.hasLongReplyBehind(replyMark)) {
                long[] hashes = IntStream.range(0, isSampled ? keys.count() : 0)
                        .mapToLong(k -> call.hash(keys.position(k)))
                        .toArray();
                output.whenLongReplyEnds(rest -> {
                    count(isSelected, isSampled, 0, rest);
                    Arrays.stream(hashes).forEach(hash -> byBytes.addIfThere(hash, rest / hashes.length));
                });
            }
        }

        private void count(boolean isSelected, boolean isSampled, long ns, long bytes) {
            all.add(ns, bytes);
            if (isSelected) {
                selected.add(ns, bytes);
            }
            if (isSampled) {
                sampled.add(ns, bytes);
            }
        }

        private void addKey(Call call, int i, long ns, long bytes) {
            int length = Math.min(call.length(i), NAME_MAX);
            if (options.cpu) {
                byTime.add(call.hash(i), call.db(), call.address(i), length, Math.max(1, ns));
            }
            if (options.net) {
                byBytes.add(call.hash(i), call.db(), call.address(i), length, Math.max(1, bytes));
            }
        }
    }

    private final ServerProcess process;
    private final Options options;
    private final Moment start;
    private final Map<KeySampler, Share> shares = new ConcurrentHashMap<>();
    private volatile @Nullable Moment end;

    HotKeySession(ServerProcess process, Options options, long nowMs) {
        this.process = process;
        this.options = options;
        this.start = moment(nowMs);
    }

    private static int homeSlot(Call call, KeyPositions keys) {
        return call.home(keys.position(0));
    }

    private Moment moment(long nowMs) {
        return new Moment(nowMs, process.userCpuMicros(), process.systemCpuMicros());
    }

    public Options options() {
        return options;
    }

    /** Whether the session still measures. It ends when somebody asks after its duration. */
    public boolean isActive(long nowMs) {
        if (end == null && options.durationMs > 0 && nowMs - start.wallMs >= options.durationMs) {
            stop(start.wallMs + options.durationMs);
        }
        return end == null;
    }

    synchronized void stop(long nowMs) {
        if (end == null) {
            end = moment(nowMs);
        }
    }

    /** Adds a command of the event loop that has this sampler. */
    void add(KeySampler loop, Call call, long ns, long replyMark) {
        Share share = shares.get(loop);
        if (share == null) {
            share = new Share();
            shares.put(loop, share);
        }
        share.add(call, ns, replyMark, loop);
    }

    public Moment start() {
        return start;
    }

    /** Returns the session's end, or the present while it is active. */
    public Moment end(long nowMs) {
        Moment known = end;
        return known != null ? known : moment(nowMs);
    }

    /** Returns the cost of all loops' commands of one kind. */
    public Cost sum(Function<Share, Cost> kind) {
        Cost sum = new Cost();
        shares.values().stream().map(kind).forEach(cost -> sum.add(cost.ns, cost.bytes));
        return sum;
    }

    /** Returns the keys with the most nanoseconds. */
    public List<HotKeys.Entry> byTime() {
        return HotKeys.hottest(shares.values().stream().map(share -> share.byTime))
                .limit(options.count)
                .toList();
    }

    public List<HotKeys.Entry> byBytes() {
        return HotKeys.hottest(shares.values().stream().map(share -> share.byBytes))
                .limit(options.count)
                .toList();
    }
}
