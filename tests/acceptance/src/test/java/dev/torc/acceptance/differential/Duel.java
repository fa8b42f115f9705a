package dev.torc.acceptance.differential;

import dev.torc.peers.Quoting;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Redis and a server under test, side by side. Every run starts from an empty key space and new connections. */
final class Duel implements AutoCloseable {
    static final List<String> EXEC = List.of("EXEC");

    private static final String PING = "PING\r\n";

    /** How long a connection must be silent before raw bytes count as answered. */
    private static final int QUIET_MS = 30;

    private final Side redis;
    private final Side tested;
    private final ReplyRules rules;
    private final Lag lag = new Lag(System::currentTimeMillis);
    private final Map<RespConnection, Inbox> inboxes = new HashMap<>();

    /** Whether the running script's clients track keys that they have not read. */
    private boolean isBroadcasting;

    Duel(ServerUnderTest redis, ServerUnderTest tested, Differences differences) {
        this.redis = new Side(redis);
        this.tested = new Side(tested);
        this.rules = new ReplyRules(differences, lag::ms);
    }

    /** Step by step; all mismatches, and those of the key space afterwards. */
    List<Mismatch> run(List<Step> steps, Script.Session session) {
        start();
        List<Mismatch> mismatches = new ArrayList<>();
        long nowMs = System.currentTimeMillis();
        for (Step step : steps) {
            lag.beginStep();
            switch (step) {
                case Step.Call call -> call(call, session, nowMs, mismatches);
                case Step.Wait wait -> await(wait, session, nowMs, mismatches);
                case Step.Scan scan -> scan(scan, session, mismatches);
                case Step.Raw raw -> raw(raw, session, mismatches);
                case Step.Read read -> read(read, session, mismatches);
                case Step.Close close -> hangUp(close.client());
                case Step.Sleep sleep -> sleep(sleep.ms());
            }
        }
        compareKeys(mismatches);
        return mismatches;
    }

    /**
     * The same for a server that may refuse commands. It gets each command first, and Redis gets only those that it has
     * accepted, so the final comparison also shows that a refused command had no effect. An {@link Inbox} puts what it
     * sends into Redis's order.
     */
    List<Mismatch> runUnlessRefused(List<Step> steps, Script.Session session, Predicate<String> isRefusal) {
        start();
        List<Mismatch> mismatches = new ArrayList<>();
        long nowMs = System.currentTimeMillis();
        boolean hasRefused = false;
        inboxes.clear();
        isBroadcasting = steps.toString().contains(" BCAST");
        for (Step step : steps) {
            lag.beginStep();
            switch (step) {
                case Step.Call call -> hasRefused |= !callUnlessRefused(call, session, nowMs, isRefusal, mismatches);
                case Step.Wait wait -> {
                    if (blockUnlessAnswered(wait, session, nowMs, mismatches) instanceof RespReply reply) {
                        if (!hasRefused && !(reply.isError() && isRefusal.test(reply.text()))) {
                            mismatches.add(new Mismatch(wait.toString(), waits(true), reply.toString()));
                        }
                        return mismatches; // the later steps count on a client that waits
                    }
                }
                case Step.Read read -> {
                    if (hasRefused && !redis.hasInputSoon(read.client(), session)) {
                        return mismatches; // a refused command was to cause this reply
                    }
                    RespReply expected = redis.client(read.client(), session).read();
                    RespReply actual = inbox(read.client(), session).take(expected);
                    compareUnasked(read, expected, actual, mismatches);
                }
                case Step.Scan scan -> scan(scan, session, mismatches);
                case Step.Raw raw
                when raw.bytes().equals(PING) && steps.toString().contains("notify-keyspace-events") ->
                    compareEvents(raw, session, mismatches);
                case Step.Raw raw -> {
                    int before = mismatches.size();
                    raw(raw, session, mismatches);
                    if (mismatches.size() > before
                            && containsRefusal(mismatches.getLast().actual(), isRefusal)) {
                        mismatches.removeLast();
                        return mismatches; // Redis has run the refused command
                    }
                }
                case Step.Close close -> hangUp(close.client());
                case Step.Sleep sleep -> sleep(sleep.ms());
            }
        }
        compareKeys(mismatches);
        return mismatches;
    }

