package dev.torc.commands.feature.hosting;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.feature.blocking.BlockedCommand;
import dev.torc.commands.feature.pubsub.Kind;
import dev.torc.commands.feature.pubsub.Subscriptions;
import dev.torc.commands.feature.tracking.ClientTracking;
import dev.torc.protocol.client.RespClient;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the commands that give a new session the subscriptions, tracking and open transaction of a departing one.
 * They pass the usual checks there, and the proxy discards their replies.
 */
public final class Replay {
    /** Queued commands beyond this size do not move, so that their EXEC fails. */
    private static final int TRANSACTION_BYTES_MAX = 4 << 20;

    private final ByteArrayOutputStream commands = new ByteArrayOutputStream();

    private Replay() {}

    public static byte[] of(Client client) {
        Replay replay = new Replay();
        if (ClientTracking.of(client) instanceof ClientTracking tracking) {
            replay.track(tracking);
        }
        if (client.monitor()) {
            replay.add("MONITOR");
        }
        if (client.replyMode() == Client.ReplyMode.OFF) {
            replay.add("CLIENT REPLY OFF");
        }
        Subscriptions subscriptions = Subscriptions.of(client);
        replay.subscribe("SUBSCRIBE", subscriptions.names(Kind.CHANNEL));
        replay.subscribe("PSUBSCRIBE", subscriptions.names(Kind.PATTERN));
        replay.subscribe("SSUBSCRIBE", subscriptions.names(Kind.SHARD_CHANNEL));
        if (client.transaction() instanceof Transaction transaction) {
            replay.queue(transaction);
        } else if (client.replyMode() == Client.ReplyMode.SKIP) {
            replay.add("CLIENT REPLY SKIP");
        }
        return replay.commands.toByteArray();
    }

    /** Returns commands that open a transaction whose EXEC fails. */
    public static byte[] ofAbortedTransaction() {
        Replay replay = new Replay();
        replay.add("MULTI");
        replay.add("ECHO"); // lacks its argument
        return replay.commands.toByteArray();
    }

    /** Returns the request that continues a blocked command elsewhere, or null if the client's own does. */
    public static byte @Nullable [] ofBlocked(BlockedCommand command) {
        Map<Integer, String> resolved = command.waiter.resolvedArguments();
        if (resolved.isEmpty()) {
            return null;
        }
        List<byte[]> words = KeptRequest.words(command.request);
        resolved.forEach((index, word) -> words.set(index, bytesOf(word)));
        return RespClient.encode(words);
    }

    private void track(ClientTracking tracking) {
        List<byte[]> prefixes = new ArrayList<>();
        tracking.prefixes().forEach(prefix -> Collections.addAll(prefixes, bytesOf("PREFIX"), prefix));
        add(
                "CLIENT TRACKING ON"
                        + (tracking.redirect() == 0 ? "" : " REDIRECT " + tracking.redirect())
                        + (tracking.broadcast() ? " BCAST" : "")
                        + (tracking.choice() == ClientTracking.Choice.ALL ? "" : " " + tracking.choice())
                        + (tracking.noLoop() ? " NOLOOP" : ""),
                prefixes);
        if (tracking.isCaching()) {
            add("CLIENT CACHING " + (tracking.choice() == ClientTracking.Choice.OPTIN ? "YES" : "NO"));
        }
    }

    private void subscribe(String command, List<byte[]> names) {
        if (!names.isEmpty()) {
            add(command, names);
        }
    }

    private void queue(Transaction transaction) {
        if (transaction.isAborted() || transaction.bytes() > TRANSACTION_BYTES_MAX) {
            commands.writeBytes(ofAbortedTransaction());
            return;
        }
        add("MULTI");
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            commands.writeBytes(RespClient.encode(KeptRequest.words(at)));
        }
    }

    private void add(String line) {
        add(line, List.of());
    }

    private void add(String line, List<byte[]> arguments) {
        Stream<byte[]> start = Arrays.stream(line.split(" ")).map(Replay::bytesOf);
        commands.writeBytes(
                RespClient.encode(Stream.concat(start, arguments.stream()).toList()));
    }

    private static byte[] bytesOf(String word) {
        return word.getBytes(StandardCharsets.ISO_8859_1);
    }
}
