package dev.torc.commands;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.TurnWrites;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.commands.execution.Dispatcher;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.commands.feature.server.PrefixesCommand;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import dev.torc.settings.Settings;
import dev.torc.store.Keyspace;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Commands run as an event loop runs them, on one thread and without a network: a real key space, dispatcher and
 * output, and a clock that stands still. Words and replies are Latin-1 text, a character a byte.
 *
 * <pre>
 * try (CommandFixture commands = new CommandFixture()) {
 *     assertThat(commands.run("set", "k", "v")).isEqualTo("+OK\r\n");
 *     commands.advance(10);
 * }
 * </pre>
 *
 * Closing it checks the whole key space.
 */
public final class CommandFixture implements AutoCloseable {
    /** The clock's time at first, Unix milliseconds. */
    public static final long START_MS = 1_700_000_000_000L;

    /** All commands. Fixtures share them, because reading their specs takes longer than most tests. */
    public static final CommandRegistry ALL_COMMANDS = CommandGroups.all();

    private static final long HEAP_BYTES = 2L << 30;
    private static final int LOOP_CHUNK = 256 << 10;
    private static final int PARTITIONS = 16;
    private static final int DATABASES = 16;

    private final Arena arena = Arena.ofShared();
    private final PageHeap pages;
    private final Keyspace keyspace;
    private final ServerState server;
    private final CommandStats stats;
    private final Reply reply;
    private final Call call;
    private final Dispatcher dispatcher;
    private final long loopChunk = arena.allocate(LOOP_CHUNK, 64).address();
    private final Map<Client, Output> outputs = new HashMap<>();
    private final Client client;
    private volatile long nowMs = START_MS;
    private volatile long wallClockOffsetMs;

    private long nextClientId = 1;
    private boolean grouping;
    private long clockReadings;
    private WriteLog log = WriteLog.NONE;

    /** Creates a server with all commands. */
    public CommandFixture() {
        this(ALL_COMMANDS);
    }

    public CommandFixture(CommandRegistry registry) {
        this(registry, 1);
    }

    /** @param seed decides the hashes of keys and the tokens of leases */
    public CommandFixture(CommandRegistry registry, long seed) {
        this(registry, seed, HEAP_BYTES);
    }

    /** @param heapBytes the most memory that the system gives */
    CommandFixture(CommandRegistry registry, long seed, long heapBytes) {
        pages = new PageHeap(heapBytes);
        SplittableRandom random = new SplittableRandom(seed);
        keyspace = new Keyspace(PARTITIONS, DATABASES, pages, random::nextLong, nowMs);
        server = new ServerState(
                keyspace, registry, new Settings("/"), world(random), LoggerFactory.getLogger(CommandFixture.class));
        server.persistence(new NoPersistence(nowMs));
        stats = LoopStats.of(server).add();
        reply = new Reply(stats);
        call = new Call(server, reply);
        dispatcher = new Dispatcher(server, call, stats, new Groups());
        client = newClient();
    }

    /** Whether changes made now belong to the running command's group in the journal. */
    public boolean isGrouping() {
        return grouping;
    }

    /** Returns the call of the fixture's only event loop. */
    public Call call() {
        return call;
    }

    /** Returns how often the server has read its clock of nanoseconds. */
    public long clockReadings() {
        return clockReadings;
    }

    /** Sets the journal that the dispatcher uses from now on. */
    public void log(WriteLog to) {
        log = to;
    }

    private final class Groups implements WriteLog {
        @Override
        public boolean hasRoomFor(long bytes) {
            return log.hasRoomFor(bytes);
        }

        @Override
        public boolean isComplete() {
            return log.isComplete();
        }

        @Override
        public void beginGroup() {
            log.beginGroup();
            grouping = true;
        }

        @Override
        public void endGroup() {
            grouping = false;
            log.endGroup();
        }

        @Override
        public boolean guardsReads() {
            return log.guardsReads();
        }

        @Override
        public void sawAll() {
            log.sawAll();
        }
    }

    private ServerState.World world(SplittableRandom random) {
        return new ServerState.World() {
            @Override
            public long nanoTime() {
                clockReadings++;
                return (bootTimeMs() - START_MS) * 1_000_000;
            }

            @Override
            public long bootTimeMs() {
                return nowMs - wallClockOffsetMs;
            }

            @Override
            public long wallMs() {
                return nowMs;
            }

            @Override
            public long random() {
                synchronized (random) {
                    return random.nextLong();
                }
            }
        };
    }

    // ---- running

    /** Runs a command for the fixture's own client. Returns its reply's bytes, or "". */
    public String run(String... words) {
        return run(client, words);
    }

    /** Runs a command for any client. */
    public String run(Client by, String... words) {
        try (Prepared prepared = prepare(by, words)) {
            return text(prepared.execute());
        }
    }

    /** Runs a command, and again each time that another thread resumes its postponed client. Needs a process. */
    public String runToEnd(Client by, String... words) {
        String text = run(by, words);
        while (by.postponed()) {
            while (!((FakeConnection) by.connection()).takeResumed()) {
                LockSupport.parkNanos(20_000);
            }
            by.resumed();
            text = run(by, words);
        }
        return text;
    }

