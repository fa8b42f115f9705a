package dev.torc.proxy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/**
 * A node of a simulated cluster. Its reply depends only on the words of the request, so a test can tell which request
 * it belongs to.
 */
final class SimulatedNode {
    private final Random random;
    private final int number;
    private final IntUnaryOperator ownerOfSlot;
    private final List<String> executed;
    private final Map<SimulatedLoop.Socket, String> unread = new LinkedHashMap<>();
    private final Set<SimulatedLoop.Socket> readOnly = new HashSet<>();
    private boolean down;
    private boolean cutOff;
    private Copy copy = Copy.CURRENT;
    private int reads;
    private boolean holdsWriters;
    private boolean hasLocalReads;
    private String uncommittedKey = "";

    /** What a node does with reads of other nodes' slots after READONLY. */
    enum Copy {
        /** It answers them, as a replica. */
        CURRENT,
        /** Its data is too old, and it names the primary. */
        REDIRECTS,
        /** Its data is too old, and it knows no primary. */
        REFUSES
    }

    /** @param executed gets the last word of each write, in the order in which the writes ran */
    SimulatedNode(Random random, int number, IntUnaryOperator ownerOfSlot, List<String> executed) {
        this.random = random;
        this.number = number;
        this.ownerOfSlot = ownerOfSlot;
        this.executed = executed;
    }

    void accept(SimulatedLoop.Socket socket) {
        if (down) {
            socket.end();
        } else if (!cutOff) {
            unread.put(socket, "");
        }
    }

    /** Ends the node's process. Requests on their way may have run or not, and their replies are lost. */
    void kill() {
        down = true;
        unread.keySet().forEach(socket -> {
            if (random.nextBoolean()) {
                work(socket, random.nextBoolean());
            }
            socket.end();
        });
        unread.clear();
    }

    /** Lets the network drop all packets. Connections stay silent for ever, as in the worst case of TCP's backoff. */
    void cutOff() {
        cutOff = true;
        unread.clear();
    }

    void refuseNewConnections() {
        down = true;
    }

    /** Stops serving the connections that may write, as if their replies waited for a commit. */
    void holdWriters() {
        holdsWriters = true;
    }

    void copy(Copy now) {
        copy = now;
    }

    /** Turns on {@code local-reads}, with one key whose reads are left to the primary. */
    void localReads(String except) {
        if (!hasLocalReads) {
            readOnly.forEach(SimulatedLoop.Socket::end);
            unread.keySet().removeAll(readOnly);
        }
        hasLocalReads = true;
        uncommittedKey = except;
    }

    /** Ends all faults. */
    void start() {
        down = false;
        cutOff = false;
        copy = Copy.CURRENT;
    }

    /** Returns how many reads have arrived, whatever their replies were. */
    int reads() {
        return reads;
    }

    /** Runs some of the requests that have come. */
    void step() {
        for (SimulatedLoop.Socket socket : List.copyOf(unread.keySet())) {
            if (socket.isClosed()) {
                unread.remove(socket);
            } else if (random.nextInt(3) > 0 && (!holdsWriters || readOnly.contains(socket))) {
                work(socket, true);
            }
        }
    }

    private void work(SimulatedLoop.Socket socket, boolean answers) {
        String input = unread.get(socket) + new String(socket.take(), StandardCharsets.ISO_8859_1);
        StringBuilder replies = new StringBuilder();
        int at = 0;
        while (at < input.length()) {
            List<String> words = new ArrayList<>();
            int next = parse(input, at, words);
            if (next < 0) {
                break;
            }
            at = next;
            replies.append(execute(socket, words));
        }
        unread.put(socket, input.substring(at));
        if (answers) {
            socket.send(replies.toString().getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** Parses a request. Returns the position of its end, or -1 if it is incomplete. */
    static int parse(String input, int from, List<String> words) {
        int at = input.indexOf("\r\n", from);
        if (at < 0) {
            return -1;
        }
        int count = Integer.parseInt(input.substring(from + 1, at));
        at += 2;
        for (int i = 0; i < count; i++) {
            int end = input.indexOf("\r\n", at);
            if (end < 0) {
                return -1;
            }
            int length = Integer.parseInt(input.substring(at + 1, end));
            at = end + 2 + length + 2;
            if (at > input.length()) {
                return -1;
            }
            words.add(input.substring(end + 2, end + 2 + length));
        }
        return at;
    }

    private String execute(SimulatedLoop.Socket socket, List<String> words) {
        String command = words.getFirst();
        if (command.equals("PING")) {
            return "+PONG\r\n";
        }
        if (command.equals("CLIENT")) {
            return hasLocalReads && readOnly.contains(socket) ? "+OK local-reads\r\n" : "+OK\r\n";
        }
        if (command.equals("READONLY")) {
            readOnly.add(socket);
            return "+OK\r\n";
        }
        boolean isRead = !command.equals("SET");
        boolean asReplica = isRead && readOnly.contains(socket);
        reads += isRead ? 1 : 0;
        int slot = dev.torc.store.hashing.Slots.of(words.get(1).getBytes(StandardCharsets.ISO_8859_1));
        int owner = ownerOfSlot.applyAsInt(slot);
        if (owner < 0 || asReplica && copy == Copy.REFUSES) {
            return "-CLUSTERDOWN The cluster is down\r\n";
        }
        boolean asks = hasLocalReads && words.get(1).equals(uncommittedKey);
        if (owner != number && (asks || !(asReplica && copy == Copy.CURRENT))) {
            return (asks ? "-ASK " : "-MOVED ") + slot + " 127.0.0.1:" + (owner + 1) + "\r\n";
        }
        return switch (command) {
            case "GET", "HSCAN", "PUBLISH" -> bulk("of " + words.get(1));
            case "MGET" -> {
                StringBuilder values = new StringBuilder("*" + (words.size() - 1) + "\r\n");
                words.stream().skip(1).forEach(key -> values.append(bulk("of " + key)));
                yield values.toString();
            }
            case "SET" -> {
                executed.add(words.get(2));
                yield bulk("done " + words.get(2));
            }
            default -> throw new IllegalArgumentException(words.toString());
        };
    }

    private static String bulk(String value) {
        return "$" + value.length() + "\r\n" + value + "\r\n";
    }
}
