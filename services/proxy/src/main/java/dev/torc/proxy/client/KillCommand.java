package dev.torc.proxy.client;

import dev.torc.protocol.reply.Errors;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Runs CLIENT KILL. The reply waits until the nodes have answered what the killed clients had sent on shared
 * connections, so that no write of theirs comes after it. It waits no longer than any request waits for a node.
 */
final class KillCommand {
    private static final long CHECK_NS = 1_000_000;

    private KillCommand() {}

    /** Takes an address, or filters of which a client must match all. */
    static void run(Client by, CommandWords words) {
        boolean byAddress = words.count() == 3;
        if (!byAddress && words.count() % 2 != 0) {
            by.queue().answer(Answer.error(Errors.SYNTAX.text()));
            return;
        }
        boolean sparesItself = !byAddress;
        for (int i = 2; !byAddress && i < words.count(); i += 2) {
            String filter = words.text(i).toLowerCase(Locale.ROOT);
            if (!List.of("id", "addr", "user", "skipme").contains(filter)) {
                by.queue()
                        .answer(Answer.error(
                                "ERR CLIENT KILL " + words.text(i) + " (expected: ID, ADDR, USER or SKIPME)"));
                return;
            }
            sparesItself &= !filter.equals("skipme") || !words.is(i + 1, "no");
        }
        long spared = sparesItself ? by.id() : -1;
        List<Client> victims = by.loop().proxy().byId().values().stream()
                .filter(each ->
                        each.id() != spared && by.state().sees(each.state().tenant()))
                .filter(each -> byAddress ? fits(each, "addr", words.text(2)) : fitsAll(each, words))
                .toList();
        byte[] count = new Answer(false).integer(victims.size()).bytes();
        if (victims.isEmpty()) {
            by.queue().answer(byAddress ? Answer.error(Errors.NO_SUCH_CLIENT.text()) : count);
        } else {
            kill(by, victims, byAddress ? Answer.OK : count);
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

    private static boolean fitsAll(Client client, CommandWords words) {
        boolean fits = true;
        for (int i = 2; i < words.count(); i += 2) {
            fits &= fits(client, words.text(i).toLowerCase(Locale.ROOT), words.text(i + 1));
        }
        return fits;
    }

    private static boolean fits(Client client, String filter, String value) {
        return switch (filter) {
            case "id" -> value.equals(Long.toString(client.id()));
            case "addr" -> value.equals(client.connection().remoteAddress());
            case "user" -> value.equals(Tenant.nameOf(client.state().tenant()));
            default -> true;
        };
    }
}
