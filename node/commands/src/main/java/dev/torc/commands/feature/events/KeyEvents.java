package dev.torc.commands.feature.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.commands.feature.pubsub.Message;
import dev.torc.commands.feature.pubsub.PubSub;
import dev.torc.memory.Memory;
import dev.torc.settings.KeyspaceEventsSetting;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Publishes key-space events of the classes in {@code notify-keyspace-events}. Any thread. */
public final class KeyEvents {
    private static final int FIELD_CHANNELS = KeyspaceEventsSetting.SUBKEYSPACE
            | KeyspaceEventsSetting.SUBKEYEVENT
            | KeyspaceEventsSetting.SUBKEYSPACE_ITEM
            | KeyspaceEventsSetting.SUBKEYSPACE_EVENT;
    private static final int CHANNELS =
            KeyspaceEventsSetting.KEYSPACE | KeyspaceEventsSetting.KEYEVENT | FIELD_CHANNELS;

    private final PubSub pubSub;
    private volatile int wanted;

    public KeyEvents(PubSub pubSub) {
        this.pubSub = pubSub;
    }

    /**
     * Sets which classes are published.
     *
     * @param classes bits of {@link KeyspaceEventsSetting}
     */
    public void want(int classes) {
        boolean any = (classes & CHANNELS) != 0 && (classes & ~CHANNELS) != 0;
        wanted = any ? classes : 0;
    }

    public boolean areOn() {
        return wanted != 0;
    }

    /** Whether events of one of these classes have a chance to be heard. */
    boolean wants(int classes) {
        return (wanted & classes) != 0 && pubSub.hasSubscribers();
    }

    /** Whether events of hashes name their fields. */
    boolean wantsFields() {
        return wants(FIELD_CHANNELS) && wants(KeyspaceEventsSetting.HASH);
    }

    public void expired(int db, byte[] key) {
        publish(KeyspaceEventsSetting.EXPIRED, "expired", db, key);
    }

    /** Publishes that fields of a hash have expired, and perhaps that it is gone with them. */
    void fieldsExpired(int db, byte[] key, List<byte[]> fields, boolean isGone) {
        publishOfHash("hexpired", db, key, fields);
        if (isGone) {
            publish(KeyspaceEventsSetting.GENERIC, "del", db, key);
        }
    }

    public void evicted(int db, byte[] key) {
        publish(KeyspaceEventsSetting.EVICTED, "evicted", db, key);
    }

    /** Publishes that a key was created. */
    public void added(int db, long key, int length) {
        if ((wanted & KeyspaceEventsSetting.NEW) != 0) {
            publish(KeyspaceEventsSetting.NEW, "new", db, Memory.toArray(key, length));
        }
    }

    /** Publishes that a command has looked for a missing key. */
    public void missed(int db, long key, int length) {
        if ((wanted & KeyspaceEventsSetting.KEY_MISS) != 0) {
            publish(KeyspaceEventsSetting.KEY_MISS, "keymiss", db, Memory.toArray(key, length));
        }
    }

    /** Publishes an event on the key's channel, then on the event's. */
    void publish(int ofClass, String event, int db, byte[] key) {
        int classes = wanted;
        if ((classes & ofClass) == 0 || !pubSub.hasSubscribers()) {
            return;
        }
        byte[] name = event.getBytes(StandardCharsets.US_ASCII);
        if ((classes & KeyspaceEventsSetting.KEYSPACE) != 0) {
            pubSub.publish(Message.of(channel("__keyspace@", db, key), name));
        }
        if ((classes & KeyspaceEventsSetting.KEYEVENT) != 0) {
            pubSub.publish(Message.of(channel("__keyevent@", db, name), key));
        }
    }

    /** Publishes an event of a hash, and then which fields it concerns. */
    void publishOfHash(String event, int db, byte[] key, List<byte[]> fields) {
        publish(KeyspaceEventsSetting.HASH, event, db, key);
        if (fields.isEmpty() || !wantsFields()) {
            return;
        }
        String name = new String(key, ISO_8859_1);
        List<String> names =
                fields.stream().map(field -> new String(field, ISO_8859_1)).toList();
        String all = names.stream().map(KeyEvents::withLength).collect(Collectors.joining(","));
        publishOn(KeyspaceEventsSetting.SUBKEYSPACE, "__subkeyspace@", db, name, event + "|" + all);
        publishOn(KeyspaceEventsSetting.SUBKEYEVENT, "__subkeyevent@", db, event, withLength(name) + "|" + all);
        if (!name.contains("\n")) { // a reader could not tell where the key ends
            for (String field : names) {
                publishOn(KeyspaceEventsSetting.SUBKEYSPACE_ITEM, "__subkeyspaceitem@", db, name + "\n" + field, event);
            }
        }
        publishOn(KeyspaceEventsSetting.SUBKEYSPACE_EVENT, "__subkeyspaceevent@", db, event + "|" + name, all);
    }

    private static String withLength(String name) {
        return name.length() + ":" + name;
    }

    private void publishOn(int kind, String prefix, int db, String end, String message) {
        if ((wanted & kind) != 0) {
            pubSub.publish(Message.of(channel(prefix, db, end.getBytes(ISO_8859_1)), message.getBytes(ISO_8859_1)));
        }
    }

    private static byte[] channel(String prefix, int db, byte[] end) {
        ByteArrayOutputStream channel = new ByteArrayOutputStream(prefix.length() + 8 + end.length);
        channel.writeBytes((prefix + db + "__:").getBytes(StandardCharsets.US_ASCII));
        channel.writeBytes(end);
        return channel.toByteArray();
    }
}
