package dev.torc.commands.call.client;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers that another thread has to find. The client is postponed meanwhile, and its command comes again. Any thread.
 */
public final class LateAnswers<T> {
    /** A question without an answer yet. */
    public final class Asked {
        private final Client client;
        private final Object question;
        private @Nullable T answer;

        private Asked(Client client, Object question) {
            this.client = client;
            this.question = question;
        }

        /** Stores the answer and lets the client continue. */
        public void answer(T found) {
            synchronized (LateAnswers.this) {
                answer = found;
                if (asked.get(client) != this) {
                    return; // the client has disconnected
                }
            }
            client.connection().resume();
        }
    }

    private final Map<Client, Asked> asked = new HashMap<>();

    /**
     * Returns the answer to a command's question if there is one by now. Called each time that the command comes.
     *
     * @param question equal each time for the same command
     * @param find starts to look for the answer; called the first time
     * @return null if the client is postponed
     */
    public @Nullable T ask(Client client, Object question, Consumer<Asked> find) {
        Asked next;
        synchronized (this) {
            Asked known = asked.remove(client);
            if (known != null && known.question.equals(question)) {
                if (known.answer == null) {
                    client.postponed(true); // it was resumed for another reason
                    asked.put(client, known);
                }
                return known.answer;
            }
            next = new Asked(client, question);
            client.postponed(true);
            asked.put(client, next);
        }
        find.accept(next);
        return null;
    }

    /** Forgets the question of a client that has disconnected. */
    public synchronized void forget(Client client) {
        asked.remove(client);
    }
}
