package dev.torc.commands.call.client;

/** A client's command that waits for a key (BLPOP). Any thread. */
public interface PendingCommand {
    /** Whether the command still waits. */
    boolean isWaiting();

    /** Whether the wait has ended and the client has yet to get the reply, before anything else of it runs. */
    boolean isOver();

    /**
     * Whether another client's command is running this one just now, or has done so and is about to hand over the
     * reply.
     */
    boolean isServed();

    /** Returns the network memory that the command takes. */
    long bytes();

    /**
     * Ends the wait, on a thread that holds no locks.
     *
     * @param withError whether the client gets an error instead of the reply after a timeout
     * @return false if the wait had ended already
     */
    boolean unblock(boolean withError);

    /** Ends the wait without a reply, on a thread that holds no locks. Returns false if it had ended already. */
    boolean takeOut();
}
