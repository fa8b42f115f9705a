package dev.torc.commands.call.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.States;
import org.jspecify.annotations.Nullable;

/**
 * A client as commands see it: identity, database, protocol and options. Belongs to its event loop. Other threads read
 * it for CLIENT LIST, and may see slightly old values.
 */
public final class Client {
    private static final int READS = 1;
    private static final int OTHERS = 2;

    /** The mode that CLIENT REPLY sets. */
    public enum ReplyMode {
        ON,
        OFF,
        /** Suppresses the next command's reply, then turns to ON. */
        SKIP_NEXT,
        /** Suppresses this command's reply. */
        SKIP
    }

    /** About how many bytes of the heap a session and its client take. */
    public static final int OBJECT_BYTES = 600;

    /** How often a command is postponed while its values are read from the SSD. */
    private static final int FETCHES_MAX = 3;

    private final long id;
    private final ClientConnection connection;
    private final long createdMs;
    private String name = "";
    private String libraryName = "";
    private String libraryVersion = "";
    private String user = "default";
    private int db;
    private int protocol = 2;
    private boolean authenticated;
    private boolean member;
    private boolean proxied;
    private boolean isFetching;
    private boolean hasTriedToWrite;
    private boolean hasAdminPassword;
    private @Nullable HostedClient hosted;
    private boolean noEvict;
    private boolean noTouch;
    private boolean monitor;
    private volatile boolean subscribed;
    private boolean readOnly;
    private boolean followsRedirects;
    private boolean confirmsDeletes;
    private boolean acceptsDeferredReplies;
    private boolean forOneShard;
    private boolean isLentByProxy;
    private boolean isSharedByProxy;
    private boolean snapshotOnly;
    private volatile boolean replica;
    private boolean closeAfterReply;
    private volatile boolean killed;
    private @Nullable Wait<?> postponedBy;

    /** The newest open wait of the current command, which links to the others. Only {@link Wait} changes it. */
    volatile @Nullable Wait<?> waits;

    private boolean isArrival;
    private volatile boolean hasEverBlocked;
    private ReplyMode replyMode = ReplyMode.ON;
    private long lastActiveMs;

    /** How many commands it has run, failed ones included. */
    private long commands;

    private long fetchedFor = -1;
    private int fetches;
    private long lastWrite;
    private @Nullable CommandSpec lastCommand;
    private int sentKinds;
    private @Nullable Transaction transaction;
    private boolean inExec;
    private volatile @Nullable PendingCommand blocked;

    private final ClientTraffic traffic = new ClientTraffic();
    private final States<Client> states = new States<>(this);

    /** @param id unique and growing over the life of the process */
    public Client(long id, ClientConnection connection, long nowMs) {
        this.id = id;
        this.connection = connection;
        this.createdMs = nowMs;
        this.lastActiveMs = nowMs;
    }

    /** Whether SYNC sends a snapshot and nothing after it (REPLCONF rdb-only). */
    public boolean snapshotOnly() {
        return snapshotOnly;
    }

    public void snapshotOnly(boolean to) {
        snapshotOnly = to;
    }

    public long id() {
        return id;
    }

    public ClientConnection connection() {
        return connection;
    }

    /** Unix milliseconds. */
    public long createdMs() {
        return createdMs;
    }

    /** Whether commands for all shards run on this server only, because another node passes them on. */
    public boolean forOneShard() {
        return forOneShard;
    }

    public void forOneShard(boolean to) {
        forOneShard = to;
    }

    /** Whether a proxy lends this connection to one client at a time. */
    public boolean isLentByProxy() {
        return isLentByProxy;
    }

    public void lentByProxy() {
        isLentByProxy = true;
    }

    /** Whether a proxy sends the requests of many clients on this connection. */
    public boolean isSharedByProxy() {
        return isSharedByProxy;
    }

    public void sharedByProxy() {
        isSharedByProxy = true;
    }

    /** Whether this connection's requests come from clients that take the cluster for one server. */
    public boolean hidesShards() {
        return hosted() != null || isSharedByProxy || isLentByProxy;
    }

