package dev.torc.app.up;

import dev.torc.app.up.GreetingPort.Answer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The machines that have greeted this one recently. Those outside the peer list are known only this way. Thread-safe.
 */
final class Callers {
    static final long RETENTION_NS = TimeUnit.SECONDS.toNanos(20);

    record Caller(String host, Greeting greeting, long heardNs) {
        /** Includes the directory, because several machines may share a host. */
        String name() {
            String directory = greeting.holdings().directory();
            return directory.equals(UpDirectory.DEFAULT) ? host : host + " (" + directory + ")";
        }
    }

    private final LongSupplier nowNs;
    private final Map<String, Caller> byProcess = new LinkedHashMap<>();

    /** The process that last answered at each peer's address. It does not become unlisted by stopping. */
    private final Map<Peer, String> listed = new HashMap<>();

    Callers(LongSupplier nowNs) {
        this.nowNs = nowNs;
    }

    synchronized void hear(String host, Greeting greeting) {
        byProcess.put(greeting.process(), new Caller(host, greeting, nowNs.getAsLong()));
    }

    /** Whether a machine has said something that a roll call does not know. */
    synchronized boolean hasNewsSince(RollCall roll) {
        return !byProcess.values().stream().map(Caller::greeting).allMatch(roll::includes);
    }

    /** Returns the callers other than this machine and its peers, in the order of their first calls. */
    synchronized List<Caller> unlisted(String ownProcess, List<Answer> answers) {
        byProcess.values().removeIf(caller -> nowNs.getAsLong() - caller.heardNs > RETENTION_NS);
        byProcess.remove(ownProcess);
        listed.values().forEach(byProcess::remove);
        listed.keySet().retainAll(answers.stream().map(Answer::peer).toList());
        for (Answer answer : answers) {
            if (answer.greeting() instanceof Greeting peer) {
                listed.put(answer.peer(), peer.process());
                byProcess.remove(peer.process());
            }
        }
        return List.copyOf(byProcess.values());
    }
}