    private static boolean containsRefusal(String quoted, Predicate<String> isRefusal) {
        return Stream.of(quoted.split("^\"|\\\\r\\\\n", -1))
                .anyMatch(line -> line.startsWith("-") && isRefusal.test(line.substring(1)));
    }

    private Inbox inbox(String client, Script.Session session) {
        return inboxes.computeIfAbsent(tested.client(client, session), Inbox::new);
    }

    /** Compares all that a subscriber gets before its reply to PING. */
    private void compareEvents(Step.Raw ping, Script.Session session, List<Mismatch> mismatches) {
        RespConnection left = redis.client(ping.client(), session);
        Inbox right = inbox(ping.client(), session);
        redis.awaitTurns();
        left.send(PING);
        RespReply expected = left.read();
        for (; !Inbox.isReply(expected); expected = left.read()) {
            compareUnasked(ping, expected, right.take(expected), mismatches);
        }
        tested.client(ping.client(), session).send(PING);
        compareUnasked(ping, expected, right.take(expected), mismatches);
        right.unread()
                .forEach(extra -> mismatches.add(new Mismatch(ping.toString(), Differences.NOTHING, extra.toString())));
    }

    /** Returns the reply of the server under test if it does not block, and then sends nothing to Redis. */
    private @Nullable RespReply blockUnlessAnswered(
            Step.Wait wait, Script.Session session, long nowMs, List<Mismatch> mismatches) {
        Step.Call call = new Step.Call(wait.client(), Step.Match.EXACT, wait.words());
        tested.id(wait.client(), session);
        RespConnection right = send(tested, call, session, nowMs);
        if (!tested.awaitReplyOrBlock(wait.client(), session)) {
            return right.read();
        }
        redis.id(wait.client(), session);
        send(redis, call, session, nowMs);
        if (!redis.awaitReplyOrBlock(wait.client(), session)) {
            mismatches.add(new Mismatch(wait.toString(), waits(false), waits(true)));
        }
        return null;
    }

    /** Returns false if the server under test has refused the command. */
    private boolean callUnlessRefused(
            Step.Call call,
            Script.Session session,
            long nowMs,
            Predicate<String> isRefusal,
            List<Mismatch> mismatches) {
        if (tested.server().sendsToNodes(call.words())) {
            send(redis, call, session, nowMs).read();
            return true;
        }
        send(tested, call, session, nowMs);
        Inbox inbox = inbox(call.client(), session);
        // A second MONITOR gets no reply.
        RespReply reply = call.words().equals(List.of("MONITOR")) ? null : inbox.peekReply();
        if (reply != null && reply.isError() && isRefusal.test(reply.text())) {
            inbox.take(reply);
            // An unknown command aborts an open transaction, as the refusal has done.
            redis.client(call.client(), session).call(call.words().equals(EXEC) ? "DISCARD" : "REFUSED");
            return false;
        }
        RespReply expected = send(redis, call, session, nowMs).read();
        RespReply actual = inbox.take(expected);
        (isBroadcasting ? inboxes.values() : List.of(inbox)).forEach(each -> each.mayCache(call.words()));
        compare(call, expected, actual, mismatches);
        closeIfEnded(call, expected, actual);
        return true;
    }

    /**
     * The same for commands of one client, all written at once: fast, and closer together in time. After a mismatch the
     * following ones may be its consequences.
     */
    List<Mismatch> runPipelined(List<List<String>> commands, Script.Session session) {
        start();
        List<Mismatch> mismatches = new ArrayList<>();
        StringBuilder out = new StringBuilder();
        commands.forEach(words -> RespConnection.encode(words, out));
        RespConnection left = redis.client("a", session);
        RespConnection right = tested.client("a", session);
        left.send(out.toString());
        right.send(out.toString());
        List<Step.Call> queued = new ArrayList<>();
        for (List<String> words : commands) {
            Step.Call call = new Step.Call("a", Step.Match.EXACT, words);
            RespReply expected = left.read();
            RespReply actual = right.read();
            if (words.equals(EXEC)) {
                compareExec(call, queued, expected, actual, mismatches);
                queued.clear();
            } else {
                compare(call, expected, actual, mismatches);
            }
            if (expected.text().equals("QUEUED")) {
                queued.add(call);
            }
        }
        compareKeys(mismatches);
        return mismatches;
    }

