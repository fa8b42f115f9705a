package dev.torc.member;

import dev.torc.commands.call.client.Client;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Managers' questions to this node. The thread that decides answers them, so a hanging thread is noticed. The client is
 * postponed until there is an answer, and then its command comes again. Thread-safe.
 */
final class QuestionsAsked {
    private static final int MAX = 100;

    private static final class Pending {
        private @Nullable String answer;
    }

    private final Executor decisions;
    private final Map<Client, Pending> pending = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        // Removes clients that left without their answer.
        @Override
        protected boolean removeEldestEntry(Map.Entry<Client, Pending> eldest) {
            return size() > MAX;
        }
    };

    QuestionsAsked(Executor decisions) {
        this.decisions = decisions;
    }

    /** Returns the answer to a client's question, or null if the client is postponed until there is one. */
    synchronized @Nullable String ask(Client client, Supplier<String> question) {
        Pending known = pending.remove(client);
        if (known != null && known.answer != null) {
            return known.answer;
        }
        Pending asked = new Pending();
        pending.put(client, asked);
        client.postponed(true);
        try {
            decisions.execute(() -> answer(client, asked, question.get()));
        } catch (RejectedExecutionException e) {
            pending.remove(client); // the server is shutting down and closes the connection
        }
        return null;
    }

    private synchronized void answer(Client client, Pending asked, String answer) {
        asked.answer = answer;
        if (pending.get(client) == asked) {
            client.connection().resume();
        }
    }
}
