package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.InnerCommands;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.survey.LoadSurvey;
import dev.torc.commands.feature.tracking.ClientTracking;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.settings.ShieldRule;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.nio.charset.StandardCharsets;

/**
 * Decides what a reader of a string or a JSON document gets: the value, a miss, or a wait for another client's load.
 * Commands call it with the key's partition locked.
 *
 * <p>Transactions, scripts and clients that WATCH always see what is there, at once. They may build on a miss. So do
 * clients with NO-TOUCH, which look at the cache and load nothing.
 */
public final class ShieldedReads {
    /** A refresh takes at most this share of a value's life, so that it costs less than half as many loads again. */
    static final double EARLY_SHARE_MAX = 0.3;

    /** How often a proxy asks again during the time within which nearly all loads end. */
    private static final int ATTEMPTS_PER_LOAD = 16;

    private static final long PAUSE_MS_MIN = 2;

    private static final NativeBuffer JSON_SET =
            NativeBuffer.permanent(8).put(0, "json.set".getBytes(StandardCharsets.US_ASCII));

    private ShieldedReads() {}

    /**
     * Returns the record that a reader is to see, or 0 for a miss. It may postpone the client, whose reply is then
     * dropped. A proxy gets an error instead, so the command must not have replied yet if it may wait.
     *
     * @param record what the reader has found; the look-up has counted
     * @param mayWait false if the command reads several keys. Two such commands could wait for each other's loads
     */
    public static long filter(Call call, Key key, long record, boolean mayWait) {
        return filter(call, key, record, Record.STRING, mayWait);
    }

