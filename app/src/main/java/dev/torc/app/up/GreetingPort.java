package dev.torc.app.up;

import dev.torc.coordination.TlsFiles;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.transport.ClientSockets;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.tls.PeerContexts;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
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
 * Exchanges {@link Greeting}s with machines that know the secret. The caller sends two zero bytes and begins TLS with a
 * key from the secret. Version 1.2.0 closes such a connection, and is then called in its own way, unless the
 * {@link PeerEncryption} forbids that.
 *
 * <p>Both sides send a nonce, then the caller sends its greeting, and the other side replies with its own. Each
 * greeting is signed together with both nonces and its direction. A caller with a wrong signature gets an empty reply,
 * and calls again if it has a second secret.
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
    private final PeerEncryption encryption;
    private final SSLContext withKeys;
    private final @Nullable SSLContext ofOlderPeers;
    private final Callers recentCallers = new Callers(System::nanoTime);
    private final Set<Peer> beingInformed = ConcurrentHashMap.newKeySet();
    private final ServerSocket listener = new ServerSocket();

    /** Oldest first. A new caller displaces the oldest, so idle connections cannot lock the peers out. */
    private final Deque<Socket> callers = new ConcurrentLinkedDeque<>();

    GreetingPort(
            InetSocketAddress address,
            Credentials credentials,
            PeerEncryption encryption,
            @Nullable TlsFiles certificates)
            throws IOException {
        this.credentials = credentials;
        this.encryption = encryption;
        withKeys = PeerContexts.WITHOUT_FILES.context(PeerTls.accepting(() ->
                credentials.secrets().stream().map(Secret::greetingPassword).toList()));
        ofOlderPeers = certificates == null ? null : certificates.context();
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
        try (caller) {
            caller.setSoTimeout(EXCHANGE_MS);
            caller.setTcpNoDelay(true);
            byte[] start = caller.getInputStream().readNBytes(2);
            Socket socket = caller;
            InputStream input;
            if (Arrays.equals(start, new byte[2])) {
                socket = accept(caller, withKeys, null);
                input = socket.getInputStream();
            } else if (encryption.isRequired()) {
                return;
            } else if (ofOlderPeers != null) {
                socket = accept(caller, ofOlderPeers, new ByteArrayInputStream(start));
                input = socket.getInputStream();
            } else {
                input = new SequenceInputStream(new ByteArrayInputStream(start), caller.getInputStream());
            }
            String nonces = readNonce(input) + sendNonce(socket);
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

    private static Socket accept(Socket caller, SSLContext context, @Nullable InputStream consumed) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(caller, consumed, true);
        socket.setNeedClientAuth(true);
        return socket;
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
        Answer answer = call(peer, own, false);
        boolean mayBeOlder = answer.isAlive()
                && answer.greeting() == null
                && !answer.problem().equals(Answer.OTHER_SECRET);
        return mayBeOlder && !encryption.isRequired() ? call(peer, own, true) : answer;
    }

    private Answer call(Peer peer, Greeting own, boolean isOlder) {
        List<Secret> secrets = credentials.secrets();
        Answer answer = call(peer, own, secrets.getFirst(), isOlder);
        return secrets.size() > 1 && answer.problem().equals(Answer.OTHER_SECRET)
                ? call(peer, own, secrets.getLast(), isOlder)
                : answer;
    }

    private Answer call(Peer peer, Greeting own, Secret secret, boolean isOlder) {
        Socket plain = new Socket();
        String localHost = "";
        try (plain) {
            plain.connect(new InetSocketAddress(peer.host(), peer.greetingPort()), CONNECT_MS);
            localHost = plain.getLocalAddress().getHostAddress();
            plain.setSoTimeout(EXCHANGE_MS);
            plain.setTcpNoDelay(true);
            if (!isOlder) {
                plain.getOutputStream().write(new byte[2]);
            }
            Socket socket = secure(plain, peer, isOlder ? ofOlderPeers : withKeys);
            String nonces = sendNonce(socket) + readNonce(socket.getInputStream());
            sendSigned(socket, secret, "call " + nonces, own);
            Greeting heard = readSigned(socket, secret, "reply " + nonces);
            return new Answer(peer, heard, localHost, heard == null ? Answer.OTHER_SECRET : "");
        } catch (Greeting.TooOldException _) {
            return new Answer(peer, null, localHost, "it " + FormatQuestion.TOO_OLD);
        } catch (UnknownHostException _) {
            return Answer.failed(peer, Answer.UNKNOWN_NAME);
        } catch (IOException | IllegalArgumentException e) {
            if (PeerContexts.isOtherPassword(e)) {
                return new Answer(peer, null, localHost, Answer.OTHER_SECRET);
            }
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
            if (e instanceof SocketException
                    || ClientSockets.isClosedByPeer(e)
                    || reason.contains("Received fatal alert")) {
                reason = "the peer refused it"; // which of these errors arrives first varies between attempts
            }
            return new Answer(
                    peer,
                    null,
                    localHost,
                    "the handshake on port " + peer.greetingPort() + " failed (" + reason + "). " + advice(e, isOlder));
        }
    }

    private static String advice(Exception failure, boolean isOlder) {
        if (failure instanceof SocketTimeoutException) {
            return "The machine may be frozen or overloaded";
        }
        return isOlder
                ? "If it runs 1.2.0, keep the TLS options of that version, including --tls-ca, until all machines are upgraded"
                : "If it runs a version before 1.3.0, upgrade it";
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

    private static String readNonce(InputStream input) throws IOException {
        String nonce = new DataInputStream(input).readUTF();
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
