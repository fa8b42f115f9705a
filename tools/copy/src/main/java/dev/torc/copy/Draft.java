package dev.torc.copy;

import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.store.types.BuildCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Builds a large value under another name, and renames it when it is whole. So clients never see a part of it. */
final class Draft {
    /** Beginning of the error for a key that exists and must not be replaced. */
    static final String EXISTS = "BUSYKEY";

    /** Most commands that are sent before their replies are read. */
    private static final int WINDOW = 16;

    private static final int TAGS_TRIED = 20 * Slots.COUNT;

    /** Time to live of a draft, in case the writer is killed. */
    private static final long ABANDONED_MS = 3_600_000;

    /** Sends the commands that build the value under a name. */
    interface Pieces {
        void send(byte[] name, BuildCommands.Sink to) throws IOException;
    }

    private final DatabaseKey key;
    private final long expireAtMs;
    private final boolean replaces;
    private final Pieces pieces;
    private final byte[] name;
    private int sent;
    private int answered;

    /** @param expireAtMs 0 for never */
    Draft(DatabaseKey key, Homes homes, long expireAtMs, boolean replaces, Pieces pieces) {
        this.key = key;
        this.expireAtMs = expireAtMs;
        this.replaces = replaces;
        this.pieces = pieces;
        this.name = nameBeside(key, homes).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns a new name in the key's home slot, because RENAME works only within a slot. */
    private static String nameBeside(DatabaseKey key, Homes homes) {
        int home = key.home(homes);
        String suffix = "}torc:draft:" + UUID.randomUUID();
        String name = "{" + Slots.tagFor(home) + suffix;
        // A short prefix in a placement rule may capture that tag.
        for (int i = 0; i < TAGS_TRIED && homes.ofLatin1(key.database(), name) != home; i++) {
            name = "{~" + i + suffix;
        }
        return name;
    }

    /**
     * Writes the value from its beginning. Returns the node's error, or an empty text if the key has the value.
     *
     * @throws IOException if another attempt may succeed
     */
    String write(NodeClient node) throws IOException {
        sent = 0;
        answered = 0;
        try {
            if (!replaces && node.ask("EXISTS", key.bytes()).integer() == 1) {
                return EXISTS;
            }
            node.ask("UNLINK", name); // an earlier attempt may have left a part
            pieces.send(name, words -> send(node, words));
            receive(node, 0);
            rename(node);
            return "";
        } catch (RefusedException e) {
            if (e.isForTheMoment()) {
                throw e;
            }
            node.send(NodeClient.words("UNLINK", name));
            for (sent++; answered < sent; answered++) {
                node.receive();
            }
            return e.error();
        }
    }

    private void rename(NodeClient node) throws IOException {
        if (node.ask("PTTL", name).integer() < 0) { // later pieces have begun a new draft without a time to live
            throw new RefusedException(node.address(), "its first pieces were evicted or have expired");
        }
        if (expireAtMs == 0) {
            node.ask("PERSIST", name);
        } else {
            node.ask("PEXPIREAT", name, expireAtMs);
        }
        try {
            if (replaces) {
                node.ask("RENAME", name, key.bytes());
            } else if (node.ask("RENAMENX", name, key.bytes()).integer() == 0) {
                throw new RefusedException(node.address(), EXISTS);
            }
        } catch (RefusedException e) {
            boolean hasExpired = expireAtMs != 0 && e.error().startsWith("ERR no such key");
            if (!hasExpired) {
                throw e;
            }
            node.ask("UNLINK", replaces ? key.bytes() : name);
        }
    }

    private void send(NodeClient node, byte[][] words) throws IOException {
        node.send(words);
        if (sent++ == 0) {
            node.send(NodeClient.words("PEXPIRE", name, ABANDONED_MS));
            sent++;
        }
        receive(node, WINDOW);
    }

    private void receive(NodeClient node, int unansweredMax) throws IOException {
        while (sent - answered > unansweredMax) {
            answered++;
            node.answer();
        }
    }
}
