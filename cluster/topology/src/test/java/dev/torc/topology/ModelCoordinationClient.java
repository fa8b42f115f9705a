package dev.torc.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * One client of {@link ModelCoordination}, with the state of its server. The server's messages arrive in order, or not
 * at all after the connection is lost.
 */
public final class ModelCoordinationClient implements Coordination {
    /** After this time without an answer, the outcome of a request is unknown. */
    private static final long TIMEOUT_NANOS = 1_000_000_000;

    /**
     * Bytes of the header and the path in ZooKeeper's messages, and of the data that an answer has beside the value.
     */
    private static final int PATH_BYTES = 80;

    private static final int STAT_BYTES = 90;

    private final ModelCoordination service;
    private final EventQueue events;
    private final Executor owner;
    private final List<Notice> notices = new ArrayList<>();
    private final Set<Request> sent = new LinkedHashSet<>();
    private final Map<String, Long> readNanos = new HashMap<>();
    private NavigableMap<String, Versioned> view;
    private boolean cut;
    private boolean stranded;
    private boolean connected;
    private long connection;
    private long lastSent;
    private long lastArrival;
    private long lastFollowed;
    private long lastCommitted;

    ModelCoordinationClient(
            ModelCoordination service, EventQueue events, Executor owner, NavigableMap<String, Versioned> view) {
        this.service = service;
        this.events = events;
        this.owner = owner;
        this.view = view;
        this.connected = service.hasMajority();
    }

    /** A request that gets exactly one reply: the service's answer, or an outcome that says that no answer came. */
    private static final class Request {
        private final Consumer<Outcome> unanswered;
        private boolean answered;

        Request(Consumer<Outcome> unanswered) {
            this.unanswered = unanswered;
        }
    }

    final class Notice implements Watch {
        private final String path;
        private final Runnable notice;
        private boolean open = true;

        Notice(String path, Runnable notice) {
            this.path = path;
            this.notice = notice;
        }

        void send() {
            service.traffic.count(PATH_BYTES);
            arrive(this::run);
        }

        private void run() {
            if (open) {
                notice.run();
            }
        }

        @Override
        public void close() {
            open = false;
            notices.remove(this);
            service.watches(path).remove(this);
        }
    }

    /** Returns when this client last asked for the value at a path, or 0. */
    public long lastReadNanos(String path) {
        return readNanos.getOrDefault(path, 0L);
    }

    @Override
    public long connection() {
        return connection;
    }

    @Override
    public void read(String path, ReadReply reply) {
        readNanos.put(path, events.now());
        service.traffic.count(PATH_BYTES);
        request(
                outcome -> reply.read(outcome, null),
                request -> events.at(lastCommitted, () -> {
                    Versioned found = view().get(path);
                    service.traffic.count(STAT_BYTES + (found == null ? 0 : found.value().length));
                    answer(request, () -> reply.read(Outcome.DONE, found));
                }));
    }

    @Override
    public void version(String path, VersionReply reply) {
        service.traffic.count(PATH_BYTES);
        request(
                outcome -> reply.version(outcome, -1),
                request -> events.at(lastCommitted, () -> {
                    Versioned found = view().get(path);
                    service.traffic.count(STAT_BYTES);
                    answer(request, () -> reply.version(Outcome.DONE, found == null ? -1 : found.version()));
                }));
    }

    @Override
    public void children(String path, ChildrenReply reply) {
        service.traffic.count(PATH_BYTES);
        request(
                outcome -> reply.children(outcome, List.of()),
                request -> events.at(lastCommitted, () -> {
                    List<String> names = ModelCoordination.children(view(), path);
                    service.traffic.count(
                            names.stream().mapToInt(name -> 4 + name.length()).sum());
                    answer(request, () -> reply.children(Outcome.DONE, names));
                }));
    }

    @Override
    public void commit(List<Change> changes, CommitReply reply) {
        List<Change> copy = List.copyOf(changes);
        service.traffic.count(
                copy.stream().mapToInt(change -> PATH_BYTES + bytes(change)).sum());
        service.traffic.count(STAT_BYTES);
        request(reply::committed, request -> {
            if (!stranded) {
                service.propose(copy, outcome -> {
                    // The server answers after it has the change itself. Later reads wait for that.
                    lastCommitted = lastFollowed;
                    events.at(lastCommitted, () -> answer(request, () -> reply.committed(outcome)));
                });
            }
        });
    }

