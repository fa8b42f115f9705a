package dev.torc.proxy.link;

import dev.torc.server.hosting.SessionPort;

/** A client that has a session through {@link SessionLinks}, or waits for one. */
public interface SessionUser extends SessionPort {
    /** What the client is waiting for. */
    enum Expectation {
        NOTHING,
        /** A message, or the end of a blocked command. Either may take any time. */
        EVENT,
        REPLY
    }

    Expectation expectation();

    /** Gives the client a turn soon. */
    void wake();

    /** Says that a link may be free now, or that its node refuses sessions. */
    void retry();
}
