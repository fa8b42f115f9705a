package dev.torc.relay;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.cluster.FixedCluster;
import dev.torc.feed.Bookmark;
import dev.torc.feed.Feed;
import dev.torc.feed.HashRange;
import dev.torc.feed.RangeTarget;
import dev.torc.journal.Appender;
import dev.torc.journal.BadFrameException;
import dev.torc.journal.Effects;
import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;
import dev.torc.journal.FsyncPolicy;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalSettings;
import dev.torc.journal.PositionGoneException;
import dev.torc.memory.NativeBuffer;
import dev.torc.nearcache.OwnChanges;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.KeySelection;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node with real commands, a real key space and a real journal, but without sockets and a clock of its own. It keeps
 * its history, so that another node can go on from any point of it.
 */
final class SimulatedServer implements AutoCloseable {
    private static final long POSTPONED_NS_MAX = TimeUnit.MINUTES.toNanos(1);

    private static final JournalSettings JOURNAL = new JournalSettings(8 << 20, 1 << 20, 1 << 20, 0, 1, FsyncPolicy.NO);

    /** An effect, or the beginning of an epoch. */
    record Step(
            long timeMs, byte @Nullable [] effect, @Nullable Epoch epoch) {}

    final CommandFixture commands;
    final Keyspace keyspace;
    final Journal journal = Journal.inMemory(JOURNAL, 0, EpochTable.EMPTY, () -> {}, _ -> {});
    final List<Step> history = new ArrayList<>();
    final FixedCluster cluster;
    final SimulatedSsd ssd;
    final Client user;
    final Client relay;
    final Client peer;

    /** Whether a script keeps it from answering. */
    boolean isBusy;

    /** Brings its replica up to date, before a reply that waits for that. */
    Runnable confirm = () -> {};

    private final Appender appender = journal.appender();
    private final OwnChanges ownChanges;
    private final Function<String[], String> allShards;
    private String @Nullable [] forAllShards;
    private @Nullable String answerOfAll;

    /** Relays get no changes from before this position of the journal. */
    private long oldestKept;

    /** @param allShards runs a command on all shards, and returns a line of RESP without its end */
    SimulatedServer(ClusterView view, long seed, Function<String[], String> allShards) {
        this.commands = new CommandFixture(CommandFixture.ALL_COMMANDS, seed);
        this.keyspace = commands.keyspace();
        this.ssd = new SimulatedSsd(keyspace, commands::nowMs, seed);
        this.user = commands.newClient();
        this.relay = commands.newClient();
        this.peer = commands.newClient();
        this.ownChanges = new OwnChanges(commands.server());
        this.allShards = allShards;
        cluster = new FixedCluster(view);
        commands.server().settings().load("cluster-databases 16", _ -> "", _ -> false);
        commands.server().cluster(cluster);
        commands.server().process(new FakeProcess());
        commands.server().replication(replication());
        peer.forOneShard(true);
        keyspace.hold(Keyspace.Hold.REPLICA, true);
        keyspace.sink(appender);
        limitMemory(0, EvictionPolicy.ALLKEYS_LRU);
    }

    /** Does what a real server's wiring does with the settings for memory. */
    void limitMemory(long bytes, EvictionPolicy policy) {
        keyspace.memory().maxmemory(bytes);
        keyspace.memory().evictionPolicy(policy, 5, 10, 1, commands.nowMs());
    }

    /** Answers what regions ask of replication, and leaves the rest to a server's default. */
    private Replication replication() {
        ChangesSince changes = standIn(
                ChangesSince.class,
                (_, method, arguments) -> method.getName().equals("own")
                        ? ownChanges.since(
                                (Client) arguments[0], kept((String) arguments[1]), (int) arguments[2], journal)
                        : (Object) !keyspace.isHeld(Keyspace.Hold.REPLICA));
        AllShards shards = standIn(
                AllShards.class, (_, _, arguments) -> runEverywhere((Client) arguments[0], (List<?>) arguments[2]));
        return standIn(Replication.class, (_, method, arguments) -> switch (method.getName()) {
            case "changesSince" -> changes;
            case "allShards" -> shards;
            case "history" -> new Replication.History(journal.epochs().newest().toString(), "", -1, 0, -1, 0);
            default -> method.invoke(Replication.none(), arguments);
        });
    }

    /** Does what many writes do to a journal whose relay is away. */
    void overflowJournal() {
        oldestKept = journal.endPosition();
    }

