package dev.torc.commands.feature.connection;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.protocol.reply.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run of HELLO or CLIENT. A server and a proxy each implement it, and share the handlers. So both know the same
 * subcommands, options and fields.
 */
public interface ConnectionCall extends Arguments {
    /**
     * What HELLO tells about the process.
     *
     * @param zone empty if it has none
     */
    record Identity(String version, String mode, String role, String zone) {}

    Reply reply();

    /** Unix milliseconds. */
    long nowMs();

    /** Returns the caller. */
    ListedClient client();

    /** Returns a client that the caller may see, or null. */
    @Nullable ListedClient client(long id);

    /** Returns the clients that the caller may see, the oldest first. */
    List<ListedClient> clients();

    /** Returns false if it is certain that no client can have this user. */
    boolean hasUser(String name);

    int databases();

    /** Exempts the caller from {@code local-reads}. A proxy ignores this. */
    default void acceptStaleReads() {}

    /** Lets the client get replies before they are safe, and their verdicts later. Only a node does that. */
    default void acceptDeferredReplies() {}

    /** Notes that the connection is a proxy's, without changing how its reads are served. */
    default void noteProxy() {}

    /** Returns the reply to a proxy that has introduced its connection. */
    default String greetProxy() {
        return "OK";
    }

    Identity identity();

    /** Marks word {@code i} as a secret, which MONITOR must not show. */
    void redact(int i);

    /** Logs the caller in with the name in word {@code i} and the password behind it. False after an error reply. */
    boolean logIn(int i);

    boolean isLoggedIn();

    /** Sets the caller's version of RESP. */
    void protocol(int version);
}
