package dev.torc.nodes;

import dev.torc.store.Slots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** A temporary key in which a large value is built. It is renamed to the final key when it is complete. */
final class Draft {
    /** Most commands that are sent before their replies are read. */
    private static final int WINDOW = 16;

    /** Time to live of a draft, in case the writer is killed. */
    private static final String ABANDONED_MS = "3600000";

    private final NodeClient client;
    private final byte[] name;
    private int unanswered;
    private boolean isBegun;

    /** @param slot slot of the final key, since RENAME works only within a slot */
    Draft(NodeClient client, int slot) {
        this.client = client;
        int tag = 0;
        while (Slots.of(Integer.toString(tag).getBytes(StandardCharsets.US_ASCII)) != slot) {
            tag++;
        }
        this.name = ("{" + tag + "}torc:draft:" + UUID.randomUUID()).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Builds a value and renames the draft to {@code key}.
     *
     * @param expireAtMs 0 for never
     * @return false if the key existed and must not be replaced
     */
    boolean become(byte[] key, long expireAtMs, LargeCollection value, boolean replaces) throws IOException {
        if (!replaces && ask("EXISTS", key) == 1) {
            return false;
        }
        value.addTo(name, this::send);
        while (unanswered > 0) {
            receive();
        }
        boolean isDead = expireAtMs != 0 && expireAtMs <= System.currentTimeMillis();
        if (isDead) {
            ask("UNLINK", replaces ? key : name);
        }
        if (expireAtMs == 0) {
            ask("PERSIST", name);
        } else {
            ask("PEXPIREAT", name, text(Long.toString(expireAtMs)));
        }
        if (isDead) {
            return true;
        }
        if (replaces) {
            client.send(text("RENAME"), name, key);
            client.answer();
            return true;
        }
        boolean isNew = ask("RENAMENX", name, key) == 1;
        if (!isNew) {
            ask("UNLINK", name);
        }
        return isNew;
    }

    private void send(byte[]... words) throws IOException {
        client.send(words);
        unanswered++;
        if (!isBegun) {
            isBegun = true;
            client.send(text("PEXPIRE"), name, text(ABANDONED_MS));
            unanswered++;
        }
        while (unanswered >= WINDOW) {
            receive();
        }
    }

    private void receive() throws IOException {
        client.answer();
        unanswered--;
    }

    private long ask(String command, byte[]... words) throws IOException {
        byte[][] all = new byte[words.length + 1][];
        all[0] = text(command);
        System.arraycopy(words, 0, all, 1, words.length);
        client.send(all);
        return client.answer().integer();
    }

    private static byte[] text(String words) {
        return words.getBytes(StandardCharsets.US_ASCII);
    }
}
