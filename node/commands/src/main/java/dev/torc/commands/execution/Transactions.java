package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.interest.BlockedClients;
import dev.torc.commands.feature.interest.LockSet;
import dev.torc.commands.feature.interest.WatchedKeys;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * MULTI, EXEC, DISCARD, WATCH and UNWATCH. One per event loop.
 *
 * <p>EXEC locks the partitions of all its commands and of the watched keys. If no watched key has changed, it runs the
 * commands under these locks. So nobody sees a part of the transaction, and its changes are one group of the journal.
 *
 * <p>Commands about the server (INFO, CONFIG, BGSAVE ...) may wait for other threads, which may need a partition. EXEC
 * releases its locks for them.
 */
public final class Transactions {
    private static final StateKey<Call, Transactions> KEY = new StateKey<>();

    private final ServerState server;
    private final Keyspace keyspace;
    private final CommandRegistry registry;
    private final Call call;
    private final WriteLog log;
    private final Execution execution;
    private final Checks checks;
    private final BlockedClients blocked;
    private final LockSet locks;
    private final @Nullable CommandSpec exec;
    private boolean locked;

    public Transactions(ServerState server, Call call, WriteLog log, Execution execution, Checks checks) {
        this.checks = checks;
        this.server = server;
        this.keyspace = server.keyspace();
        this.registry = server.commands();
        this.call = call;
        this.log = log;
        this.execution = execution;
        this.blocked = BlockedClients.of(server);
        this.locks = new LockSet(keyspace);
        call.states().set(KEY, this);
        this.exec = registry.table().own("exec");
    }

    static void register(CommandRegistry.Builder commands) {
        commands.on("multi", call -> of(call).multi())
                .on("exec", call -> of(call).exec())
                .on("discard", call -> of(call).discard())
                .on("watch", Locking.KEYS, call -> of(call).watch())
                .on("unwatch", call -> of(call).unwatch());
    }

    /** Returns the object of an event loop. */
    static Transactions of(Call call) {
        return call.states().get(KEY);
    }

    /** Forgets the queued commands and watched keys of a client. Locks as it goes. */
    static void end(Client client) {
        client.endTransaction();
        WatchedKeys.forget(client);
    }

    /** Whether MULTI queues a command. */
    boolean isQueued(CommandSpec spec) {
        return !spec.has(Trait.NOT_QUEUED);
    }

    boolean isExec(@Nullable CommandSpec spec) {
        return spec == exec;
    }

    /** @param hash the hash of the command's key, if it has exactly one */
    void queue(Transaction transaction, long hash) {
        if (!transaction.isAborted() && !transaction.add(call, call.spec(), hash)) {
            transaction.abort();
            call.reply().error(Errors.TRANSACTION_TOO_LARGE);
            return;
        }
        call.reply().queued();
    }

    // ---- the commands

    void multi() {
        Client client = call.client();
        if (client.transaction() != null) {
            call.reply().error(Errors.NESTED_MULTI);
            return;
        }
        client.transaction(new Transaction(client.connection().memory()));
        call.reply().ok();
    }

    void discard() {
        Client client = call.client();
        if (client.transaction() == null) {
            call.reply().error(Errors.DISCARD_WITHOUT_MULTI);
            return;
        }
        end(client);
        call.reply().ok();
    }

    /** Watches the keys of the call, whose partitions are locked. */
    void watch() {
        Client client = call.client();
        if (client.transaction() != null) {
            call.reply().error(Errors.WATCH_INSIDE_MULTI);
            return;
        }
        WatchedKeys watched = WatchedKeys.open(server, client);
        for (int i = 1; i < call.count(); i++) {
            Key key = call.key(i);
            if (!watched.add(call.partition(key), call.db(), key.hash(), call.bytes(i), call.nowMs())) {
                call.reply().error(Errors.TOO_MANY_WATCHED);
                return;
            }
        }
        call.reply().ok();
    }

    void unwatch() {
        WatchedKeys.forget(call.client());
        call.reply().ok();
    }

    void exec() {
        Client client = call.client();
        Transaction transaction = client.transaction();
        if (transaction == null) {
            call.reply().error(Errors.EXEC_WITHOUT_MULTI);
        } else if (transaction.isAborted()) {
            end(client);
            call.reply().error(Errors.EXEC_ABORTED);
        } else {
            client.transaction(null);
            WatchedKeys watched = WatchedKeys.take(client); // the transaction's own changes do not matter
            Call.Request outer = call.request();
            client.inExec(true);
            try {
                run(client, transaction, watched);
            } finally {
                client.inExec(false);
                call.request(outer);
                transaction.free();
                if (watched != null) {
                    watched.forget();
                }
            }
        }
    }

    private void run(Client client, Transaction transaction, @Nullable WatchedKeys watched) {
        long nowMs = call.nowMs();
        findLocks(transaction, watched);
        lock();
        try {
            if (client.isKilled()) {
                return;
            }
            if (watched != null && watched.isChanged(nowMs)) {
                call.reply().nullArray();
                return;
            }
            call.reply().array(transaction.count());
            for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
                CommandSpec spec = registry.spec(KeptRequest.specIndex(at));
                if (execution.concernsServer(spec)) {
                    unlock();
                } else {
                    lock();
                }
                call.queuedArguments(at);
                call.begin(client, spec, nowMs);
                String denied = checks.refusal(
                        client, spec, AdmissionCheck.Context.EXEC); // its rights may have changed since it was queued
                if (denied == null) {
                    execution.runLocked(
                            spec, Objects.requireNonNull(registry.handler(spec)), KeptRequest.keyHash(at), nowMs);
                } else {
                    call.reply().error(denied);
                }
                if (client.replyMode() == Client.ReplyMode.OFF) {
                    call.reply().output().suppress();
                }
            }
            serveWaiting();
        } finally {
            unlock();
            execution.ready().deliver();
        }
        client.lastWrite(log.endPosition());
    }

    /**
     * Runs the commands of waiting clients after the whole transaction, so that they do not see values that it has
     * removed again.
     */
    private void serveWaiting() {
        if (blocked.any()) {
            lock();
            execution.serve(locks);
        }
    }

    private void findLocks(Transaction transaction, @Nullable WatchedKeys watched) {
        locks.clear();
        if (watched != null) {
            watched.addPartitions(locks);
        }
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            CommandSpec spec = registry.spec(KeptRequest.specIndex(at));
            call.queuedArguments(at);
            Locking locking = registry.locking(spec, call);
            if (locking == Locking.ALL || locking == Locking.NONE && (spec.isReadonly() || spec.isWrite())) {
                locks.addAll(); // it locks as it goes, which is safe only if all partitions are locked
            } else if (locking == Locking.KEY) {
                locks.add(KeptRequest.keyHash(at));
            } else if (locking == Locking.KEYS) {
                KeyPositions keys = call.keys(spec);
                for (int i = 0; i < keys.count(); i++) {
                    locks.add(call.hash(keys.position(i)));
                }
            }
        }
    }

    private void lock() {
        if (!locked) {
            execution.ready().lock(locks);
            execution.hold(locks);
            log.beginGroup();
            locked = true;
        }
    }

    private void unlock() {
        if (locked) {
            locked = false;
            try {
                log.endGroup();
            } finally {
                execution.letGo(locks);
                locks.unlock();
            }
        }
    }
}