    private String kept(String position) {
        Bookmark since = Bookmark.parse(position);
        return since.isIn(journal.epochs(), journal.endPosition()) && since.position() < oldestKept
                ? Home.NOWHERE
                : position;
    }

    private static <T> T standIn(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private AllShards.Result runEverywhere(Client client, List<?> words) {
        String answer = answerOfAll;
        answerOfAll = null;
        if (answer == null) {
            forAllShards = words.stream()
                    .map(word -> new String((byte[]) word, StandardCharsets.ISO_8859_1))
                    .toArray(String[]::new);
            Wait.begin(client, this).postpone();
            return new AllShards.Pending();
        }
        if (answer.startsWith(":")) {
            return new AllShards.Counted(Long.parseLong(answer.substring(1)));
        }
        return answer.startsWith("+") ? new AllShards.Done() : new AllShards.Failed(answer);
    }

    /** Becomes a primary. */
    void lead(Epoch epoch) {
        history.add(new Step(commands.nowMs(), null, epoch));
        journal.beginEpoch(epoch);
        keyspace.sink(change -> {
            history.add(new Step(commands.nowMs(), Effects.toArray(change), null));
            appender.changed(change);
        });
        keyspace.hold(Keyspace.Hold.REPLICA, false);
    }

    /** Takes over another node's history up to a length, as a replica or a restart does. */
    void follow(List<Step> other, int length) {
        keyspace.sink(null);
        for (Step step : other.subList(history.size(), length)) {
            history.add(step);
            if (step.epoch != null) {
                journal.beginEpoch(step.epoch);
                continue;
            }
            try (NativeBuffer effect = NativeBuffer.copyOf(step.effect)) {
                appender.changed(
                        new Effects().of(effect.address(), effect.size()).next());
                ChangeReplay.apply(
                        keyspace,
                        new Effects().of(effect.address(), effect.size()).next(),
                        new Key(),
                        commands.nowMs());
            }
        }
    }

    /** Replaces its data by a copy of an equal server, so that it knows only what a snapshot holds. */
    void reload(SimulatedServer saved) {
        keyspace.lockAll();
        keyspace.clear();
        keyspace.unlockAll();
        saved.copy(
                KeySelection.ALL,
                keyspace,
                change -> ChangeReplay.apply(keyspace, change, new Key(), commands.nowMs()));
    }

    /** Gives the changes of a copy of some keys to a consumer, by the real feed. */
    void copy(KeySelection keys, Keyspace target, Consumer<Change> to) {
        RangeTarget copy = new RangeTarget(target, keyspace.hasher().seed(), (change, _) -> to.accept(change));
        try (Feed feed = new Feed(journal, journal.endPosition())) {
            feed.copy(keyspace, keys, HashRange.of(keys.hashSlots()), (_, _, _, _) -> {}, (slice, _) -> {
                try {
                    copy.slice(slice.address(), slice.length(), commands.nowMs());
                } catch (BadFrameException e) {
                    throw new AssertionError(e);
                }
            });
        } catch (IOException | PositionGoneException e) {
            throw new AssertionError(e);
        }
    }

    /** Runs a command to its end. Words and the reply are Latin-1 text. */
    String run(Client by, String... words) {
        if (isBusy) {
            return "-BUSY a script runs\r\n";
        }
        String reply = commands.run(by, words);
        long sinceNs = System.nanoTime();
        while (by.postponed()) {
            String[] everywhere = forAllShards;
            forAllShards = null;
            if (everywhere != null) {
                answerOfAll = allShards.apply(everywhere);
            } else if (by == relay) {
                LockSupport.parkNanos(10_000); // another thread reads the journal
            }
            if (keyspace.memory().isFlushPending()) {
                keyspace.freeDiscarded(); // a write to a full server waits for this
            }
            if (System.nanoTime() - sinceNs > POSTPONED_NS_MAX) {
                throw new AssertionError("the command stays postponed: " + List.of(words));
            }
            by.resumed();
            reply = commands.run(by, words);
        }
        if (commands.endTurn(by)) {
            confirm.run();
        }
        return reply;
    }

    /** Does a slice of the background work. Returns whether a pattern needs more. */
    boolean tidy() {
        journal.runOnce(0);
        ssd.write();
        return !isBusy && PatternInvalidations.of(commands.server()).run(commands.nowMs());
    }

    @Override
    public void close() throws IOException {
        ownChanges.close();
        keyspace.sink(null);
        journal.close();
        ssd.close();
        commands.close();
    }
}
