package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells other regions what changes in one shard. It takes a stretch of the journal at a time and goes on when Kafka has
 * the events of it. So a slow or missing Kafka costs no memory: the position stays, and a key that changes often
 * meanwhile is sent once.
 */
final class ShardPublisher extends Worker {
    private static final Logger LOG = LoggerFactory.getLogger(ShardPublisher.class);
    private static final String KEYS_AT_ONCE = "10000";

    /** What few changes wait for others, so that an idle shard is asked fifty times a second. */
    private static final long PAUSE_MS = 20;

    private static final int FEW_KEYS = 100;
    private static final long RETRY_MS = 500;
    private static final long SAVE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PATIENCE_MS = 10_000;
    private static final byte[] REGION = "REGION".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CHANGED = "CHANGED".getBytes(StandardCharsets.US_ASCII);

    /** Hears how far a shard is. */
    interface Listener {
        /** All that the shard wrote before this time is in Kafka. */
        void reached(String shard, long timeMs);

        /** Remembers a position for the next relay. */
        void save(String shard, String position);

        /**
         * Called when the journal does not say what has changed in this shard.
         *
         * @param isNew whether no relay has told it before, so that nobody counts on having all of it
         */
        void missed(String shard, Node primary, boolean isNew) throws IOException, InterruptedException;

        /** Returns whether Kafka has everything that replaces the missed changes. */
        boolean isMended();
    }

    private final String shard;
    private final Home home;
    private final EventSender sender;
    private final Traffic traffic;
    private final Listener listener;
    private final ClusterClient calls;
    private volatile Node primary;
    private @Nullable NodeClient client;
    private @Nullable Node connected;
    private String position;
    private long savedNs = System.nanoTime() - SAVE_NS;
    private String saved;
    private boolean isFailing;

    /**
     * Whether changes before the position are still missing in Kafka. Clock and saved position then stay before the
     * gap, so that other regions know that they are behind, and the next relay finds the gap too.
     */
    private boolean hasGap;

    /** @param position where the relay before has stopped; {@link Home#NOWHERE}: there was none */
    ShardPublisher(
            String shard,
            Node primary,
            String position,
            Home home,
            EventSender sender,
            Traffic traffic,
            Listener listener) {
        super(Thread.ofVirtual().name("shard-" + shard));
        this.shard = shard;
        this.primary = primary;
        this.position = position;
        this.saved = position;
        this.home = home;
        this.sender = sender;
        this.traffic = traffic;
        this.listener = listener;
        this.calls = home.calls(PATIENCE_MS);
    }

    /** Says which node is the shard's primary now. */
    void primary(Node now) {
        primary = now;
    }

    @Override
    void run() {
        try (ClusterClient _ = calls) {
            while (!isClosing()) {
                try {
                    if (publish() < FEW_KEYS) {
                        Thread.sleep(PAUSE_MS);
                    }
                    if (isFailing) {
                        LOG.info("Shard {} is told to other regions again", shard);
                        isFailing = false;
                    }
                } catch (IOException e) {
                    if (isClosing()) {
                        return;
                    }
                    if (!isFailing) {
                        LOG.warn("Shard {} cannot be told to other regions now: {}", shard, e.getMessage());
                        isFailing = true;
                    }
                    disconnect();
                    Thread.sleep(RETRY_MS);
                }
            }
        } catch (InterruptedException | InterruptException e) {
            Thread.currentThread().interrupt();
        } finally {
            disconnect();
        }
    }

    /** Publishes what has changed since the position, and moves it on. Returns how many keys that were. */
    private int publish() throws IOException, InterruptedException {
        RespValue own = client().call("TORC", "CHANGES", position, KEYS_AT_ONCE);
        String next = own.item(1).text();
        long asOfMs = own.item(2).integer();
        int count = 0;
        if (own.item(3).isNull() || own.item(5).integer() == 1) {
            listener.missed(shard, primary, position.equals(Home.NOWHERE));
            hasGap = true;
        }
        if (!own.item(3).isNull()) {
            EventSender.Batch batch = sender.new Batch();
            List<RespValue> keys = own.item(3).items();
            count = keys.size();
            sendKeys(keys, batch);
            sendTags(own.item(4).items(), batch);
            batch.await();
        }
        position = next;
        hasGap = hasGap && !listener.isMended();
        if (hasGap) {
            return count;
        }
        if (asOfMs > 0) {
            listener.reached(shard, asOfMs);
        }
        if (!position.equals(saved) && System.nanoTime() - savedNs > SAVE_NS) {
            listener.save(shard, position);
            saved = position;
            savedNs = System.nanoTime();
        }
        return count;
    }

    private void sendKeys(List<RespValue> names, EventSender.Batch batch) throws IOException {
        List<ClusterClient.Request> requests = new ArrayList<>(names.size());
        for (RespValue name : names) {
            byte[] key = name.bytes();
            if (key != null) {
                requests.add(new ClusterClient.Request(Slots.of(key), REGION, CHANGED, key));
            }
        }
        calls.call(requests, (index, reply) -> {
            if (reply.isError()) {
                traffic.refused(reply.text());
                return;
            }
            byte[] state = reply.item(0).bytes();
            if (state != null) {
                ClusterClient.Request request = requests.get(index);
                batch.send(request.slot(), new Event.Key(request.words()[2], state));
                traffic.told();
            }
        });
    }

    private void sendTags(List<RespValue> hashes, EventSender.Batch batch) throws IOException {
        if (!hashes.isEmpty()) {
            List<Integer> tags = new ArrayList<>(hashes.size());
            for (RespValue hash : hashes) {
                tags.add((int) hash.integer());
            }
            batch.send(0, new Event.Tags(tags));
            traffic.told();
        }
    }

    private NodeClient client() throws IOException {
        NodeClient known = client;
        if (known == null || !primary.equals(connected)) {
            disconnect();
            connected = primary;
            known = home.connect(primary);
            client = known;
        }
        return known;
    }

    private void disconnect() {
        NodeClient old = client;
        client = null;
        if (old != null) {
            old.close();
        }
    }

    /** Ends the thread and waits for it. Then the position of all that was sent is saved. */
    @Override
    public void close() {
        super.close();
        if (!hasGap && !position.equals(saved)) {
            listener.save(shard, position);
        }
    }
}
