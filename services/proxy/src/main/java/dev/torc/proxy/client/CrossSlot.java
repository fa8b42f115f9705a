package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.feature.combinations.Coarsening;
import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.commands.feature.combinations.NamePattern;
import dev.torc.commands.feature.combinations.Refusals;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.topology.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports commands whose keys must be on one shard, but are not: to their client, in the metrics and the log, and to a
 * node, where {@code torc cluster status} finds them. One per proxy; thread-safe.
 */
final class CrossSlot {
    private static final Logger LOG = LoggerFactory.getLogger(CrossSlot.class);

    /** The most combinations in one report to a node, and in the log of one period. */
    private static final int MAX_COMBINATIONS = 16;

    /** The error is derived from at most so many keys of a command. */
    private static final int MAX_KEYS = 256;

    private static final long REPORT_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LOG_PERIOD_NS = TimeUnit.MINUTES.toNanos(1);

    private record Unreported(Combination latest, int count) {}

    private final LongAdder errors = new LongAdder();
    private final Map<String, Unreported> unreported = new HashMap<>();
    private final Set<String> logged = new HashSet<>();
    private long logPeriodStartNs;

    /** Returns the command's error. */
    static String report(Client client, CommandSpec spec, CommandWords words) {
        ClientLoop loop = client.loop();
        CrossSlot all = loop.proxy().crossSlot();
        all.errors.increment();
        if (!loop.placement().isCluster()) {
            return Errors.CROSS_SLOT.text();
        }
        if (spec.name().equals("copy") && namesOtherDatabase(client, words)) { // which no rule can cover
            return Errors.CROSS_SLOT.text() + " (expected: one hash tag). Use DUMP and RESTORE for other keys";
        }
        Combination refused = combination(client, spec, words);
        if (all.shouldLog(refused.id(), loop.nowNs())) {
            LOG.warn("CROSSSLOT for {}. To keep its keys on one shard, run: {}", refused.origin(), refused.remedy());
        }
        if (all.queue(refused)) {
            loop.later(REPORT_DELAY_NS, () -> all.tellNode(loop));
        }
        return Errors.CROSS_SLOT.text() + " (expected: one hash tag, or a placement rule). Run: " + refused.remedy();
    }

    private static boolean namesOtherDatabase(Client client, CommandWords words) {
        String own = Integer.toString(client.state().database);
        return IntStream.range(3, words.count() - 1).anyMatch(i -> words.is(i, "db") && !words.is(i + 1, own));
    }

    long count() {
        return errors.sum();
    }

    private static Combination combination(Client client, CommandSpec spec, CommandWords words) {
        KeyPositions keys = words.keys(spec);
        List<NamePattern> patterns = new ArrayList<>();
        for (int i = 0; i < Math.min(keys.count(), MAX_KEYS); i++) {
            int key = keys.position(i);
            patterns.add(Refusals.patternOf(words.address(key), words.length(key)));
        }
        ClientState state = client.state();
        Combination all = new Combination(
                state.database,
                Need.ONE_SHARD,
                patterns.isEmpty() ? List.of(NamePattern.ALL) : patterns,
                spec.name().toUpperCase(Locale.ROOT),
                Combination.client(
                        client.connection().remoteAddress(),
                        state.name,
                        state.login().user(),
                        state.library));
        return Coarsening.fit(all, Refusals.MAX_PATTERNS);
    }

    private synchronized boolean shouldLog(String id, long nowNs) {
        if (logged.isEmpty() || nowNs - logPeriodStartNs >= LOG_PERIOD_NS) {
            logged.clear();
            logPeriodStartNs = nowNs;
        }
        return logged.size() < MAX_COMBINATIONS && logged.add(id);
    }

    /** Returns whether the caller must schedule a report. */
    private synchronized boolean queue(Combination refused) {
        boolean isFirst = unreported.isEmpty();
        int before = unreported.get(refused.id()) instanceof Unreported known ? known.count : 0;
        if (before > 0 || unreported.size() < MAX_COMBINATIONS) {
            unreported.put(refused.id(), new Unreported(refused, before + 1));
        }
        return isFirst;
    }

    private synchronized List<Unreported> takeUnreported() {
        List<Unreported> taken = List.copyOf(unreported.values());
        unreported.clear();
        return taken;
    }

    /** A lost report is not repeated: the log and the metrics have it, and the next error makes another. */
    private void tellNode(ClientLoop loop) {
        List<Unreported> reports = takeUnreported();
        List<Shard> shards = loop.placement().shards();
        NodeLink link = shards.isEmpty()
                ? null
                : loop.links().shared(shards.getFirst().primary(), LinkKind.of(false, false, 0));
        if (link == null) {
            return;
        }
        for (Unreported each : reports) {
            List<String> words = new ArrayList<>(List.of(
                    "TORC",
                    "COMBINATIONS",
                    "REPORT",
                    Integer.toString(each.latest.db()),
                    Integer.toString(each.count),
                    each.latest.command(),
                    each.latest.client()));
            each.latest.keys().forEach(key -> words.add(key.encoded()));
            link.ask(words, _ -> {}, _ -> {});
        }
    }
}