    /** Each reply in that of EXEC by the rules of its own command. */
    private void compareExec(
            Step.Call exec, List<Step.Call> queued, RespReply expected, RespReply actual, List<Mismatch> mismatches) {
        int count = queued.size();
        if (count == 0 || expected.items().size() != count || actual.items().size() != count) {
            compare(exec, expected, actual, mismatches);
            return;
        }
        for (int i = 0; i < count; i++) {
            compare(queued.get(i), expected.items().get(i), actual.items().get(i), mismatches);
        }
    }

    /**
     * Commands of several clients, one after the other; the first word of each is the client's name. One whose command
     * waits for a key sends no others until it has its reply. Ends at the first mismatch.
     */
    List<Mismatch> runTogether(List<List<String>> commands, Script.Session session) {
        start();
        List<Mismatch> mismatches = new ArrayList<>();
        Map<String, Step.Call> waiting = new TreeMap<>();
        long nowMs = System.currentTimeMillis();
        for (List<String> words : commands) {
            Step.Call call = new Step.Call(words.getFirst(), Step.Match.EXACT, words.subList(1, words.size()));
            if (words.size() == 1 || waiting.containsKey(call.client())) {
                continue;
            }
            lag.beginStep();
            post(call.client(), call.words(), session, nowMs);
            waiting.put(call.client(), call);
            boolean expected = redis.awaitReplyOrBlock(call.client(), session);
            boolean actual = tested.awaitReplyOrBlock(call.client(), session);
            if (expected != actual) {
                return List.of(new Mismatch(call.toString(), waits(expected), waits(actual)));
            }
            readServed(waiting, call, session, mismatches);
            if (!mismatches.isEmpty()) {
                return mismatches;
            }
        }
        compareKeys(mismatches);
        return mismatches;
    }

    /** Compares who waits no more, and what they got. */
    private void readServed(
            Map<String, Step.Call> waiting, Step.Call cause, Script.Session session, List<Mismatch> mismatches) {
        for (Step.Call call : List.copyOf(waiting.values())) {
            boolean expected = redis.isBlocked(call.client());
            boolean actual = tested.isBlocked(call.client());
            if (expected != actual) {
                String after = call == cause ? "" : " after " + cause;
                mismatches.add(new Mismatch(call + after, waits(expected), waits(actual)));
            } else if (!expected) {
                waiting.remove(call.client());
                RespReply left = redis.client(call.client(), session).read();
                RespReply right = tested.client(call.client(), session).read();
                compare(call, left, right, mismatches);
                closeIfEnded(call, left, right);
            }
        }
    }

    private static String waits(boolean so) {
        return so ? "waits" : "replies";
    }

    /** Sends a command that may wait; its client's id is known from then on. */
    private void post(String client, List<String> words, Script.Session session, long nowMs) {
        redis.id(client, session);
        tested.id(client, session);
        Step.Call call = new Step.Call(client, Step.Match.EXACT, words);
        send(redis, call, session, nowMs);
        send(tested, call, session, nowMs);
    }

    private void await(Step.Wait wait, Script.Session session, long nowMs, List<Mismatch> mismatches) {
        post(wait.client(), wait.words(), session, nowMs);
        boolean expected = redis.awaitReplyOrBlock(wait.client(), session);
        boolean actual = tested.awaitReplyOrBlock(wait.client(), session);
        if (!expected || !actual) {
            mismatches.add(new Mismatch(wait.toString(), waits(expected), waits(actual)));
        }
    }

    private void start() {
        lag.beginRun();
        redis.reset();
        tested.reset();
    }

    private void call(Step.Call call, Script.Session session, long nowMs, List<Mismatch> mismatches) {
        RespConnection left = send(redis, call, session, nowMs);
        RespConnection right = send(tested, call, session, nowMs);
        RespReply expected = left.read();
        RespReply actual = right.read();
        compare(call, expected, actual, mismatches);
        closeIfEnded(call, expected, actual);
    }

    /** Closes a client on both servers if its connection has ended, so that its next step connects again. */
    private void closeIfEnded(Step step, RespReply expected, RespReply actual) {
        if (expected.kind() == RespReply.CLOSED || actual.kind() == RespReply.CLOSED) {
            closeClient(step.client());
        }
    }

    private void hangUp(String name) {
        redis.hangUp(name);
        tested.hangUp(name);
        tested.awaitSubscribers(redis.subscribers());
    }

    private void closeClient(String name) {
        redis.closeClient(name);
        tested.closeClient(name);
    }

