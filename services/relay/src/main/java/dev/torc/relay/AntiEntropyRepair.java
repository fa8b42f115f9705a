package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.RateLimit;
import dev.torc.relay.Event.Digests.Scope;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bidirectional anti-entropy repair. A region publishes per-slot digests of its replicated keys. A region whose digests
 * differ publishes those slots' events and then its own digests, which the first answers in the same way. They converge
 * after two answers.
 *
 * <p>A region with a gap in its own journal sends its {@linkplain InvalidationResender invalidation history}, then its
 * keys, then its digests. It therefore knows without an answer when all its writes are in Kafka, which the staleness
 * bound requires. A region that has lost events requests the same sequence.
 *
 * <p>Pending work takes one byte per slot, however much was missed. It runs on one rate-limited thread.
 */
final class AntiEntropyRepair extends Worker implements Receiver.Mending {
    private static final Logger LOG = LoggerFactory.getLogger(AntiEntropyRepair.class);

    /** Slots whose digests go together. */
    private static final int TOGETHER = 64;

    /** Events with digests that may wait. Scattered differences make one event for each slot. */
    private static final int WAITING_MAX = Slots.COUNT;

    private static final int OWED_AT_ONCE = 1_024;
    private static final long PATIENCE_MS = 10_000;
    private static final long RETRY_MS = 1_000;
    private static final long LOOK_MS = 100;

    /** The slot's events are to be sent. */
    private static final byte SEND = 4;

    /** The slot's digest is to say that the history has come ahead of it. */
    private static final byte RETOLD = 8;

    /** The lower bits: 0, or 1 + rounds of the digests that are to be sent. */
    private static final byte ROUNDS = 3;

    private final OwnTopic topic;
    private final InvalidationResender invalidationResender;
    private final KeyResender keyResender;
    private final BlockingQueue<Event.Digests> others = new ArrayBlockingQueue<>(WAITING_MAX);
    private final byte[] toDo = new byte[Slots.COUNT];

    /** Slots whose keys are owed after a gap, and are not in Kafka yet. Guarded by {@code toDo}. */
    private SlotSet owed = SlotSet.NONE;

    /** The owed slots whose invalidations may be lost too. Guarded by {@code toDo}. */
    private SlotSet owedHistory = SlotSet.NONE;

    /** The owed slots for whose history another region has asked. Guarded by {@code toDo}. */
    private SlotSet askedHistory = SlotSet.NONE;

    /** Slots for whose history another region has asked, and which are not owed yet. */
    private SlotSet questions = SlotSet.NONE;

    /** Counts the calls of {@link #resend}. Guarded by {@code toDo}. */
    private long gaps;

    private final ConnectedNodes calls;
    private boolean isFailing;

    /** @param bytesPerSecond that mending may send */
    AntiEntropyRepair(Home home, OwnTopic topic, long bytesPerSecond, Traffic traffic) {
        super(Thread.ofVirtual().name("repair"));
        this.topic = topic;
        this.calls = new ConnectedNodes(home, PATIENCE_MS);
        RateLimit rate = new RateLimit(bytesPerSecond);
        this.invalidationResender = new InvalidationResender(calls, topic, rate, traffic);
        this.keyResender = new KeyResender(calls, topic, rate, traffic);
    }

    /**
     * Sends all replicated keys of these slots, and compares them with the other regions afterwards. Returns at once.
     *
     * @param withHistory whether the invalidations that the region remembers go ahead of them
     */
    void resend(SlotSet slots, boolean withHistory) {
        synchronized (toDo) {
            slots.stream().forEach(slot -> toDo[slot] = (byte) (toDo[slot] & SEND | 1 + Event.ROUNDS));
            gaps++;
            owed = owed.with(slots);
            owedHistory = withHistory ? owedHistory.with(slots) : owedHistory;
        }
    }

    /** Returns whether Kafka has all that {@link #resend} has asked for. */
    boolean hasResent() {
        synchronized (toDo) {
            return owed.isEmpty();
        }
    }

    @Override
    public void ask(List<Event.Digests> questions) throws IOException {
        OwnTopic.Batch batch = topic.batch();
        for (Event.Digests question : questions) {
            batch.send(question.firstSlot(), question);
        }
        batch.await();
    }

    @Override
    public void compare(Event.Digests digests) {
        if (!others.offer(digests)) {
            LOG.warn("Too many slots to compare in one round; skipping some");
        }
    }

