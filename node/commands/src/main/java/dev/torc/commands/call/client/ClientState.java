package dev.torc.commands.call.client;

/** State of a feature for one client whose memory counts as the client's. */
public interface ClientState {
    /** Returns about how many bytes of the heap it takes. From any thread. */
    long bytes();
}
