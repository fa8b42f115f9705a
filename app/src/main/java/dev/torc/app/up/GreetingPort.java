package dev.torc.app.up;

import dev.torc.protocol.client.FormatQuestion;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges {@link Greeting}s with machines that know the secret. Both sides send a nonce, then the caller sends its
 * greeting, and the other side replies with its own. Each greeting is signed together with both nonces and its
 * direction. A caller with a wrong signature gets an empty reply, and calls again if it has a second secret.
 */
final class GreetingPort implements Greeter, AutoCloseable {
    private static final String PROTOCOL = "torc-up 1 ";
    private static final int CONNECT_MS = 1_000;
    private static final int EXCHANGE_MS = 5_000;
    private static final int MAX_CALLERS = 64;

    /** The outcome of a call: a greeting, and this machine's address on that connection, or else a problem. */
    record Answer(Peer peer, @Nullable Greeting greeting, String localHost, String problem) {
        static final String UNKNOWN_NAME = "its name does not resolve";
        static final String OTHER_SECRET = "it has a different secret";

        /** Whether the peer accepted the connection, even if it then refused the greeting. */
        boolean isAlive() {
            return greeting != null || !localHost.isEmpty();
        }

        static Answer failed(Peer peer, String problem) {
            return new Answer(peer, null, "", problem);
        }
    }

    private final Credentials credentials;
    private final @Nullable SSLContext tls;
    private final Callers recentCallers = new Callers(System::nanoTime);
    private final Set<Peer> beingInformed = ConcurrentHashMap.newKeySet();
    private final ServerSocket listener = new ServerSocket();

    /** Oldest first. A new caller displaces the oldest, so idle connections cannot lock the peers out. */
    private final Deque<Socket> callers = new ConcurrentLinkedDeque<>();

