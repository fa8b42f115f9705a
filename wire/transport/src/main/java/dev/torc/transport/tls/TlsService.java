package dev.torc.transport.tls;

import dev.torc.heap.SharedHeap;
import dev.torc.transport.Endpoint;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsOptions;
import dev.torc.transport.peer.KeyMaterial;
import dev.torc.transport.peer.PeerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A transport's TLS settings, and its limit on TLS clients. Thread-safe. */
public final class TlsService implements TlsOptions {
    private static final Logger LOG = LoggerFactory.getLogger(TlsService.class);

    /**
     * Java heap that the JDK's TLS takes for a connection: 7.5 KB, during the handshake twice that, and up to 16 KB for
     * an incomplete message. BoringSSL takes about as much outside the heap, so the same limit bounds both. The worst
     * case counts, because any client may stop in the middle of a handshake.
     */
    private static final long HEAP_BYTES = 24L << 10;

    private final long connectionsMax;
    private final AtomicLong connections = new AtomicLong();
    private volatile @Nullable ReloadingTls<TlsContext> incoming;
    private final Map<Integer, ReloadingTls<TlsContext>> byPort = new ConcurrentHashMap<>();
    private volatile @Nullable SSLContext outgoing;
    private volatile @Nullable ReloadingTls<KeyMaterial> outgoingFiles;
    private volatile PeerTls peers = PeerTls.NONE;
    private volatile PeerCodecs peerCodecs = new PeerCodecs(TlsConfig.Library.AUTO);
    private volatile boolean isRefusing;
    private @Nullable Thread watcher;
    private volatile boolean isClosed;

    /** Limits connections so that their state takes at most half of the Java heap. */
    public TlsService() {
        this(Runtime.getRuntime().maxMemory() / 2 / HEAP_BYTES);
    }

    public TlsService(long connectionsMax) {
        this.connectionsMax = connectionsMax;
    }

    @Override
    public void serve(TlsConfig settings) throws IOException {
        incoming = load(settings);
    }

    @Override
    public void serve(int port, TlsConfig settings) throws IOException {
        byPort.put(port, load(settings));
    }

    private ReloadingTls<TlsContext> load(TlsConfig settings) throws IOException {
        var files = new ReloadingTls<>(ReloadingTls.paths(settings), () -> TlsContext.of(settings), System::nanoTime);
        watchFiles();
        return files;
    }

    @Override
    public String library() {
        return Objects.requireNonNull(incoming).current().library();
    }

    @Override
    public void connectWith(TlsConfig settings) throws IOException {
        TlsClient.check(settings.policy());
        ReloadingTls<KeyMaterial> files = TlsClient.reloading(settings);
        outgoing = new RenewedContext(() -> files.current().context(), settings::policy, List::of);
        outgoingFiles = files;
        watchFiles();
    }

    @Override
    public void admitPeers(PeerTls accepted, TlsConfig.Library library) {
        peerCodecs = new PeerCodecs(library);
        peers = accepted;
    }

    /** Whether a client may turn out to be a peer. */
    public boolean admitsPeers(SocketInfo socket) {
        return !socket.unix() && peers.hasKey();
    }

    PeerTls peers() {
        return peers;
    }

    PeerCodecs peerCodecs() {
        return peerCodecs;
    }

    /** Reloads changed certificates on a thread of its own, because a slow disk must not stall an event loop. */
    private synchronized void watchFiles() {
        if (watcher == null) {
            watcher = Thread.ofPlatform().name("torc-tls-files").daemon().start(() -> {
                while (!isClosed) {
                    LockSupport.parkNanos(this, ReloadingTls.PAUSE_NANOS);
                    reload(incoming);
                    byPort.values().forEach(TlsService::reload);
                    reload(outgoingFiles);
                }
            });
        }
    }

    private static void reload(@Nullable ReloadingTls<?> files) {
        if (files != null) {
            files.get();
        }
    }

    @Override
    public synchronized void stopWatchingFiles() {
        isClosed = true;
        LockSupport.unpark(watcher);
    }

    /** @throws IllegalStateException if the endpoint needs TLS, which is not configured */
    public void check(Endpoint endpoint) {
        if (endpoint.tls()
                && incoming == null
                && !(endpoint instanceof Endpoint.Tcp tcp && byPort.containsKey(tcp.port()))) {
            throw new IllegalStateException("endpoint, " + endpoint + " (expected: TLS settings first)");
        }
    }

    /** Counts a new client until it is {@link #released}, and returns its codec. Returns null if there are too many. */
    @Nullable RecordCodec admit(SocketInfo socket) {
        if (connections.get() >= connectionsMax) {
            if (!isRefusing) {
                LOG.warn(
                        "TLS connections refused: {} are open, and more would take too much of the Java heap (-Xmx)",
                        connectionsMax);
            }
            isRefusing = true;
            return null;
        }
        isRefusing = false;
        ReloadingTls<TlsContext> own = byPort.isEmpty() ? null : byPort.get(socket.localPort());
        RecordCodec codec =
                (own != null ? own : Objects.requireNonNull(incoming)).current().newCodec();
        connections.incrementAndGet();
        return codec;
    }

    void released() {
        connections.decrementAndGet();
    }

    /** The last sixteenth of the TLS connections is left to the server's own links. */
    boolean isNearLimit() {
        return connections.get() > connectionsMax - connectionsMax / 16 || !SharedHeap.PROCESS.hasRoom(HEAP_BYTES, 0);
    }

    RecordCodec codecFor(InetSocketAddress server) {
        SSLContext context = outgoing;
        if (context == null) {
            throw new IllegalStateException("no TLS settings for connections to other servers");
        }
        SSLEngine engine = context.createSSLEngine(server.getHostString(), server.getPort());
        engine.setUseClientMode(true);
        return new RecordCodec(engine);
    }
}
