package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RateLimit;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.Slots;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs what regions have missed of each other, both ways. A region publishes digests of its replicated keys, slot by
 * slot. Another one that has other digests publishes all events of these slots, then its own digests, which the first
 * one answers in the same way. Two answers are enough for both to have everything.
 *
 * <p>A region whose own journal has a gap sends its keys ahead of its digests. So it knows without an answer when its
 * writes are all in Kafka, which the promise about the age of values needs.
 *
 * <p>What is still to do takes one byte a slot, however much was missed. One thread, at a limited rate.
 */
final class Repair extends Worker implements Receiver.Mending {
    private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

    /** Slots whose digests go together. */
    private static final int TOGETHER = 64;

    /** Events with digests that may wait. Scattered differences make one event for each slot. */
    private static final int WAITING_MAX = Slots.COUNT;

    private static final int PAGES_AT_ONCE = 64;
    private static final int OWED_AT_ONCE = 1_024;
    private static final long PATIENCE_MS = 10_000;
    private static final long RETRY_MS = 1_000;
    private static final long LOOK_MS = 100;

    /** The slot's events are to be sent. */
    private static final byte SEND = 4;

    /** The lower bits: 0, or 1 + rounds of the digests that are to be sent. */
    private static final byte ROUNDS = 3;

    private final OwnTopic topic;
    private final KeyEvents keyEvents;
    private final RateLimit rate;
    private final Traffic traffic;
    private final BlockingQueue<Event.Digests> others = new ArrayBlockingQueue<>(WAITING_MAX);
    private final byte[] toDo = new byte[Slots.COUNT];

    /** Slots that {@link #resend} has named, and whose keys are not in Kafka yet. Guarded by {@code toDo}. */
    private final BitSet owed = new BitSet(Slots.COUNT);

    /** Counts the calls of {@link #resend}. Guarded by {@code toDo}. */
    private long gaps;

    private final ConnectedNodes calls;
    private boolean isFailing;

    /** @param bytesPerSecond that mending may send */
    Repair(Home home, OwnTopic topic, long bytesPerSecond, Traffic traffic) {
        super(Thread.ofVirtual().name("repair"));
        this.topic = topic;
        this.rate = new RateLimit(bytesPerSecond);
        this.traffic = traffic;
        this.calls = new ConnectedNodes(home, PATIENCE_MS);
        this.keyEvents = new KeyEvents(calls, topic, traffic);
    }

    /**
     * Sends all replicated keys of these slots, and compares them with the other regions afterwards. Returns at once.
     */
    void resend(int firstSlot, int lastSlot) {
        synchronized (toDo) {
            for (int slot = firstSlot; slot <= lastSlot; slot++) {
                toDo[slot] = (byte) (toDo[slot] & SEND | 1 + Event.ROUNDS);
            }
            gaps++;
            owed.set(firstSlot, lastSlot + 1);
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
            LOG.warn("Too many slots to compare at once: some are left out");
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
                    isFailing = false;
                } catch (IOException e) {
                    if (!isClosing() && !isFailing) {
                        LOG.warn("Comparing with other regions has to wait: {}", e.getMessage());
                        isFailing = true;
                    }
                    Thread.sleep(RETRY_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendOwed() throws IOException, InterruptedException {
        while (!hasResent()) {
            List<Integer> slots;
            long gapsBefore;
            synchronized (toDo) {
                slots = owed.stream().limit(OWED_AT_ONCE).boxed().toList();
                gapsBefore = gaps;
            }
            sendEvents(slots);
            synchronized (toDo) {
                if (gaps == gapsBefore) { // a newer gap may concern keys that were just read
                    slots.forEach(owed::clear);
                }
            }
        }
    }

    private void compareNow(Event.Digests theirs) throws IOException {
        int first = theirs.firstSlot();
        List<String> mine = digests(first, theirs.digests().size());
        synchronized (toDo) {
            for (int i = 0; i < mine.size(); i++) {
                if (!mine.get(i).equals(theirs.digests().get(i)) && theirs.rounds() > 0) {
                    int roundsLeft = theirs.rounds() - 1;
                    toDo[first + i] = (byte) (SEND | Math.max(toDo[first + i] & ROUNDS, 1 + roundsLeft));
                }
            }
        }
    }

    private List<String> digests(int firstSlot, int count) throws IOException {
        String[] digests = new String[count];
        List<ClusterClient.Request> requests = new ArrayList<>();
        for (int slot = firstSlot; slot < firstSlot + count; slot++) {
            requests.add(new ClusterClient.Request(slot, NodeClient.words("REGION", "DIGEST", slot, slot)));
        }
        calls.call(
                requests,
                (index, reply) -> digests[index] = reply.orThrow().item(0).text());
        return Arrays.asList(digests);
    }

    /** Sends what is to be sent of the next slots. */
    private void mend() throws IOException, InterruptedException {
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

    private void mend(int first, byte[] what) throws IOException, InterruptedException {
        sendEvents(IntStream.range(first, first + TOGETHER)
                .filter(slot -> (what[slot - first] & SEND) != 0)
                .boxed()
                .toList());
        if (Arrays.equals(what, new byte[TOGETHER])) {
            return;
        }
        int partitions = topic.partitions();
        OwnTopic.Batch batch = topic.batch();
        for (int i = 0; i < TOGETHER; ) {
            int rounds = (what[i] & ROUNDS) - 1;
            int next = i + 1;
            while (next < TOGETHER
                    && (what[next] & ROUNDS) - 1 == rounds
                    && first + next <= Topics.lastOfPartition(first + i, partitions)) {
                next++;
            }
            if (rounds >= 0) {
                batch.send(first + i, new Event.Digests(rounds, first + i, digests(first + i, next - i)));
            }
            i = next;
        }
        batch.await();
    }

    /** Sends all events of some slots, and waits until Kafka has them. */
    private void sendEvents(List<Integer> slots) throws IOException, InterruptedException {
        if (slots.isEmpty()) {
            return;
        }
        Deque<ClusterClient.Request> pages = new ArrayDeque<>();
        slots.forEach(slot -> pages.add(page(slot, "0")));
        OwnTopic.Batch batch = topic.batch();
        while (!pages.isEmpty()) {
            List<ClusterClient.Request> some = new ArrayList<>();
            while (some.size() < PAGES_AT_ONCE && !pages.isEmpty()) {
                some.add(pages.remove());
            }
            long[] bytes = new long[1];
            calls.call(some, (index, reply) -> {
                int slot = some.get(index).slot();
                String cursor = reply.orThrow().item(0).text();
                if (!cursor.equals("0")) {
                    pages.add(page(slot, cursor));
                }
                bytes[0] += send(slot, reply.item(1).items(), batch);
            });
            rate.take(bytes[0]);
        }
        keyEvents.await(batch);
    }

    private static ClusterClient.Request page(int slot, String cursor) {
        return new ClusterClient.Request(slot, NodeClient.words("REGION", "EVENTS", slot, cursor));
    }

    /** Sends pairs of a key and its state. Returns their bytes. */
    private long send(int slot, List<RespValue> events, OwnTopic.Batch batch) throws IOException {
        long bytes = 0;
        for (int i = 0; i + 1 < events.size(); i += 2) {
            byte[] key = events.get(i).bytes();
            byte[] state = events.get(i + 1).bytes();
            if (key != null && state != null) {
                batch.send(slot, new Event.Key(key, state));
                traffic.told();
                bytes += key.length + state.length;
            }
        }
        return bytes;
    }
}