    /** Returns all memory of the client: {@code tot-mem} in CLIENT LIST. {@code maxmemory-clients} limits the sum. */
    public long memoryBytes() {
        return OBJECT_BYTES
                + states.sum(ClientState.class, ClientState::bytes)
                + queuedBytes()
                + blockedBytes()
                + connection.queryCapacity()
                + connection.outputCapacity()
                + connection.transportBytes();
    }

    /** Returns the name of CLIENT SETNAME; empty if there is none. */
    public String name() {
        return name;
    }

    public void name(String to) {
        name = to;
    }

    /** Returns the library's name of CLIENT SETINFO. */
    public String libraryName() {
        return libraryName;
    }

    public void libraryName(String to) {
        libraryName = to;
    }

    public String libraryVersion() {
        return libraryVersion;
    }

    public void libraryVersion(String to) {
        libraryVersion = to;
    }

    public String user() {
        return user;
    }

    /** The client has logged in as somebody. */
    public void user(String to) {
        user = to;
        member = false;
        hasAdminPassword = false;
    }

    /** Whether the client has logged in with a password of {@code admin-password-file}. */
    public boolean hasAdminPassword() {
        return hasAdminPassword;
    }

    public void hasAdminPassword(boolean to) {
        hasAdminPassword = to;
    }

    /** Whether the client has logged in with its cluster's secret, as managers and nodes do. It may do everything. */
    public boolean member() {
        return member;
    }

    public void member(boolean to) {
        member = to;
    }

    /** Whether its postponed command has begun its work, so that it is not checked when it comes again. */
    public boolean admitted() {
        return waits instanceof Wait<?> wait && wait.skipsChecks();
    }

    public int db() {
        return db;
    }

    public void db(int to) {
        db = to;
    }

    public int protocol() {
        return protocol;
    }

    public void protocol(int to) {
        protocol = to;
    }

    public boolean authenticated() {
        return authenticated;
    }

    public void authenticated(boolean to) {
        authenticated = to;
    }

    /** Whether a replica fetches replies over this connection, so that its scripts must not write (TORC AS FETCH). */
    public boolean isFetching() {
        return isFetching;
    }

    public void fetching(boolean to) {
        isFetching = to;
    }

    /** Whether a script in a fetching connection's current command would have written. */
    public boolean hasTriedToWrite() {
        return hasTriedToWrite;
    }

    public void triedToWrite(boolean to) {
        hasTriedToWrite = to;
    }

    /** Whether the connection is a proxy's, which shares it among clients of the same user (TORC AS). */
    public boolean proxied() {
        return proxied;
    }

    public void proxied(boolean to) {
        proxied = to;
    }

    /** Returns null unless this is the session of a single client of a proxy. */
    public @Nullable HostedClient hosted() {
        return hosted;
    }

    public void hosted(HostedClient to) {
        hosted = to;
    }

    /** Whether another client exists for this one. Hosted clients see only each other, not the cluster's own links. */
    public boolean sees(@Nullable Client other) {
        return other != null && (hosted == null || other.hosted != null);
    }

    /** Returns how many requests it has finished, or is blocked in. */
    public long commands() {
        return commands;
    }

    /** Whether the client is kept when clients take too much memory (CLIENT NO-EVICT). */
    public boolean noEvict() {
        return noEvict;
    }

    public void noEvict(boolean to) {
        noEvict = to;
    }

    /** Whether its reads count neither as uses for eviction nor as hits or misses (CLIENT NO-TOUCH). */
    public boolean noTouch() {
        return noTouch;
    }

    public void noTouch(boolean to) {
        noTouch = to;
    }

    /** Whether it reads from replicas of a cluster (READONLY). */
    public boolean readOnly() {
        return readOnly;
    }

    public void readOnly(boolean to) {
        readOnly = to;
    }

    /** Whether a replica outside a cluster may send it to the primary (CLIENT CAPA redirect). */
    public boolean followsRedirects() {
        return followsRedirects;
    }

    public void followsRedirects(boolean to) {
        followsRedirects = to;
    }

