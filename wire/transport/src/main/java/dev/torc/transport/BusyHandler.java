package dev.torc.transport;

/**
 * Answers an event loop's clients while one long turn, such as a script, holds the loop up. A thread of its own calls
 * it through {@link Transport#attend}. Meanwhile the loop touches only the connection whose turn it is.
 */
public interface BusyHandler {
    /**
     * Reads what a client has sent, and writes its replies to {@link #replyAddress}.
     *
     * @return how many of the bytes are answered; the others wait for the loop
     */
    int answer(ConnectionHandler handler, long address, int length);

    /** Returns the address of the replies to the bytes that were answered last. */
    long replyAddress();

    /** Returns the length of the replies in bytes, or 0 if there are none. */
    int replyLength();
}
