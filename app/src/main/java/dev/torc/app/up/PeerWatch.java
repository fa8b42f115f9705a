package dev.torc.app.up;

import dev.torc.app.up.GreetingPort.Answer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Greets the peers, and reports each problem with one of them when it appears and when it is gone. */
final class PeerWatch {
    private static final int PROBE_MS = 1_000;

    private final GreetingPort port;
    private final Membership membership;
    private final Consumer<String> log;
    private final Map<String, String> reported = new HashMap<>();

    PeerWatch(GreetingPort port, Membership membership, Consumer<String> log) {
        this.port = port;
        this.membership = membership;
        this.log = log;
    }

    List<Answer> greetAll() {
        List<Answer> answers = membership.peers().current().stream()
                .gather(Gatherers.mapConcurrent(PeerList.MAX_SEATS, peer -> port.call(peer, membership.greeting())))
                .toList();
        answers.forEach(this::take);
        return answers;
    }

    /** Whether an address leads to this process, with a certificate that names it. */
    boolean leadsHere(Peer self) {
        Answer answer = port.call(self, membership.greeting());
        if (!membership.isOwn(answer)) {
            waitFor(
                    "self",
                    "this machine at " + self + ": "
                            + (answer.greeting() == null ? answer.problem() : "another machine answers there")
                            + ". --address sets its address.");
        }
        return membership.isOwn(answer);
    }

    private void take(Answer answer) {
        if (answer.greeting() instanceof Greeting other) {
            membership.hear(other);
        }
        String objection = membership.objection(answer);
        String peer = answer.peer().toString();
        if (!objection.isEmpty()) {
            waitFor(peer, peer + ": " + objection + (objection.endsWith("?") ? "" : "."));
        } else if (reported.remove(peer) != null) {
            log.accept("Reached " + peer + ".");
        }
        if (membership.hasOtherPassword(answer)) {
            once("password " + peer, "Warning: " + peer + " has a different application password.");
        }
    }

    /** Reports the internal ports that a firewall blocks on peers that answer. */
    void probePorts(List<Answer> answers) {
        for (Answer answer : answers) {
            Peer peer = answer.peer();
            List<Integer> blocked = answer.greeting() == null
                    ? List.of()
                    : IntStream.rangeClosed(peer.nodePort(), peer.port() + Peer.INTERNAL_PORTS)
                            .filter(each -> isBlocked(peer, each))
                            .boxed()
                            .toList();
            if (!blocked.isEmpty()) {
                waitFor(
                        "ports " + peer,
                        peer + ": these ports are unreachable: " + blocked + ". Check its log and the firewall.");
            }
        }
    }

    private static boolean isBlocked(Peer peer, int port) {
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(peer.host(), port), PROBE_MS);
            return false;
        } catch (IOException e) {
            boolean isLeadersPort = port == peer.managerPort() + 1; // the others do not listen there
            return !(isLeadersPort && e instanceof ConnectException);
        }
    }

    void waitFor(String topic, String what) {
        once(topic, "Waiting for " + what);
    }

    /** Prints a line, unless it was the last one on its topic. */
    void once(String topic, String line) {
        if (!line.equals(reported.put(topic, line))) {
            log.accept(line);
        }
    }
}
