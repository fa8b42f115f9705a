package dev.torc.app.up;

import dev.torc.app.cluster.MachineProblems;
import dev.torc.app.up.Callers.Caller;
import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.text.Plural;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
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
 *
 * @param unlisted the machines outside the peer list, which may have data but have no vote
 */
record RollCall(Greeting own, List<Answer> answers, List<Caller> unlisted) {
    /** A promoted replica applies its own clock to all TTLs. */
    private static final long MAX_CLOCK_SKEW_MS = 30_000;

    /** A machine that has data. */
    private record Holder(String name, Greeting greeting, boolean isPeer) {
        String advice(String command) {
            return "\n    on " + name + ": " + greeting.command(command);
        }
    }

    boolean isOwn(Answer answer) {
        return answer.greeting() instanceof Greeting other && other.process().equals(own.process());
    }

    boolean includes(Greeting greeting) {
        return answers.stream().anyMatch(answer -> answer.greeting() instanceof Greeting peer && peer.repeats(greeting))
                || unlisted.stream().anyMatch(caller -> caller.greeting().repeats(greeting));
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

    /** Whether this machine and a running peer reject each other, so that the two could not continue alone. */
    boolean hasFailedHandshake() {
        return answers.stream().anyMatch(answer -> answer.isAlive() && answer.greeting() == null);
    }

    boolean mayStart() {
        if (!answers.stream().map(Answer::peer).toList().equals(own.peers().current()) || isOutvoted()) {
            return false;
        }
        if (!own.cluster().hasData() && (count(other -> other.cluster().hasData()) > 0 || seesRivals())) {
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

    /** Whether another machine has the data of a different cluster than this one. */
    boolean isContested() {
        return holders().anyMatch(other -> own.cluster().conflictsWith(other.greeting.cluster()));
    }

    boolean seesRivals() {
        return clusters().size() > 1;
    }

    /** Whether an operator may have chosen another cluster than this machine's. */
    boolean mayRejoin() {
        return isContested() || (own.cluster().hasData() && witnessOfRivals().isPresent());
    }

    /** Unlisted machines do not greet each other, so they rely on the peers to notice a conflict between them. */
    private Optional<Peer> witnessOfRivals() {
        return answers.stream()
                .filter(answer -> !isListed() && answer.greeting() instanceof Greeting other && other.seesRivals())
                .map(Answer::peer)
                .findFirst();
    }

    boolean isListed() {
        return answers.stream().anyMatch(this::isOwn);
    }

    /** Returns the name of a machine that has a cluster's data, or null. */
    @Nullable String holderOf(ClusterIdentity cluster) {
        return holders()
                .filter(holder -> holder.greeting.cluster().matches(cluster))
                .map(Holder::name)
                .findFirst()
                .orElse(null);
    }

    /** Returns the newest process of each unlisted machine that has the same peers, by the machine's name. */
    Map<String, Greeting> unlistedMembers() {
        return unlisted.stream()
                .filter(caller -> hasSameMachines(caller.greeting()))
                .collect(Collectors.toMap(Caller::name, Caller::greeting, (_, newer) -> newer, TreeMap::new));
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
                .filter(cluster -> clusters.size() == 1
                        || cluster.stream().filter(Holder::isPeer).count()
                                >= own.peers().majority())
                .flatMap(List::stream)
                .filter(holder -> own.peers().hasSameFounders(holder.greeting.peers()))
                .map(holder -> holder.greeting.generation())
                .max(Comparator.naturalOrder());
    }

    /** Returns how to choose between clusters, or null if there is only one. */
    @Nullable String choice() {
        List<List<Holder>> clusters = clusters();
        if (clusters.size() < 2) {
            return witnessOfRivals()
                    .map(peer -> MachineProblems.RIVALS + "Run 'torc cluster status' on " + peer + ".")
                    .orElse(null);
        }
        StringBuilder text = new StringBuilder(MachineProblems.RIVALS + "Choose one.");
        for (List<Holder> kept : clusters) {
            text.append(kept.stream()
                    .map(Holder::name)
                    .collect(Collectors.joining(" and ", "\n  To keep the data of ", age(kept) + ", run")));
            holders().filter(other -> !kept.contains(other)).forEach(other -> text.append(other.advice("rejoin")));
        }
        return text.toString();
    }

    private static String age(List<Holder> cluster) {
        return cluster.stream()
                .map(holder -> holder.greeting.holdings().sinceMs())
                .filter(sinceMs -> sinceMs > 0)
                .min(Comparator.naturalOrder())
                .map(sinceMs -> ", in use since " + Instant.ofEpochSecond(sinceMs / 1000))
                .orElse("");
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
        Holder survivor = clusters().getFirst().getFirst();
        return "The managers have no majority without " + missing
                + ". Check those machines first: start them if they are off, and repair the network if they are running."
                + " Only if they are lost for good, "
                + (survivor.isPeer
                        ? "rebuild the cluster from the surviving data:" + survivor.advice("recover")
                        : "start 'torc up' on empty machines at those addresses. They take over the data of "
                                + survivor.name + ".");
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
                all.add(new Holder(answer.peer().toString(), isOwn(answer) ? own : other, true));
            }
        }
        if (!isListed()) {
            all.add(new Holder("this machine", own, false));
        }
        unlistedMembers().forEach((name, other) -> all.add(new Holder(name, other, false)));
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