    /**
     * Filters a record like {@link #filter(Call, Key, long, boolean)}, for a reader of strings or of JSON documents.
     *
     * @param type the type that the reader expects. Other values are never refreshed
     */
    public static long filter(Call call, Key key, long record, int type, boolean mayWait) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        if (shield == null) {
            if (record == 0) {
                LoadSurvey.missed(call, key);
            }
            return record;
        }
        ProxyReads ofProxy = Reader.proxyReads(call.client());
        if (record != 0 && ofProxy != ProxyReads.MISSED) {
            return hit(call, shield, key, record, type, ofProxy == ProxyReads.AGAIN || ofProxy == ProxyReads.LAST);
        }
        ActiveRule rule = shield.ruleOf(key);
        if (rule == null) {
            LoadSurvey.missed(call, key);
        } else if (ofProxy != null) {
            missOfProxy(call, shield, key, rule, ofProxy, mayWait);
        } else {
            miss(call, shield, key, rule, mayWait);
        }
        return 0;
    }

    /** Notes a miss that a load may follow, for commands whose reply the shield leaves alone. */
    public static void missed(Call call, Key key) {
        filter(call, key, 0, false);
    }

    /**
     * Finds a key for EXISTS, TTL or TYPE, whose reply must agree with the same caller's GET. That may use another
     * connection of a pool, so a key that was seen gets no early miss, and a key with an early miss is not seen.
     */
    public static long probe(Call call, Key key) {
        long record = call.findMetadata(key, Access.INSPECT);
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ActiveRule rule = shield == null || onlyObserves(call.client()) ? null : shield.ruleOf(key);
        if (shield == null || rule == null) {
            return record;
        }
        long nowMs = shield.shield.nowMs();
        if (record == 0) {
            ShieldedKey missing = shield.open(call.db(), key, rule, nowMs);
            missing.hiddenFromProbe(nowMs);
            missing.foundMissing(true, nowMs);
            return 0;
        }
        ShieldedKey known = shield.find(call.db(), key.hash());
        if (known != null && known.isRefreshing(record) && known.readers.isUnderWay(nowMs) && allowsEarlyMiss(call)) {
            known.hiddenFromProbe(nowMs);
            return 0;
        }
        shield.probed.raise(key.hash(), nowMs + ShieldRule.WITHIN_MS, nowMs);
        return record;
    }

    /**
     * Notes a KEYS or SCAN. Its client may delete what it finds, and overlook a key that is being verified.
     *
     * @param pattern the argument with the pattern, or 0
     */
    public static void listed(Call call, int pattern) {
        Shield shield = Shield.of(call.server());
        if (shield.isOn() && !onlyObserves(call.client())) {
            byte[] glob = pattern == 0 ? new byte[] {'*'} : Memory.toArray(call.address(pattern), call.length(pattern));
            shield.rules().stream()
                    .filter(rule -> rule.mayOverlap(glob))
                    .forEach(rule -> rule.listedMs = shield.nowMs());
        }
    }

    /**
     * Lets an MGET of several keys wait, once, for a load that the shield has caused. It has opened no load yet, so
     * nobody waits for it in turn. Returns whether it is postponed.
     */
    public static boolean awaitsForcedLoad(Call call) {
        if (PartitionShield.of(call.partition(call.key(1))) == null
                || Reader.find(call.client()) instanceof Reader reader && reader.hasWaited()) {
            return false;
        }
        for (int i = 1; i < call.count(); i++) {
            Key key = call.key(i);
            if (PartitionShield.of(call.partition(key)) instanceof PartitionShield shield
                    && shield.find(call.db(), key.hash()) instanceof ShieldedKey known
                    && known.state.isForced()
                    && known.state.isLoading()
                    && call.findMetadata(key, Access.PEEK) == 0
                    && waits(call, shield, key, known, 0, shield.shield.nowMs())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the expiry time that a client sees. Tools that copy or cache a value need its deadline. */
    public static long expireAtMs(Call call, long record) {
        long layout = Record.layout(record);
        return Record.extension(record, layout) != 0 && !onlyObserves(call.client())
                ? ProvisionalMark.clientExpireAtMs(record)
                : Record.expireAtMs(record, layout);
    }

    /**
     * Returns whether a client has NO-TOUCH on, here or at its proxy. A proxy also asks for the TTL of the hot keys
     * that it tracks, precisely so that they can be refreshed early.
     */
    static boolean onlyObserves(Client client) {
        ProxyReads reads = Reader.proxyReads(client);
        return client.noTouch()
                || reads == ProxyReads.EXACT
                || reads != null && reads != ProxyReads.WATCHED && ClientTracking.of(client) != null;
    }

    // ---- hits

    private static long hit(
            Call call, PartitionShield shield, Key key, long record, int type, boolean hasWaitedAtProxy) {
        long expireAtMs = Record.expireAtMs(record, Record.layout(record));
        boolean isAgeing = expireAtMs != Record.NEVER
                && (expireAtMs - call.nowMs()) * EARLY_SHARE_MAX <= shield.shield.longestWindowMs();
        Reader reader = Reader.find(call.client());
        boolean hasWaited = hasWaitedAtProxy || reader != null && reader.takeGiveUpMs(key.hash()) != 0;
        ActiveRule rule = isAgeing || hasWaited ? shield.ruleOf(key) : null;
        if (rule == null || Record.type(record) != type) {
            return record;
        }
        if (hasWaited) {
            rule.count(Counter.SAVED_LOADS);
            if (shield.find(call.db(), key.hash()) instanceof ShieldedKey known && !known.beganWithProbe) {
                rule.history.waitsSaved(1);
            }
            return record;
        }
        return refreshes(call, shield, key, type, rule, expireAtMs) ? 0 : record;
    }

    /**
     * Returns whether this reader is to load the value again. The first reader near the value's end only sets the time
     * for that, so a key that is seldom read just expires.
     */
    private static boolean refreshes(
            Call call, PartitionShield shield, Key key, int type, ActiveRule rule, long expireAtMs) {
        if (shield.find(call.db(), key.hash()) instanceof ShieldedKey provisional) {
            long nowMs = shield.shield.nowMs();
            long windowEndMs = provisional.state.provisionalUntilMs(nowMs);
            if (windowEndMs != 0) {
                boolean isReload =
                        nowMs + rule.history.longestMs() < windowEndMs && provisional.isWorthReloading(nowMs);
                boolean misses = (isReload || nowMs > windowEndMs)
                        && rule.history.leadMs() > 0
                        && allowsEarlyMiss(call)
                        && missesEarly(call, shield, key, type, rule, expireAtMs);
                if (misses && isReload) {
                    provisional.state.spend();
                }
                return misses;
            }
            if (provisional.state.isUnverified() && expireAtMs - call.nowMs() < provisional.graceMs()) {
                return allowsEarlyMiss(call) && missesEarly(call, shield, key, type, rule, expireAtMs);
            }
        }
        long leadMs = (long) ((expireAtMs - call.nowMs()) * EARLY_SHARE_MAX);
        if (leadMs >= Math.min(rule.history.leadMs(), rule.windowMs()) || !allowsEarlyMiss(call)) {
            return false;
        }
        long nowMs = shield.shield.nowMs();
        ShieldedKey known = shield.open(call.db(), key, rule, nowMs);
        if (known.expireAtMs != expireAtMs) {
            known.expireAtMs = expireAtMs;
            known.refreshAtMs = expireAtMs - leadMs;
            known.isRefreshing = false;
            return false;
        }
        return call.nowMs() >= known.refreshAtMs && missesEarly(call, shield, key, type, rule, expireAtMs);
    }

    /** Opens a load of a value that is due for a refresh, unless this is the wrong moment or the wrong reader. */
    private static boolean missesEarly(
            Call call, PartitionShield shield, Key key, int type, ActiveRule rule, long expireAtMs) {
        long nowMs = shield.shield.nowMs();
        ShieldedKey known = shield.open(call.db(), key, rule, nowMs);
        boolean wouldBeDropped =
                !rule.isAdaptive() && known.loads.isOutdated(nowMs) || shield.isHeldOff(call.db(), key, rule, nowMs);
        if (known.readers.isUnderWay(nowMs)
                || wouldBeDropped
                || shield.probed.holds(key.hash(), nowMs)
                || !mayStore(call, key, type)) {
            return false;
        }
        known.expireAtMs = expireAtMs;
        known.isRefreshing = true;
        rule.history.refreshBegun();
        rule.count(Counter.EARLY_REFRESHES);
        open(call, key, known, nowMs);
        return true;
    }

    /** Returns whether the client's user may SET or JSON.SET a key. One that may only read cannot refresh it. */
    private static boolean mayStore(Call call, Key key, int type) {
        int skipped = type == Record.STRING ? "json.".length() : 0;
        long[] addresses = {JSON_SET.address() + skipped, key.address(), key.address(), key.address()};
        int[] lengths = {(int) JSON_SET.size() - skipped, key.length(), 0, 0};
        int count = type == Record.STRING ? 3 : 4;
        return call.inner().permission(addresses, lengths, count) != InnerCommands.Permission.DENIED;
    }

    // ---- misses

    private static void miss(Call call, PartitionShield shield, Key key, ActiveRule rule, boolean mayWait) {
        long nowMs = shield.shield.nowMs();
        ShieldedKey known = shield.open(call.db(), key, rule, nowMs);
        Client client = call.client();
        Reader reader = Reader.find(client);
        long giveUpMs = reader == null ? 0 : reader.takeGiveUpMs(key.hash());
        if (mayWait && waits(call, shield, key, known, giveUpMs, nowMs)) {
            call.partition(key).forgetMiss(call.db(), key);
            return;
        }
        if (giveUpMs != 0) {
            Reader.of(client).gaveUp(nowMs);
            rule.count(Counter.VAIN_WAITS);
            if (!Reader.of(client).isShared() && (nowMs >= giveUpMs || known.readers.isOverdue(nowMs))) {
                known.readers.timedOut(rule.history);
            }
        }
        known.isRefreshing = false;
        open(call, key, known, nowMs);
    }

    private static void missOfProxy(
            Call call, PartitionShield shield, Key key, ActiveRule rule, ProxyReads reads, boolean mayWait) {
        boolean mayAskAgain = mayWait && call.mayWait() && (reads == ProxyReads.FIRST || reads == ProxyReads.AGAIN);
        if (mayAskAgain && call.client().readOnly()) {
            throw askAgain(call, key, AskAgain.AT_PRIMARY); // only a primary sees loads end
        }
        long nowMs = shield.shield.nowMs();
        ShieldedKey known = shield.open(call.db(), key, rule, nowMs);
        if (mayAskAgain
                && known.readers.isWorthWaiting(0, reads == ProxyReads.AGAIN, rule.history, nowMs)
                && !shield.isHeldOff(call.db(), key, rule, nowMs)
                && !shield.lacksGuessCredit(known)
                && allowsEarlyMiss(call)) {
            known.readers.addAtProxy();
            if (reads == ProxyReads.FIRST) {
                known.readerWaits();
            }
            long atMostMs = longestWaitMs(rule);
            throw askAgain(call, key, new AskAgain(Math.max(PAUSE_MS_MIN, atMostMs / 2 / ATTEMPTS_PER_LOAD), atMostMs));
        }
        if (reads == ProxyReads.AGAIN || reads == ProxyReads.LAST) {
            rule.count(Counter.VAIN_WAITS);
            if (reads == ProxyReads.LAST || known.readers.isOverdue(nowMs)) {
                known.readers.timedOut(rule.history);
            }
        }
        known.isRefreshing &= reads == ProxyReads.MISSED;
        open(call, key, known, nowMs);
    }

    private static CommandException askAgain(Call call, Key key, AskAgain advice) {
        call.partition(key).forgetMiss(call.db(), key);
        return new CommandException(advice.text());
    }

    /** A reader may have to sit through an outdated load, and then through the next one. */
    private static long longestWaitMs(ActiveRule rule) {
        return Math.min(2 * rule.history.longestMs(), LoadHistory.WAIT_MS_MAX);
    }

    /** Postpones a reader if it can wait and that is worthwhile. {@code giveUpMs} is 0 unless it has waited before. */
    private static boolean waits(
            Call call, PartitionShield shield, Key key, ShieldedKey known, long giveUpMs, long nowMs) {
        Client client = call.client();
        Reader reader = Reader.find(client);
        boolean waits = (reader == null || reader.mayWait(nowMs))
                && (giveUpMs == 0 || nowMs < giveUpMs)
                && known.readers.isWorthWaiting(client.id(), giveUpMs != 0, known.rule.history, nowMs)
                && !ReplicaMisses.areOnReplica(call)
                && !shield.isHeldOff(call.db(), key, known.rule, nowMs)
                && !shield.lacksGuessCredit(known)
                && allowsEarlyMiss(call)
                && client.connection().hasOneRequest();
        if (!waits) {
            return false;
        }
        long atMostUntilMs = giveUpMs == 0 ? nowMs + longestWaitMs(known.rule) : giveUpMs;
        if (giveUpMs == 0) {
            known.readerWaits();
        }
        Reader.of(client).await(known, atMostUntilMs, nowMs, call.server()::nanoTime);
        return true;
    }

    private static void open(Call call, Key key, ShieldedKey known, long nowMs) {
        known.missed(Reader.idOf(call.client()), call.keyspace().invalidations().last(), nowMs);
        ReplicaMisses.opened(call, key, known);
        LoadSurvey.missed(call, key);
    }

    /** Returns whether the client may get another reply than the present one: a later value, or an early miss. */
    private static boolean allowsEarlyMiss(Call call) {
        Client client = call.client();
        return call.mayWait()
                && !client.noTouch()
                && !(Reader.proxyReads(client) instanceof ProxyReads reads && reads.isExact())
                && WatchedKeys.count(client) == 0;
    }
}
