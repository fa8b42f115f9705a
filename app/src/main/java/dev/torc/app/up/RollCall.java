package dev.torc.app.up;

import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The peers' answers to one round of greetings, and what follows from them for this machine. It does no I/O.
 *
 * <p>A machine starts once a majority of the managers' machines agrees with it, so a mistyped option cannot found a
 * second cluster. Wiping a majority can. Then only the cluster with a majority serves, and no data is discarded until
 * an operator has chosen between the two.
 */
record RollCall(Greeting own, List<Answer> answers) {
    /** A promoted replica applies its own clock to all TTLs. */
    private static final long MAX_CLOCK_SKEW_MS = 30_000;

    /** A machine that has data. */
    private record Holder(String name, Greeting greeting) {
        String advice(String command) {
            return "\n    on " + name + ": " + greeting.command(command);
        }
    }

    boolean isOwn(Answer answer) {
        return answer.greeting() instanceof Greeting other && other.process().equals(own.process());
    }

    /** Returns why a peer does not count, or an empty text if it does. */
    String objection(Answer answer) {
        Greeting other = answer.greeting();
        if (other == null || isOwn(answer)) {
            return answer.problem();
        }
        if (hasSameMachines(other) && own.cluster().conflictsWith(other.cluster())) {
            return "it has the data of another cluster";
        }
        if (!own.peers().hasSameFounders(other.peers())) {
            return "it has a different peer list, " + other.peers()
                    + (other.peers().current().size() == 1
                            ? ". To grow its cluster, restart it with --peers " + own.peers()
                            : ". To take over from a dead machine, use that list and --replace");
        }
        long skewMs = other.wallMs() - own.wallMs();
        return Math.abs(skewMs) <= MAX_CLOCK_SKEW_MS
                ? ""
                : "its clock is about " + Plural.of(Math.round(Math.abs(skewMs) / 60_000.0), "minute")
                        + (skewMs > 0 ? " ahead of" : " behind") + " this machine's. Synchronize both with NTP";
    }

    /** Returns the peers that agree with this machine, but serve no applications. */
    List<Peer> idlePeers() {
        return answers.stream()
                .filter(answer -> answer.greeting() instanceof Greeting other
                        && !other.isServing()
                        && objection(answer).isEmpty())
                .map(Answer::peer)
                .toList();
    }

    boolean mayStart() {
        if (!answers.stream().map(Answer::peer).toList().equals(own.peers().current()) || isOutvoted()) {
            return false;
        }
        if (!own.cluster().hasData() && count(other -> other.cluster().hasData()) > 0) {
            return clusterToJoin().isPresent() && hasQuorum();
        }
        boolean isUndecided = isContested() && !isMajority(own.cluster());
        return hasQuorum() && (!isUndecided || own.generation().soleManager() != null);
    }

    boolean hasQuorum() {
        return agrees(own.generation().voters(own.peers()), _ -> true);
    }

    /** Whether most voters are gone. One that only disagrees, for example about the secret, may be serving. */
    boolean hasLostQuorum() {
        PeerList voters = own.generation().voters(own.peers());
        return answers.stream()
                        .filter(answer -> voters.idOf(answer.peer()) != 0 && answer.isAlive())
                        .count()
                < voters.majority();
    }

    /** Whether a peer runs version 1.1, which does not say whether it has data. */
    boolean hasOlderPeer() {
        return count(other -> other.holdings().secretMarks().isEmpty()) > 0;
    }

    /** Whether enough peers follow this machine's generation to run its managers together. */
    boolean hasFollowers() {
        return agrees(
                own.peers(),
                other -> other.generation().number() == own.generation().number());
    }

    private boolean agrees(PeerList voters, Predicate<Greeting> condition) {
        return answers.stream()
                        .filter(answer -> voters.idOf(answer.peer()) != 0
                                && objection(answer).isEmpty())
                        .filter(answer -> answer.greeting() instanceof Greeting other && condition.test(other))
                        .count()
                >= voters.majority();
    }

    /** Whether a peer has the data of another cluster than this machine. */
    boolean isContested() {
        return holders().anyMatch(other -> own.cluster().conflictsWith(other.greeting.cluster()));
    }

    /** Whether a majority of the peers belongs to one other cluster. */
    boolean isOutvoted() {
        return holders()
                .map(other -> other.greeting.cluster())
                .anyMatch(other -> own.cluster().conflictsWith(other) && isMajority(other));
    }

    /** Returns the generation of the peers' cluster, unless there is none or an operator must choose. */
    Optional<Generation> clusterToJoin() {
        List<List<Holder>> clusters = clusters();
        return clusters.stream()
                .filter(cluster ->
                        clusters.size() == 1 || cluster.size() >= own.peers().majority())
                .flatMap(List::stream)
                .filter(holder -> own.peers().hasSameFounders(holder.greeting.peers()))
                .map(holder -> holder.greeting.generation())
                .max(Comparator.naturalOrder());
    }

    /** Returns how to choose between clusters, or null if there is only one. */
    @Nullable String choice() {
        List<List<Holder>> clusters = clusters();
        if (clusters.size() < 2) {
            return null;
        }
        StringBuilder text = new StringBuilder("The machines have the data of different clusters. Choose one.");
        for (List<Holder> kept : clusters) {
            text.append(kept.stream()
                    .map(Holder::name)
                    .collect(Collectors.joining(" and ", "\n  To keep the data of ", ", run")));
            holders().filter(other -> !kept.contains(other)).forEach(other -> text.append(other.advice("rejoin")));
        }
        return text.toString();
    }

    /** Returns how to continue without the peers that do not answer, or null if they are not needed. */
    @Nullable String recovery() {
        String missing = answers.stream()
                .filter(answer -> !answer.isAlive())
                .map(answer -> answer.peer().toString())
                .collect(Collectors.joining(" and "));
        if (!hasLostQuorum() || clusters().size() != 1) {
            return null;
        }
        return "The managers have no majority without " + missing
                + ". If that loss is permanent, rebuild the cluster from the surviving data:"
                + clusters().getFirst().getFirst().advice("recover");
    }

    /** Wiped machines know no history of replacements, so they take the current peers for the founders. */
    private boolean hasSameMachines(Greeting other) {
        return own.peers().hasSameFounders(other.peers())
                || own.peers().isDescribedBy(other.peers())
                || other.peers().isDescribedBy(own.peers());
    }

    private boolean isMajority(ClusterIdentity cluster) {
        return count(other -> other.cluster().matches(cluster)) >= own.peers().majority();
    }

    private long count(Predicate<Greeting> condition) {
        return answers.stream()
                .map(Answer::greeting)
                .filter(Objects::nonNull)
                .filter(condition)
                .count();
    }

    private Stream<Holder> holders() {
        List<Holder> all = new ArrayList<>();
        for (Answer answer : answers) {
            if (answer.greeting() instanceof Greeting other && hasSameMachines(other)) {
                all.add(new Holder(answer.peer().toString(), isOwn(answer) ? own : other));
            }
        }
        if (answers.stream().noneMatch(this::isOwn)) {
            all.add(new Holder("this machine", own));
        }
        return all.stream().filter(holder -> holder.greeting.cluster().hasData());
    }

    private List<List<Holder>> clusters() {
        return holders()
                .map(one -> holders()
                        .filter(other -> other.greeting.cluster().matches(one.greeting.cluster()))
                        .toList())
                .distinct()
                .toList();
    }
}
