package dev.torc.server.session;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.TurnWrites;
import dev.torc.commands.call.client.Mailbox;
import dev.torc.commands.execution.Dispatcher;
import dev.torc.commands.feature.caching.ScriptInvalidations;
import dev.torc.commands.feature.cluster.KeyspaceReads;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.shield.ReplicaMisses;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.commands.feature.stats.LoopTraffic;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.persistence.DiskPersistence;
import dev.torc.persistence.LoopLog;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.request.RequestLimits;
import dev.torc.protocol.request.RequestParser;
import dev.torc.protocol.request.Requests;
import dev.torc.server.hosting.FrameLink;
import dev.torc.settings.NetworkSettings;
import dev.torc.store.SsdTier;
import dev.torc.store.ssd.Fetcher;
import dev.torc.store.ssd.LoopFetcher;
import dev.torc.transport.EventLoop;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the sessions of one event loop share, so that an idle connection owns next to nothing: read buffer, reply
 * buffer, parsed requests, dispatcher. Belongs to the loop's thread.
 */
final class LoopContext {
    /** Bytes of one read: what a deep pipeline of small requests brings between two polls. */
    static final int READ_BYTES = 64 << 10;

    /** Bytes of one read from a client that sends large values, so that most of them need no buffer of their own. */
    static final int LARGE_READ_BYTES = 256 << 10;

    private static final int REPLY_BYTES = 256 << 10;

    final EventLoop loop;
    final ServerState server;
    final NetworkSettings network;
    final NetworkMemory memory;
    final NetworkMemory.Budget budget;
    final ClientEviction eviction;
    final NativeBuffer readBuffer;
    final NativeBuffer replyBuffer;
    final int replyCapacity = REPLY_BYTES;
    final Requests requests = new Requests(Batch.COMMANDS_MAX);
    final RequestParser parser = new RequestParser(requests);
    final CommandStats stats;
    final LoopTraffic traffic;
    final Call call;
    final Reply reply;
    final Dispatcher dispatcher;
    final Batch batch;
    final Set<Session> sessions = new LinkedHashSet<>();

    final Mailbox mailbox;
    final BusyLoops busyLoops;
    final SessionFactory factory;

    private final @Nullable LoopClock clock;
    final LoopLog log;
    final HeldReplies held;
    final CommitFence fence;
    final TurnNeeds needs;
    final KeyspaceReads keyspaceReads;
    final ScriptInvalidations scriptInvalidations;
    final ReplicaMisses misses;
    private RequestLimits limits = RequestLimits.DEFAULT;
    private @Nullable MemcachedRunner memcached;
    private @Nullable Fetcher fetcher;
    private HostLink.@Nullable Buffers linkBuffers;

    LoopContext(
            EventLoop loop,
            ServerState server,
            NetworkMemory.Budget budget,
            ClientEviction eviction,
            PageHeap pages,
            DiskPersistence persistence,
            SessionFactory factory) {
        this.factory = factory;
        this.busyLoops = factory.busyLoops;
        this.loop = loop;
        this.server = server;
        this.clock = server.isRealTime() ? new LoopClock(server::wallMs, System::nanoTime) : null;
        this.network = server.settings().network;
        this.memory = new NetworkMemory(pages, budget);
        this.budget = budget;
        this.eviction = eviction;
        this.readBuffer = NativeBuffer.permanent(LARGE_READ_BYTES);
        this.replyBuffer = NativeBuffer.permanent(REPLY_BYTES);
        this.mailbox = new Mailbox(loop, loop::inLoop, server.mail());
        this.stats = LoopStats.of(server).add();
        this.traffic = stats.traffic();
        this.reply = new Reply(stats);
        this.call = new Call(server, reply);
        this.log = persistence.newLoopLog();
        this.held = HeldReplies.create(server, loop, log);
        this.needs = new TurnNeeds(log, TurnWrites.of(call), held);
        this.keyspaceReads = KeyspaceReads.of(call);
        this.scriptInvalidations = ScriptInvalidations.of(call);
        this.misses = ReplicaMisses.of(call);
        persistence.onSynced(held::moved);
        this.fence = new CommitFence(this);
        persistence.onSynced(fence::moved);
        LocalReads.of(server).onCommit(fence::moved);
        this.dispatcher = new Dispatcher(server, call, stats, log);
        this.batch = new Batch(server, call, dispatcher, stats);
    }

    /**
     * Returns Unix milliseconds as of this turn. A node of a cluster reads the clock anew: if it stood still within the
     * turn, it may have been replaced before a request was sent.
     */
    long nowMs() {
        return clock == null || server.cluster() != null ? server.wallMs() : clock.nowMs(loop.turnStartNs());
    }

    /** Returns this loop's runner of memcached's requests. */
    MemcachedRunner memcached() {
        MemcachedRunner runner = memcached;
        if (runner == null) {
            runner = new MemcachedRunner(server, call, dispatcher, stats);
            memcached = runner;
        }
        return runner;
    }

    /** Returns this loop's fetcher. It uses other threads if transport or drive allow nothing else. */
    Fetcher fetcher(SsdTier tier) {
        if (fetcher == null) {
            int signal = loop.signalDescriptor(this::collectReads);
            Fetcher own = signal < 0 ? null : tier.onLoop(signal, task -> loop.schedule(task, 0));
            fetcher = own == null ? tier.threads() : own;
        }
        return fetcher;
    }

    HostLink.Buffers linkBuffers() {
        if (linkBuffers == null) {
            linkBuffers = new HostLink.Buffers(
                    new NetworkMemory(factory.pages, budget), NativeBuffer.permanent(FrameLink.CHUNK_BYTES));
        }
        return linkBuffers;
    }

    private void collectReads() {
        if (fetcher instanceof LoopFetcher own) {
            own.collect();
        }
    }

    RequestLimits limits() {
        int bulk = (int) Math.min(network.maxBulkLength.longValue(), Integer.MAX_VALUE - (1 << 20));
        if (bulk != limits.maxBulkLength()) {
            limits = new RequestLimits(true, bulk, RequestLimits.DEFAULT.maxArguments());
        }
        return limits;
    }
}
