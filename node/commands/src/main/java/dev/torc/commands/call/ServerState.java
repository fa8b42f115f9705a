package dev.torc.commands.call;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Clients;
import dev.torc.commands.call.client.MailBudget;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.call.client.Shortages;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.Persistence;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.state.States;
import dev.torc.settings.Settings;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Homes;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** What all event loops share and commands use: the data, settings, clients, clocks, and the states of features. */
public final class ServerState {
    /** Provides time and random numbers. */
    public interface World {
        /** Returns a monotonic time in nanoseconds. */
        long nanoTime();

        /** Unix milliseconds. */
        long wallMs();

        /**
         * Returns milliseconds since an unspecified moment. The clock includes the time the machine sleeps and cannot
         * be set, if the system has such a clock; otherwise it is the wall clock.
         */
        default long bootTimeMs() {
            return wallMs();
        }

        /** Returns Unix microseconds, as precisely as the system knows. */
        default long wallMicros() {
            return wallMs() * 1000;
        }

        /** Whether {@link #wallMs} advances with real time, so that event loops need not read it in every turn. */
        default boolean isRealTime() {
            return true;
        }

        /** Returns a random long; from any thread. */
        long random();
    }

    private final Keyspace keyspace;
    private final CommandRegistry commands;
    private final Settings settings;
    private final World world;
    private final Logger log;
    private final Clients clients;
    private final MailBudget mail = new MailBudget();
    private final Pause pause;
    private final WaitList waitingForRoom = new WaitList();
    private final WaitList waitingForSsd = new WaitList();
    private final LongSupplier random;
    private final States<ServerState> states = new States<>(this);
    private final List<Consumer<Client>> whenForgotten = new CopyOnWriteArrayList<>();
    private final AtomicLong featureSwitches = new AtomicLong();
    private @Nullable ServerProcess process;
    private volatile boolean activeExpiry = true;
    private volatile boolean requiresLogin;
    private @Nullable Persistence persistence;
    private Replication replication = Replication.none();
    private @Nullable Cluster cluster;

    public ServerState(Keyspace keyspace, CommandRegistry commands, Settings settings, World world, Logger log) {
        this.keyspace = keyspace;
        keyspace.onFeatureSwitch(featureSwitches::incrementAndGet);
        this.commands = commands;
        this.settings = settings;
        this.world = world;
        this.log = log;
        this.pause = new Pause(keyspace, featureSwitches::incrementAndGet);
        this.random = world::random;
        this.clients = new Clients(new Shortages(log, world::wallMs));
        mail.whenFull(() -> clients.shortages().count(Shortage.REJECTED_MESSAGES));
        keyspace.clock(world::wallMs);
    }

    public Keyspace keyspace() {
        return keyspace;
    }

    public CommandRegistry commands() {
        return commands;
    }

    public Settings settings() {
        return settings;
    }

    /** Whether clients must log in ({@code requirepass}). */
    public boolean requiresPassword() {
        return requiresLogin;
    }

    /** Set by the users' registry whenever the default user changes. */
    public void requiresLogin(boolean to) {
        requiresLogin = to;
    }

    /** Returns the process that the server runs in. Set before the first client connects. */
    public ServerProcess process() {
        return Objects.requireNonNull(process);
    }

    public void process(ServerProcess to) {
        process = to;
    }

    public Persistence persistence() {
        return Objects.requireNonNull(persistence);
    }

    /** Set once, before the first client connects. */
    public void persistence(Persistence to) {
        persistence = to;
    }

    public Replication replication() {
        return replication;
    }

    /** Set once, before the first client connects. */
    public void replication(Replication to) {
        replication = to;
    }

    /** Returns the cluster that this server belongs to, or null. */
    public @Nullable Cluster cluster() {
        return cluster;
    }

    /** Returns how many databases clients can use: {@code databases}, or in a cluster what its settings give. */
    public int databases() {
        return cluster == null
                ? keyspace.databases()
                : Math.max(
                        settings.cluster.databases.intValue(),
                        keyspace.homes().pinned().databases());
    }

    /** Whether one command may not use both databases, because they may be on different shards. */
    public boolean areApart(int db, int other) {
        if (cluster == null || db == other) {
            return false;
        }
        Homes homes = keyspace.homes();
        return homes.pinned().areApart(db, other)
                || (homes.hasRules(db) || homes.hasRules(other))
                        && cluster.view().shards().size() > 1;
    }

    /** Set once, before the first client connects. */
    public void cluster(@Nullable Cluster to) {
        cluster = to;
        featureSwitched();
    }

    /** Must be called after the answer of an {@link AdmissionCheck#isOn} has changed. Any thread may call it. */
    public void featureSwitched() {
        featureSwitches.incrementAndGet();
    }

    /** Returns a number that grows with each {@link #featureSwitched}, and when a pause starts. */
    public long featureVersion() {
        return featureSwitches.get();
    }

    /** Returns the mode as INFO and HELLO name it. */
    public String mode() {
        return cluster == null ? "standalone" : "cluster";
    }

    public Clients clients() {
        return clients;
    }

    /** Returns what features keep for this server. */
    public States<ServerState> states() {
        return states;
    }

    /**
     * Adds a listener for clients that disconnect or send RESET, so that a feature can forget them. Called on the
     * client's loop.
     */
    public void whenForgotten(Consumer<Client> action) {
        whenForgotten.add(action);
    }

    /** Tells all features to forget a client that disconnects or sends RESET. */
    public void forget(Client client) {
        whenForgotten.forEach(action -> action.accept(client));
    }

    /** Returns the budget of messages that wait for other event loops. */
    public MailBudget mail() {
        return mail;
    }

    public Pause pause() {
        return pause;
    }

    /** Returns the clients whose next command waits for room in the journal or in a snapshot's buffer. */
    public WaitList waitingForRoom() {
        return waitingForRoom;
    }

    public WaitList waitingForSsd() {
        return waitingForSsd;
    }

    public long nanoTime() {
        return world.nanoTime();
    }

    public long bootTimeMs() {
        return world.bootTimeMs();
    }

    /** Returns Unix milliseconds now. Commands use {@link Call#nowMs} instead. */
    public long wallMs() {
        return world.wallMs();
    }

    /** See {@link World#isRealTime}. */
    public boolean isRealTime() {
        return world.isRealTime();
    }

    /** Returns Unix microseconds now. */
    public long wallMicros() {
        return world.wallMicros();
    }

    public LongSupplier random() {
        return random;
    }

    public Logger log() {
        return log;
    }

    /** Whether expired keys are freed in the background (DEBUG SET-ACTIVE-EXPIRE). */
    public boolean activeExpiry() {
        return activeExpiry;
    }

    public void activeExpiry(boolean to) {
        activeExpiry = to;
    }
}
