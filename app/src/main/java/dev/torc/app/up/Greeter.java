package dev.torc.app.up;

import dev.torc.app.up.GreetingPort.Answer;
import java.util.List;

/** The network, as a {@link PeerWatch} uses it. */
interface Greeter {
    /** Greets several machines at the same time, and returns their answers in the same order. */
    List<Answer> callAll(List<Peer> peers, Greeting own);

    /** Greets a machine without waiting for its answer. */
    void inform(Peer peer, Greeting own);

    Callers callers();

    /** Whether an address belongs to one of this machine's interfaces. */
    boolean isLocal(Peer peer);
}