    /** Runs commands as one batch, until the client has to wait. Returns all their replies. */
    public String runBatch(Client by, List<String[]> batch) {
        StringBuilder replies = new StringBuilder();
        dispatcher.beginBatch();
        for (int i = 0; i < batch.size() && !by.isStopped(); i++) {
            try (Prepared prepared = prepare(by, batch.get(i))) {
                replies.append(text(prepared.executeInBatch()));
            }
        }
        stats.endBatch(0);
        return replies.toString();
    }

    /** Returns the reply to a client whose command has waited; "" while it waits. */
    public String heard(Client by) {
        Output output = outputs.computeIfAbsent(by, c -> new Output(new ArenaPool()));
        output.attach(loopChunk, LOOP_CHUNK);
        reply.begin(output, by.protocol());
        dispatcher.goOn(by, nowMs);
        return text(output);
    }

    /** Ends a client's turn. Returns whether a session would hold its replies until replicas have confirmed them. */
    public boolean endTurn(Client of) {
        return TurnWrites.of(call).end(of);
    }

    /** Ends waits whose time is over, as an event loop does each few milliseconds. */
    public void endWaits() {
        dispatcher.endWaits();
    }

    /** Disconnects a client. */
    public void disconnect(Client gone) {
        dispatcher.forget(gone);
        server.clients().remove(gone);
    }

    private static String text(Output output) {
        StringBuilder text = new StringBuilder();
        while (output.pieceLength() > 0) {
            text.append(Memory.toLatin1(output.pieceAddress(), output.pieceLength()));
            output.sent(output.pieceLength());
        }
        output.detach();
        return text.toString();
    }

    /** Prepares a command that is to run many times, for tests of its cost. */
    public Prepared prepare(String... words) {
        return prepare(client, words);
    }

    private Prepared prepare(Client by, String... words) {
        return new Prepared(by, words);
    }

    /** A command whose words are in memory already. */
    public final class Prepared implements AutoCloseable {
        private final Arena words = Arena.ofConfined();
        private final Client by;
        private final Output output;
        private final long[] addresses;
        private final int[] lengths;

        private Prepared(Client by, String... text) {
            this.by = by;
            this.output = outputs.computeIfAbsent(by, c -> new Output(new ArenaPool()));
            addresses = new long[text.length];
            lengths = new int[text.length];
            // One behind the other, as they come from a client.
            long next = words.allocate(Stream.of(text).mapToLong(String::length).sum() + text.length)
                    .address();
            for (int i = 0; i < text.length; i++) {
                byte[] word = text[i].getBytes(StandardCharsets.ISO_8859_1);
                addresses[i] = next;
                lengths[i] = word.length;
                Memory.copy(word, 0, next, word.length);
                next += word.length + 1L;
            }
        }

        /** Runs the command and drops its reply. Allocates nothing itself, as long as the reply is short. */
        public void run() {
            execute();
            while (output.pieceLength() > 0) {
                output.sent(output.pieceLength());
            }
            output.detach();
        }

        private Output execute() {
            CommandSpec spec = begin();
            dispatcher.run(by, spec, hashOfKey(spec), nowMs);
            stats.endBatch(0);
            return output;
        }

        private Output executeInBatch() {
            CommandSpec spec = begin();
            dispatcher.runInBatch(by, spec, hashOfKey(spec), (int) call.requestBytes(), nowMs);
            return output;
        }

        private @Nullable CommandSpec begin() {
            output.attach(loopChunk, LOOP_CHUNK);
            reply.begin(output, by.protocol());
            call.arguments(addresses, lengths, 0, addresses.length);
            return dispatcher.resolve();
        }

        private long hashOfKey(@Nullable CommandSpec spec) {
            return spec != null && dispatcher.hasOneKey(spec) ? call.hash(spec.firstKey()) : 0;
        }

        @Override
        public void close() {
            words.close();
        }
    }

    // ---- surroundings

    /** Returns the client of {@link #run(String...)}. */
    public Client client() {
        return client;
    }

    /** Connects another client: logged in, in database 0, with a {@link FakeConnection}. */
    public Client newClient() {
        Client added = new Client(nextClientId++, new FakeConnection(), nowMs);
        added.authenticated(true);
        server.clients().add(added, Long.MAX_VALUE);
        return added;
    }

    public ServerState server() {
        return server;
    }

    public Keyspace keyspace() {
        return keyspace;
    }

    public CommandStats stats() {
        return stats;
    }

    /** Unix milliseconds. */
    public long nowMs() {
        return nowMs;
    }

    /** Sets the wall clock forward or back. The monotonic clocks stay. */
    public void stepWallClock(long ms) {
        wallClockOffsetMs = wallClockOffsetMs + ms;
        nowMs = nowMs + ms;
    }

    public void advance(long ms) {
        nowMs = nowMs + ms;
    }

    @Override
    public void close() {
        try {
            StoredIndexes.of(server).close();
            PrefixesCommand.stop(server);
            keyspace.check();
        } finally {
            pages.close();
            arena.close();
        }
    }
}