    private static RespConnection send(Side side, Step.Call call, Script.Session session, long nowMs) {
        RespConnection connection = side.client(call.client(), session);
        StringBuilder out = new StringBuilder();
        RespConnection.encode(side.resolve(call.words(), nowMs, session), out);
        side.noteSettings(call.words());
        connection.send(out.toString());
        return connection;
    }

    private void compare(Step.Call call, RespReply expected, RespReply actual, List<Mismatch> mismatches) {
        if (isSilence(expected) || !rules.agree(call.words(), call.match(), expected, actual)) {
            mismatches.add(new Mismatch(call.toString(), expected.toString(), actual.toString()));
        }
    }

    /** A step that Redis does not answer is wrong: it ends the connection, so that later steps compare nothing. */
    private static boolean isSilence(RespReply reply) {
        return reply.kind() == RespReply.BROKEN;
    }

    private void read(Step.Read read, Script.Session session, List<Mismatch> mismatches) {
        RespReply expected = redis.client(read.client(), session).read();
        compareUnasked(read, expected, tested.client(read.client(), session).read(), mismatches);
    }

    private void compareUnasked(Step step, RespReply expected, RespReply actual, List<Mismatch> mismatches) {
        if (isSilence(expected) || !rules.agree(List.of(), Step.Match.EXACT, expected, actual)) {
            mismatches.add(new Mismatch(step.toString(), expected.toString(), actual.toString()));
        }
        closeIfEnded(step, expected, actual);
    }

    private void raw(Step.Raw raw, Script.Session session, List<Mismatch> mismatches) {
        RespConnection left = redis.client(raw.client(), session);
        RespConnection right = tested.client(raw.client(), session);
        left.send(raw.bytes());
        right.send(raw.bytes());
        redis.awaitTurns();
        tested.awaitTurns();
        String expected = left.readUntilQuiet(QUIET_MS);
        String actual = right.readUntilQuiet(QUIET_MS);
        long end = System.nanoTime() + Side.PATIENCE.toNanos();
        while (expected.length() != actual.length()
                && !rules.agreeOnBytes(raw.bytes(), expected, actual)
                && System.nanoTime() - end < 0) {
            boolean less = actual.length() < expected.length();
            if ((less ? actual : expected).endsWith(RespReply.END.wire())) {
                break;
            } else if (less) {
                actual += right.readUntilQuiet(QUIET_MS);
            } else {
                expected += left.readUntilQuiet(QUIET_MS);
            }
        }
        if (!rules.agreeOnBytes(raw.bytes(), expected, actual)) {
            mismatches.add(new Mismatch(raw.toString(), Quoting.quote(expected), Quoting.quote(actual)));
        }
        if (expected.endsWith(RespReply.END.wire()) || actual.endsWith(RespReply.END.wire())) {
            closeClient(raw.client());
        }
    }

    private void scan(Step.Scan scan, Script.Session session, List<Mismatch> mismatches) {
        Set<String> expected = scanAll(redis.client(scan.client(), session), scan.words());
        Set<String> actual = scanAll(tested.client(scan.client(), session), scan.words());
        if (!expected.equals(actual)) {
            mismatches.add(new Mismatch(scan.toString(), expected.toString(), actual.toString()));
        }
    }

    /** The keys, or the error. */
    private static Set<String> scanAll(RespConnection connection, List<String> options) {
        Set<String> keys = new TreeSet<>();
        String cursor = "0";
        do {
            List<String> words = new ArrayList<>(List.of("SCAN", cursor));
            words.addAll(options);
            RespReply reply = connection.call(words.toArray(String[]::new));
            if (reply.items().size() != 2) {
                return Set.of(reply.toString());
            }
            reply.items().getLast().items().forEach(key -> keys.add(Quoting.quote(key.text())));
            cursor = reply.items().getFirst().text();
        } while (!cursor.equals("0"));
        return keys;
    }

    private void compareKeys(List<Mismatch> mismatches) {
        long lagMs = lag.ms();
        mismatches.addAll(KeyspaceDump.of(redis).compare(KeyspaceDump.of(tested), lagMs));
    }

    @SuppressWarnings("ThreadSleep")
    private void sleep(int ms) {
        try {
            Thread.sleep(ms);
            lag.skip(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        redis.close();
        tested.close();
    }
}