    /** Whether the replies to its deletes wait for replicas (CLIENT CAPA confirmed-deletes). */
    public boolean confirmsDeletes() {
        return confirmsDeletes;
    }

    public void confirmDeletes() {
        confirmsDeletes = true;
    }

    /** Whether it takes replies before they are safe, and their verdicts later (CLIENT CAPA deferred-replies). */
    public boolean acceptsDeferredReplies() {
        return acceptsDeferredReplies;
    }

    public void acceptDeferredReplies() {
        acceptsDeferredReplies = true;
    }

    public ClientTraffic traffic() {
        return traffic;
    }

    /** Whether it receives all commands (MONITOR). */
    public boolean monitor() {
        return monitor;
    }

    public void monitor(boolean to) {
        monitor = to;
    }

    /** Returns what features keep for this client. */
    public States<Client> states() {
        return states;
    }

    /** Whether it has subscriptions. In RESP2 such a client may send few commands. */
    public boolean subscribed() {
        return subscribed;
    }

    public void subscribed(boolean to) {
        subscribed = to;
    }

    /** Whether the connection is a replica's link. */
    public boolean replica() {
        return replica;
    }

    public void replica(boolean to) {
        replica = to;
    }

    /** Returns where in the journal its last write ended; 0 if it has written nothing, or if nobody needs to know. */
    public long lastWrite() {
        return lastWrite;
    }

    public void lastWrite(long to) {
        lastWrite = to;
    }

    /** Whether the connection closes after the replies so far. Nothing more is executed. */
    public boolean closeAfterReply() {
        return closeAfterReply;
    }

    public void closeAfterReply(boolean to) {
        closeAfterReply = to;
    }

    /**
     * Whether another client or the server has closed the connection. Its loop may still have commands at hand: none of
     * them runs, so whoever reads this under the locks of a command knows that no later one changes anything.
     */
    public boolean isKilled() {
        return killed;
    }

    /** Stops the client's commands, from any thread. */
    public void killed() {
        killed = true;
    }

    /** Whether its next command waits until {@link ClientConnection#resume}, for example during CLIENT PAUSE. */
    public boolean postponed() {
        return postponedBy != null;
    }

    /** Returns the wait that has postponed its command, or null. */
    public @Nullable Wait<?> postponedBy() {
        return postponedBy;
    }

    void postponedBy(Wait<?> wait) {
        postponedBy = wait;
    }

    /** Lets its postponed command run again. */
    public void resumed() {
        postponedBy = null;
    }

    /** Whether it came while this replica was about to lead, so that its commands on keys may have to wait. */
    public boolean isArrival() {
        return isArrival;
    }

    public void isArrival(boolean to) {
        isArrival = to;
    }

    public ReplyMode replyMode() {
        return replyMode;
    }

    public void replyMode(ReplyMode to) {
        replyMode = to;
    }

    /** Unix milliseconds of its last command. */
    public long lastActiveMs() {
        return lastActiveMs;
    }

    /** Returns the last command that it sent; null before the first, and after an unknown one. */
    public @Nullable CommandSpec lastCommand() {
        return lastCommand;
    }

    /** Notes a command before it runs, so that CLIENT LIST shows itself. */
    public void sent(@Nullable CommandSpec command) {
        lastCommand = command;
        sentKinds |= command != null && command.isReadonly() ? READS : OTHERS;
    }

    /** Returns whether it has sent commands since the last call, all of them reads. */
    public boolean takeOnlyReads() {
        boolean onlyReads = sentKinds == READS;
        sentKinds = 0;
        return onlyReads;
    }

    public void ran(long nowMs) {
        active(nowMs);
        commands++;
        if (waits != null) {
            cancelWaits();
        }
    }

    /** Cancels the open waits of a command that is over, or whose client has disconnected. */
    public void cancelWaits() {
        while (waits instanceof Wait<?> wait) {
            wait.cancel();
        }
    }

    /** Whether it is in WAIT or a similar command, see {@link Wait#blocking}. Any thread may ask. */
    public boolean isInBlockingWait() {
        return waits instanceof Wait<?> wait && wait.isBlocking();
    }

