package dev.torc.commands.call.client;

import dev.torc.commands.call.state.StateKey;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An answer that another thread has to find. The client is postponed meanwhile, and its command comes again. The client
 * holds its open question, so nothing is left of it when the client disconnects.
 */
public final class LateAnswer<T> {
    private static final StateKey<Client, LateAnswer<?>> KEY = new StateKey<>();

    private final Client client;
    private final Object question;
    private volatile @Nullable T answer;
    private Runnable whenDropped = () -> {};

    private LateAnswer(Client client, Object question) {
        this.client = client;
        this.question = question;
    }

    /**
     * Returns the answer to a command's question if there is one by now. The client's event loop calls it each time
     * that the command comes.
     *
     * @param question equal each time for the same command, and never equal to a question of another command
     * @param find starts to look for the answer; called the first time. If it throws, no question is open
     * @return null if the client is postponed
     */
    @SuppressWarnings("unchecked") // equal questions have answers of the same type
    public static <T> @Nullable T ask(Client client, Object question, Consumer<LateAnswer<T>> find) {
        LateAnswer<?> known = client.states().find(KEY);
        if (known == null || !known.question.equals(question)) {
            drop(client);
            LateAnswer<T> next = new LateAnswer<>(client, question);
            client.states().set(KEY, next);
            client.postponed(true);
            try {
                find.accept(next);
            } catch (RuntimeException e) {
                client.postponed(false);
                drop(client);
                throw e;
            }
            return null;
        }
        T found = (T) known.answer;
        if (found == null) {
            client.postponed(true); // it was resumed for another reason
        } else {
            client.states().set(KEY, null);
        }
        return found;
    }

    /** Forgets the open question of a client that has left, or whose command was refused when it came again. */
    public static void drop(Client client) {
        LateAnswer<?> known = client.states().find(KEY);
        if (known != null) {
            client.states().set(KEY, null);
            known.whenDropped.run();
        }
    }

    /** Sets what the client's event loop runs if nobody will take the answer. Only for that loop. */
    public void whenDropped(Runnable action) {
        whenDropped = action;
    }

    /** Stores the answer and lets the client continue. Any thread may call it. */
    public void answer(T found) {
        answer = found;
        if (equals(client.states().find(KEY))) {
            client.connection().resume();
        }
    }
}
