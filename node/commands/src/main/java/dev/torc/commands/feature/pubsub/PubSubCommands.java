package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.call.TurnWrites;
import dev.torc.heap.SharedHeap;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Glob;
import java.util.List;

/** Attaches and runs the commands on channels. Channels are no keys, so nothing is locked. */
public final class PubSubCommands {
    /** The longest message. It is on the heap while it is being delivered. */
    private static final int MESSAGE_BYTES_MAX = 64 << 20;

    /** Subscriptions have Redis's flag {@code denyoom}, but take nothing of {@code maxmemory}. */
    private static final MemoryNeed NO_MEMORY = _ -> MemoryNeed.NOTHING;

    private PubSubCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("subscribe", NO_MEMORY, subscribe(Kind.CHANNEL))
                .on("psubscribe", NO_MEMORY, subscribe(Kind.PATTERN))
                .on("ssubscribe", Locking.NONE, NO_MEMORY, subscribe(Kind.SHARD_CHANNEL))
                .on("unsubscribe", unsubscribe(Kind.CHANNEL))
                .on("punsubscribe", unsubscribe(Kind.PATTERN))
                .on("sunsubscribe", Locking.NONE, unsubscribe(Kind.SHARD_CHANNEL))
                .on("publish", call -> publish(call, false))
                .on("spublish", Locking.NONE, call -> publish(call, true))
                .on("pubsub|channels", call -> list(call, Kind.CHANNEL))
                .on("pubsub|shardchannels", call -> list(call, Kind.SHARD_CHANNEL))
                .on("pubsub|numsub", call -> count(call, Kind.CHANNEL))
                .on("pubsub|shardnumsub", call -> count(call, Kind.SHARD_CHANNEL))
                .on("torc|messages", PubSubCommands::relay)
                .on("pubsub|numpat", call -> call.reply().integer(pubSub(call).count(Kind.PATTERN)));
    }

    private static PubSub pubSub(Call call) {
        return PubSub.of(call.server());
    }

    // ---- subscriptions; each change is confirmed by a message of its own, also to a client that wants no replies

    private static CommandHandler subscribe(Kind kind) {
        return call -> {
            call.reply().output().resume();
            for (int i = 1; i < call.count(); i++) {
                if (!pubSub(call).subscribe(call.client(), kind, call.bytes(i))) {
                    call.reply().error(PubSubErrors.TOO_MANY_SUBSCRIPTIONS);
                    return;
                }
                begin(call, prefix(kind) + "subscribe");
                call.reply().bulk(call.address(i), call.length(i));
                end(call, kind);
            }
        };
    }

    private static CommandHandler unsubscribe(Kind kind) {
        return call -> {
            call.reply().output().resume();
            List<byte[]> all = Subscriptions.of(call.client()).names(kind);
            if (call.count() == 1 && all.isEmpty()) {
                begin(call, prefix(kind) + "unsubscribe");
                call.reply().nullValue();
                end(call, kind);
            } else if (call.count() == 1) {
                all.forEach(name -> unsubscribe(call, kind, name));
            } else {
                for (int i = 1; i < call.count(); i++) {
                    unsubscribe(call, kind, call.bytes(i));
                }
            }
        };
    }

    private static void unsubscribe(Call call, Kind kind, byte[] name) {
        pubSub(call).unsubscribe(call.client(), kind, name);
        begin(call, prefix(kind) + "unsubscribe");
        call.reply().bulk(name);
        end(call, kind);
    }

    /** Returns the prefix by which commands and confirmations of a kind are named. */
    private static String prefix(Kind kind) {
        return switch (kind) {
            case CHANNEL -> "";
            case PATTERN -> "p";
            case SHARD_CHANNEL -> "s";
            case RELAY -> throw new IllegalArgumentException("no command has it");
        };
    }

    private static void begin(Call call, String what) {
        call.reply().push(3);
        call.reply().bulk(what);
    }

    private static void end(Call call, Kind kind) {
        call.reply().integer(Subscriptions.of(call.client()).count(kind));
    }

    // ---- messages

    private static void publish(Call call, boolean toShard) {
        if (call.length(2) > MESSAGE_BYTES_MAX) {
            throw new CommandException(PubSubErrors.MESSAGE_TOO_LONG);
        }
        PubSub pubSub = pubSub(call);
        if (!call.server().mail().admitPublisher(call.client())) {
            return; // the client is postponed until loops have delivered earlier messages
        }
        SharedHeap.PROCESS.require(call.length(2), 0);
        Message message = Message.of(call.bytes(1), call.address(2), call.length(2));
        int receivers = toShard ? pubSub.publishToShard(message) : pubSub.publish(message);
        pubSub.relay(message, toShard);
        if (call.client().inExec()) {
            TurnWrites.of(call).excludeFills();
        }
        call.reply().integer(receivers);
    }

    /**
     * TORC MESSAGES shards yes|no: sends all messages that are published here to another server, which passes them on.
     */
    private static void relay(Call call) {
        if (!call.is(2, "shards") || !call.is(3, "yes") && !call.is(3, "no")) {
            throw new CommandException(Errors.SYNTAX);
        }
        call.reply().ok();
        pubSub(call).relayTo(call.client(), call.is(3, "yes"));
    }

    // ---- PUBSUB

    private static void list(Call call, Kind kind) {
        if (call.count() > 3) {
            throw new CommandException(Errors.wrongSubcommandArity(call.text(1), "PUBSUB"));
        }
        byte[] pattern = call.count() > 2 ? call.bytes(2) : null;
        List<byte[]> names = pubSub(call).names(kind).stream()
                .filter(name -> pattern == null || Glob.matches(pattern, name, false))
                .toList();
        call.reply().bulks(names);
    }

    private static void count(Call call, Kind kind) {
        call.reply().array(2L * (call.count() - 2));
        for (int i = 2; i < call.count(); i++) {
            call.reply().bulk(call.address(i), call.length(i));
            call.reply().integer(pubSub(call).subscribers(kind, call.bytes(i)));
        }
    }
}