    /**
     * Whether the current command may be postponed until its values were read from the SSD. If memory is so tight that
     * they leave again before the command comes again, it waits for the SSD instead. Each call counts.
     */
    public boolean mayAwaitValues() {
        if (fetchedFor != commands) {
            fetchedFor = commands;
            fetches = 0;
        }
        return fetches++ < FETCHES_MAX;
    }

    /** Whether the current command has been postponed for values on the SSD before. */
    public boolean hasAwaitedValues() {
        return fetchedFor == commands && fetches > 0;
    }

    /** Notes the time when bytes came from the client or went to it. */
    public void active(long nowMs) {
        lastActiveMs = nowMs;
    }

    /** Returns the queue of MULTI; null outside of MULTI. */
    public @Nullable Transaction transaction() {
        return transaction;
    }

    public void transaction(@Nullable Transaction to) {
        transaction = to;
    }

    /** Returns how many commands MULTI has queued; -1 outside of MULTI. */
    public int queuedCommands() {
        Transaction current = transaction;
        return current == null ? -1 : current.count();
    }

    /** Returns the network memory that the queued commands take. */
    public long queuedBytes() {
        Transaction current = transaction;
        return current == null ? 0 : current.bytes();
    }

    /** Whether EXEC or a script runs its commands, which must not wait. */
    public boolean inExec() {
        return inExec;
    }

    public void inExec(boolean to) {
        inExec = to;
    }

    /** Whether its command waits for a key (BLPOP). */
    public boolean isBlocked() {
        PendingCommand current = blocked;
        return current != null && current.isWaiting();
    }

    /** Whether its command has ended waiting, so that its reply comes before anything else runs. */
    public boolean isUnblocked() {
        PendingCommand current = blocked;
        return current != null && current.isOver();
    }

    /** Whether the reply of a command that has waited is on its way from another thread. */
    public boolean isServed() {
        PendingCommand current = blocked;
        return current != null && current.isServed();
    }

    /** Whether none of its commands may run now, because one is postponed or waits. */
    public boolean isStopped() {
        return postponedBy != null || blocked != null;
    }

    /** Returns the network memory that its waiting command takes. */
    private long blockedBytes() {
        PendingCommand current = blocked;
        return current == null ? 0 : current.bytes();
    }

    public @Nullable PendingCommand blocked() {
        return blocked;
    }

    public void blocked(@Nullable PendingCommand to) {
        blocked = to;
        if (to != null) {
            hasEverBlocked = true;
        }
    }

    /** Whether any of its commands has waited for a key. Such a client is likely to wait again. */
    public boolean hasEverBlocked() {
        return hasEverBlocked;
    }

    /**
     * CLIENT UNBLOCK; from any thread that holds no locks.
     *
     * @param withError whether the client gets an error instead of the reply after a timeout
     * @return whether it was blocked
     */
    public boolean unblock(boolean withError) {
        if (waits instanceof Wait<?> wait && wait.isBlocking()) {
            return wait.interrupt(withError ? Wait.Interruption.ERROR : Wait.Interruption.TIMEOUT);
        }
        PendingCommand current = blocked;
        return current != null && current.unblock(withError);
    }

    /**
     * Ends its wait for keys because it is being closed, so that others get the values. From any thread that holds no
     * locks.
     */
    public void stopWaiting() {
        PendingCommand current = blocked;
        if (current != null) {
            current.takeOut();
        }
    }

    /** Forgets the commands that MULTI has queued. */
    public void endTransaction() {
        if (transaction != null) {
            transaction.free();
            transaction = null;
        }
    }

    /** RESET: restores the state after connecting, except for the id. */
    public void reset(boolean authenticatedByDefault) {
        endTransaction();
        name = "";
        db = 0;
        protocol = 2;
        authenticated = authenticatedByDefault;
        user = "default";
        member = false;
        proxied = false;
        if (hosted != null) {
            hosted.isApplication(true); // only its proxy grants more
        }
        noEvict = false;
        noTouch = false;
        monitor = false;
        readOnly = false;
        forOneShard = false;
        replyMode = ReplyMode.ON;
    }
}
