package dev.torc.topology;

import java.util.function.IntConsumer;

/** Asks nodes for a manager. Nodes never connect to managers. */
public interface Peers {
    interface Answer {
        void answered(Pulse pulse);

        /**
         * Called if the node's process has ended: it closed the connection that this manager had to it, and its address
         * refuses a new one. Neither silence nor a refusal alone proves that.
         */
        void gone();
    }

    /** Asks a node. The answer comes on the thread that asked, at most once, and may never come. */
    void ask(Node node, Question question, Answer answer);

    /** Asks a node for its format level. The answer comes like that of {@link #ask}. */
    void askFormatLevel(Node node, IntConsumer answer);
}
