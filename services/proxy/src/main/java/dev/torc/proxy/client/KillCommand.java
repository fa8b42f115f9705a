package dev.torc.proxy.client;

import dev.torc.commands.feature.connection.ClientKill;
import dev.torc.proxy.resp.CommandWords;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Runs CLIENT KILL. The reply waits until the nodes have answered what the killed clients had sent on shared
 * connections, so that no write of theirs comes after it. It waits no longer than any request waits for a node.
 */
final class KillCommand {
    private static final long CHECK_NS = 1_000_000;

    private KillCommand() {}

    static void run(Client by, CommandWords words) {
        List<Client> victims = new ArrayList<>();
        byte[] reply = ProxyCall.run(
                by,
                words,
                call -> ClientKill.choose(call).forEach(each -> victims.add(((ClientListing) each).client())));
        if (victims.isEmpty()) {
            by.queue().answer(reply);
        } else {
            kill(by, victims, reply);
        }
    }

    private static void kill(Client by, List<Client> victims, byte[] reply) {
        Consumer<byte[]> answer = by.queue().answerLater();
        AtomicInteger left = new AtomicInteger(victims.size());
        Runnable gone = () -> {
            if (left.decrementAndGet() == 0) {
                answer.accept(reply);
            }
        };
        long deadlineNs = by.loop().nowNs() + by.loop().settings().patienceMs() * 1_000_000;
        for (Client victim : victims) {
            if (victim.id() == by.id()) {
                by.closeAfterReplies();
                gone.run();
            } else {
                victim.loop().eventLoop().execute(() -> {
                    victim.breakOff("by CLIENT KILL");
                    whenDrained(victim, deadlineNs, gone);
                });
            }
        }
    }

    private static void whenDrained(Client victim, long deadlineNs, Runnable action) {
        if (victim.queue().isDrained() || victim.loop().nowNs() - deadlineNs > 0) {
            action.run();
        } else {
            victim.loop().later(CHECK_NS, () -> whenDrained(victim, deadlineNs, action));
        }
    }
}