    @Override
    void run() {
        try (ConnectedNodes _ = calls) {
            Event.Digests digests = null; // stays over a failure, for the next attempt
            while (!isClosing()) {
                try {
                    sendOwed();
                    digests = digests != null ? digests : others.poll(LOOK_MS, TimeUnit.MILLISECONDS);
                    if (digests != null) {
                        compareNow(digests);
                        digests = null;
                    }
                    if (others.isEmpty()) {
                        mend();
                    }
                    if (others.isEmpty()) { // only now, or a question that is repeated would hold up its own answer
                        takeQuestions();
                    }
                    isFailing = false;
                } catch (IOException e) {
                    if (!isClosing() && !isFailing) {
                        LOG.warn("Cannot compare with other regions yet: {}", e.getMessage());
                        isFailing = true;
                    }
                    Thread.sleep(RETRY_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendOwed() throws IOException {
        while (!hasResent()) {
            SlotSet slots;
            SlotSet unknown;
            SlotSet asked;
            long gapsBefore;
            synchronized (toDo) {
                slots = owed;
                unknown = owedHistory.within(owed);
                asked = askedHistory.within(owed);
                gapsBefore = gaps;
            }
            long[] floors = invalidationResender.send(unknown, asked);
            for (int first = 0; first < Slots.COUNT; first += OWED_AT_ONCE) {
                SlotSet some = slots.within(SlotSet.range(first, first + OWED_AT_ONCE - 1));
                keyResender.send(some, slot -> floors[slot]);
                synchronized (toDo) {
                    if (gaps != gapsBefore) { // a newer gap may concern what was just read
                        break;
                    }
                    owed = owed.without(some);
                    owedHistory = owedHistory.without(some);
                    askedHistory = askedHistory.without(some);
                }
            }
        }
    }

    /** Answers all waiting questions for the history together, because each answer has all of it. */
    private void takeQuestions() {
        synchronized (toDo) {
            questions.stream().forEach(slot -> toDo[slot] = (byte) (RETOLD | Event.ROUNDS));
            owed = owed.with(questions);
            owedHistory = owedHistory.with(questions);
            askedHistory = askedHistory.with(questions);
        }
        questions = SlotSet.NONE;
    }

    private void compareNow(Event.Digests theirs) throws IOException {
        if (theirs.scope() == Scope.HISTORY && theirs.rounds() == Event.ROUNDS) {
            questions = questions.with(theirs.slots());
            return;
        }
        int first = theirs.firstSlot();
        List<String> mine = digests(calls, first, theirs.digests().size());
        synchronized (toDo) {
            for (int i = 0; i < mine.size(); i++) {
                if (!mine.get(i).equals(theirs.digests().get(i)) && theirs.rounds() > 0) {
                    int roundsLeft = theirs.rounds() - 1;
                    byte before = toDo[first + i];
                    toDo[first + i] = (byte) (SEND | before & RETOLD | Math.max(before & ROUNDS, 1 + roundsLeft));
                }
            }
        }
    }

    /** A slot's digest is the sum of its keys' digests, so it does not depend on how they are placed. */
    static List<String> digests(Nodes nodes, int firstSlot, int count) throws IOException {
        long[] sums = new long[count];
        List<ClusterClient.Request> requests = new ArrayList<>();
        for (KeyShare share : KeyShare.of(nodes.slots())) {
            for (int slot = firstSlot; slot < firstSlot + count; slot++) {
                requests.add(share.request(slot, "REGION", "DIGEST", slot, slot));
            }
        }
        nodes.call(
                requests,
                (index, reply) -> sums[index % count] +=
                        HexFormat.fromHexDigitsToLong(reply.orThrow().item(0).text()));
        return Arrays.stream(sums).mapToObj(HexFormat.of()::toHexDigits).toList();
    }

    /** Sends what is to be sent of the next slots. */
    private void mend() throws IOException {
        for (int first = 0; first < Slots.COUNT && others.isEmpty() && hasResent() && !isClosing(); first += TOGETHER) {
            byte[] now;
            synchronized (toDo) {
                now = Arrays.copyOfRange(toDo, first, first + TOGETHER);
                Arrays.fill(toDo, first, first + TOGETHER, (byte) 0);
            }
            try {
                mend(first, now);
            } catch (IOException e) {
                synchronized (toDo) {
                    for (int i = 0; i < TOGETHER; i++) {
                        toDo[first + i] |= now[i];
                    }
                }
                throw e;
            }
        }
    }

    private void mend(int first, byte[] what) throws IOException {
        if (Arrays.equals(what, new byte[TOGETHER])) {
            return;
        }
        BitSet differing = new BitSet();
        for (int i = 0; i < TOGETHER; i++) {
            differing.set(first + i, (what[i] & SEND) != 0);
        }
        keyResender.send(SlotSet.of(differing), _ -> 0);
        int partitions = topic.partitions();
        OwnTopic.Batch batch = topic.batch();
        for (int i = 0; i < TOGETHER; ) {
            int rounds = (what[i] & ROUNDS) - 1;
            int next = i + 1;
            while (next < TOGETHER
                    && (what[next] & ~SEND) == (what[i] & ~SEND)
                    && first + next <= Topics.lastOfPartition(first + i, partitions)) {
                next++;
            }
            if (rounds >= 0) {
                Scope scope = (what[i] & RETOLD) != 0 && rounds < Event.ROUNDS ? Scope.HISTORY : Scope.KEYS;
                batch.send(first + i, new Event.Digests(rounds, first + i, digests(calls, first + i, next - i), scope));
            }
            i = next;
        }
        batch.await();
    }
}