    GreetingPort(InetSocketAddress address, Credentials credentials, @Nullable SSLContext tls) throws IOException {
        this.credentials = credentials;
        this.tls = tls;
        try {
            listener.setReuseAddress(true);
            listener.bind(address);
        } catch (IOException e) {
            listener.close();
            throw new IOException("cannot listen on port " + address.getPort() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public Callers callers() {
        return recentCallers;
    }

    /** Begins to answer callers. */
    void serve(UnaryOperator<Greeting> replies) {
        Thread.ofPlatform().name("greetings").daemon().start(() -> {
            while (!listener.isClosed()) {
                try {
                    Socket caller = listener.accept();
                    callers.add(caller);
                    Thread.ofVirtual().start(() -> answer(caller, replies));
                    if (callers.size() > MAX_CALLERS && callers.poll() instanceof Socket oldest) {
                        oldest.close();
                    }
                } catch (IOException _) {
                    LockSupport.parkNanos(100_000_000); // closed, or out of file descriptors
                }
            }
        });
    }

    private void answer(Socket caller, UnaryOperator<Greeting> replies) {
        try (caller;
                Socket socket = tls == null ? caller : tls.getSocketFactory().createSocket(caller, null, true)) {
            socket.setSoTimeout(EXCHANGE_MS);
            if (socket instanceof SSLSocket encrypted) {
                encrypted.setNeedClientAuth(true);
            }
            String nonces = readNonce(socket) + sendNonce(socket);
            String text = read(socket);
            String signature = read(socket);
            for (Secret secret : credentials.secrets()) {
                if (secret.hasSigned("call " + nonces + text, signature)) {
                    Greeting heard = Greeting.decode(text);
                    recentCallers.hear(caller.getInetAddress().getHostAddress(), heard);
                    sendSigned(socket, secret, "reply " + nonces, replies.apply(heard));
                    return;
                }
            }
            send(socket, "", "");
        } catch (IOException | IllegalArgumentException _) {
            // A peer reports this on its side. Anyone else has no business here.
        } finally {
            callers.remove(caller);
        }
    }

    @Override
    public boolean isLocal(Peer peer) {
        return peer.isThisMachine();
    }

    @Override
    public List<Answer> callAll(List<Peer> peers, Greeting own) {
        return peers.stream()
                .gather(Gatherers.mapConcurrent(PeerList.MAX_SEATS, peer -> call(peer, own)))
                .toList();
    }

    @Override
    public void inform(Peer peer, Greeting own) {
        if (beingInformed.add(peer)) {
            Thread.ofVirtual().start(() -> {
                try {
                    Answer _ = call(peer, own);
                } finally {
                    beingInformed.remove(peer);
                }
            });
        }
    }

    Answer call(Peer peer, Greeting own) {
        return call(credentials, peer, own, tls);
    }

    /** Returns a peer that has answered with the installed TLS files, but does not with the given ones. */
    Optional<Peer> firstToRefuse(SSLContext candidate, RollCall roll) {
        return roll.answers().stream()
                .filter(answer -> answer.greeting() != null && !roll.isOwn(answer))
                .map(Answer::peer)
                .filter(peer -> call(credentials, peer, roll.own(), candidate).greeting() == null)
                .findFirst();
    }

    /** Returns a peer that answers with the previous TLS files but not with the candidate, before this port is open. */
    static Optional<Peer> firstToRefuse(
            Credentials credentials, Greeting own, SSLContext previous, SSLContext candidate) {
        return own.peers().current().stream()
                .filter(peer -> call(credentials, peer, own, previous).greeting() != null)
                .filter(peer -> call(credentials, peer, own, candidate).greeting() == null)
                .findFirst();
    }

    private static Answer call(Credentials credentials, Peer peer, Greeting own, @Nullable SSLContext context) {
        List<Secret> secrets = credentials.secrets();
        Answer answer = call(peer, own, secrets.getFirst(), context);
        return secrets.size() > 1 && answer.problem().equals(Answer.OTHER_SECRET)
                ? call(peer, own, secrets.getLast(), context)
                : answer;
    }

    private static Answer call(Peer peer, Greeting own, Secret secret, @Nullable SSLContext context) {
        Socket plain = new Socket();
        String localHost = "";
        try (plain) {
            plain.connect(new InetSocketAddress(peer.host(), peer.greetingPort()), CONNECT_MS);
            localHost = plain.getLocalAddress().getHostAddress();
            plain.setSoTimeout(EXCHANGE_MS);
            Socket socket = secure(plain, peer, context);
            String nonces = sendNonce(socket) + readNonce(socket);
            sendSigned(socket, secret, "call " + nonces, own);
            Greeting heard = readSigned(socket, secret, "reply " + nonces);
            return new Answer(peer, heard, localHost, heard == null ? Answer.OTHER_SECRET : "");
        } catch (Greeting.TooOldException _) {
            return new Answer(peer, null, localHost, "it " + FormatQuestion.TOO_OLD);
        } catch (UnknownHostException _) {
            return Answer.failed(peer, Answer.UNKNOWN_NAME);
        } catch (IOException | IllegalArgumentException e) {
            String reason = Objects.requireNonNullElse(e.getMessage(), "connection closed");
            if (!plain.isConnected()) {
                if (e instanceof NoRouteToHostException || e instanceof SocketTimeoutException) {
                    reason = "no answer"; // a dead host causes these in turn, and each change would be logged
                }
                return Answer.failed(
                        peer,
                        "port " + peer.greetingPort() + " is unreachable (" + reason
                                + "). Start 'torc up' there, and check the firewall");
            }
            if (e instanceof SocketException || e instanceof EOFException || reason.contains("Received fatal alert")) {
                reason = "the peer refused it"; // which of these errors arrives first varies between attempts
            }
            return new Answer(
                    peer,
                    null,
                    localHost,
                    "the handshake on port " + peer.greetingPort() + " failed (" + reason + "). "
                            + (e instanceof SocketTimeoutException ? "The machine may be frozen or overloaded. " : "")
                            + (context == null
                                    ? "Does it use TLS, unlike this machine?"
                                    : "All machines need TLS, with certificates that name them and allow client and server authentication, from a CA that is in every machine's --tls-ca"));
        }
    }

    private static Socket secure(Socket plain, Peer peer, @Nullable SSLContext tls) throws IOException {
        if (tls == null) {
            return plain;
        }
        SSLSocket socket =
                (SSLSocket) tls.getSocketFactory().createSocket(plain, peer.host(), peer.greetingPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static String sendNonce(Socket socket) throws IOException {
        String nonce = PROTOCOL + UUID.randomUUID();
        send(socket, nonce);
        return nonce;
    }

    private static String readNonce(Socket socket) throws IOException {
        String nonce = read(socket);
        if (!nonce.matches(PROTOCOL + "[\\da-f-]{36}")) {
            throw new IOException("unknown protocol");
        }
        return nonce;
    }

    private static void sendSigned(Socket socket, Secret secret, String context, Greeting greeting) throws IOException {
        send(socket, greeting.encode(), secret.sign(context + greeting.encode()));
    }

    private static @Nullable Greeting readSigned(Socket socket, Secret secret, String context) throws IOException {
        String text = read(socket);
        return secret.hasSigned(context + text, read(socket)) ? Greeting.decode(text) : null;
    }

    private static String read(Socket socket) throws IOException {
        return new DataInputStream(socket.getInputStream()).readUTF();
    }

    private static void send(Socket socket, String... texts) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        for (String text : texts) {
            out.writeUTF(text);
        }
        out.flush();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
