package dev.torc.server.hosting;

import dev.torc.transport.ConnectionHandler;

/**
 * A connection whose requests go to a hosted session. While a script holds up its event loop, another thread gives it
 * its turns, so it must share no memory with the server's sessions.
 */
public interface SessionCarrier extends ConnectionHandler {
    /** Asks for a turn when the event loop runs again. */
    void wakeLater();
}
