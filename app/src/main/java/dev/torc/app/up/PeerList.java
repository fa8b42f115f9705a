package dev.torc.app.up;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The machines that run managers. Each manager ID is a <em>seat</em>, with the history of the machines that have held
 * it. Two lists merge by taking each seat's longer history, so all machines converge on a replacement, and the original
 * {@code --peers} stays valid.
 */
record PeerList(List<List<Peer>> seats) {
    static final int MAX_SEATS = 7;

    private static final int MAX_TEXT = 30_000;
    private static final Comparator<List<Peer>> LATER =
            Comparator.<List<Peer>>comparingInt(List::size).thenComparing(List::toString);

    /** The order of the peers does not matter. */
    static PeerList of(List<Peer> peers) {
        if (peers.size() % 2 == 0 || peers.size() > MAX_SEATS) {
            throw new IllegalArgumentException(
                    "--peers must name 1, 3, 5 or 7 machines, because they run the managers. A further machine joins with the same list, without being in it");
        }
        if (Set.copyOf(peers).size() < peers.size()) {
            throw new IllegalArgumentException("--peers names a machine twice");
        }
        return new PeerList(peers.stream().sorted().map(List::of).toList());
    }

    /** Parses {@link #encode}: seats separated by commas, and the holders of a seat by {@code >}. */
    static PeerList decode(String text) {
        return new PeerList(Stream.of(text.split(",", -1))
                .map(seat -> Stream.of(seat.split(">", -1))
                        .map(peer -> Peer.parse(peer, 0))
                        .toList())
                .toList());
    }

    String encode() {
        return seats.stream()
                .map(seat -> seat.stream().map(Peer::toString).collect(Collectors.joining(">")))
                .collect(Collectors.joining(","));
    }

    List<Peer> current() {
        return seats.stream().map(List::getLast).toList();
    }

    /** Returns a machine's manager ID, or 0 if it has no seat. */
    int idOf(Peer peer) {
        return current().indexOf(peer) + 1;
    }

    /** Returns the machines whose place a machine has taken, including itself. */
    List<Peer> predecessorsOf(Peer peer) {
        return idOf(peer) == 0 ? List.of(peer) : seats.get(idOf(peer) - 1);
    }

    /** Returns the machines that have been replaced, at most the last three of each seat. */
    List<Peer> former() {
        return seats.stream()
                .flatMap(seat ->
                        seat.reversed().stream().filter(peer -> idOf(peer) == 0).limit(3))
                .distinct()
                .toList();
    }

    /** Returns how many replicas a shard has by default. */
    int replicas() {
        return Math.min(2, seats.size() - 1);
    }

    int majority() {
        return seats.size() / 2 + 1;
    }

    boolean hasSameFounders(PeerList other) {
        return founders().equals(other.founders());
    }

    /** Whether this list adds peers to a cluster of one machine. */
    boolean outgrows(PeerList stored) {
        return stored.seats.size() == 1 && seats.size() > 1;
    }

    boolean hasReplacements() {
        return !founders().equals(current());
    }

    private List<Peer> founders() {
        return seats.stream().map(List::getFirst).toList();
    }

    /** Whether a list from the command line names only present or former holders of these seats. */
    boolean isDescribedBy(PeerList given) {
        return given.seats.size() == seats.size()
                && seats.stream().flatMap(List::stream).toList().containsAll(given.current());
    }

    PeerList merge(PeerList other) {
        return new PeerList(IntStream.range(0, seats.size())
                .mapToObj(i -> Collections.max(List.of(seats.get(i), other.seats.get(i)), LATER))
                .toList());
    }

    PeerList replace(Peer old, Peer next) {
        if (idOf(old) == 0) {
            throw new IllegalArgumentException("--replace " + old + " (expected: one of " + this + ")");
        }
        if (encode().length() > MAX_TEXT) {
            throw new IllegalArgumentException("the history of replacements is full; reuse the old machine's address");
        }
        return new PeerList(seats.stream()
                .map(seat -> seat.getLast().equals(old)
                        ? Stream.concat(seat.stream(), Stream.of(next)).toList()
                        : seat)
                .toList());
    }

    String join(Function<Peer, String> address) {
        return current().stream().map(address).collect(Collectors.joining(","));
    }

    /** Returns the addresses at which nodes, proxies and tools reach the managers. */
    String managers() {
        return join(peer -> peer.at(peer.managerPort()));
    }

    @Override
    public String toString() {
        return join(Peer::toString);
    }
}