    private NavigableMap<String, Versioned> view() {
        return service.lags() ? view : service.tree();
    }

    private static int bytes(Change change) {
        return switch (change) {
            case Change.Create create -> create.value().length;
            case Change.Put put -> put.value().length;
            case Change.Delete delete -> 0;
            case Change.Check check -> 0;
        };
    }

    @Override
    public Watch watch(String path, Runnable notice) {
        Notice watch = new Notice(path, notice);
        notices.add(watch);
        service.watches(path).add(watch);
        watch.send();
        return watch;
    }

    /**
     * Loses all messages between this client and the service until {@link #heal}. The client does not notice at once.
     */
    public void cut() {
        cut = true;
        long broken = connection;
        events.after(TIMEOUT_NANOS, () -> {
            if (connection == broken) {
                disconnect();
            }
        });
    }

    /**
     * Cuts the client's server off from the other servers until {@link #heal}. The server does not notice: it answers
     * reads with old data, and commits nothing.
     */
    public void strand() {
        stranded = true;
    }

    public void heal() {
        if (stranded) {
            stranded = false;
            follow(service.tree(), Set.copyOf(service.tree().keySet()));
            disconnect();
            reconnect();
        }
        if (cut) {
            cut = false;
            disconnect();
            reconnect();
        }
    }

    /** Ends the client with its process. */
    void end() {
        cut();
        List.copyOf(notices).forEach(Notice::close);
    }

    /** Closes the connection. Messages on their way are lost, but the service may still carry out the requests. */
    void disconnect() {
        connection++;
        connected = false;
        lastSent = 0;
        List<Request> lost = List.copyOf(sent);
        sent.clear();
        lost.forEach(request -> giveUp(request, Outcome.UNKNOWN));
    }

    void reconnect() {
        long before = connection;
        events.after(service.delay(), () -> {
            if (connection == before && !cut && service.hasMajority()) {
                connected = true;
                List.copyOf(notices).forEach(Notice::send);
            }
        });
    }

    /**
     * Called when the leader has a new state. This client's server gets it a little later, and then sends notices
     * before anything else.
     *
     * @param touched paths at which, or directly below which, something has changed
     */
    void follow(NavigableMap<String, Versioned> newest, Set<String> touched) {
        if (stranded) {
            return;
        }
        lastFollowed = Math.max(lastFollowed, events.now() + service.delay());
        atServer(lastFollowed, () -> {
            view = newest;
            for (Notice notice : notices) {
                if (touched.contains(notice.path)) {
                    notice.send();
                }
            }
        });
    }

    private void request(Consumer<Outcome> unanswered, Consumer<Request> atServer) {
        Request request = new Request(unanswered);
        if (!connected) {
            giveUp(request, Outcome.UNAVAILABLE);
            return;
        }
        sent.add(request);
        events.after(TIMEOUT_NANOS, () -> giveUp(request, Outcome.UNKNOWN));
        if (!cut) {
            // A request may reach the leader even after its client has given up.
            lastSent = Math.max(lastSent, events.now() + service.delay());
            atServer(lastSent, () -> atServer.accept(request));
        }
    }

    private void atServer(long nanos, Runnable action) {
        int replacements = service.replacements();
        events.at(nanos, () -> {
            if (replacements == service.replacements()) {
                action.run();
            }
        });
    }

    void restartServer(NavigableMap<String, Versioned> data) {
        view = data;
    }

    private void answer(Request request, Runnable reply) {
        arrive(() -> {
            if (!request.answered) {
                request.answered = true;
                sent.remove(request);
                reply.run();
            }
        });
    }

    private void giveUp(Request request, Outcome outcome) {
        events.after(
                0,
                () -> owner.execute(() -> {
                    if (!request.answered) {
                        request.answered = true;
                        sent.remove(request);
                        request.unanswered.accept(outcome);
                    }
                }));
    }

    /** Runs an action at the client after all earlier messages, unless the connection is lost before. */
    private void arrive(Runnable message) {
        if (!connected) {
            return;
        }
        long before = connection;
        lastArrival = Math.max(lastArrival, events.now() + service.delay());
        events.at(lastArrival, () -> {
            if (connection == before && !cut) {
                owner.execute(message);
            }
        });
    }
}
