package dev.torc.coordination;

import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** A znode that exists only while its process is connected, and is created again in each session. Thread-safe. */
final class EphemeralValue {
    private static final int ANY_VERSION = -1;

    private final String root;
    private final String path;
    private byte @Nullable [] value;

    EphemeralValue(String root, String path) {
        this.root = root;
        this.path = path;
    }

    /** Returns whether the value has changed. Null deletes the znode. */
    synchronized boolean set(byte @Nullable [] next) {
        boolean differs = !Arrays.equals(value, next);
        value = next;
        return differs;
    }

    void writeTo(ZooKeeper client) {
        // The password may have been rotated since the session began.
        client.getACL(root, null, (_, _, _, access, _) -> write(client, access), null);
    }

    private synchronized void write(ZooKeeper client, @Nullable List<ACL> access) {
        if (value == null) {
            client.delete(path, ANY_VERSION, (_, _, _) -> {}, null);
        } else if (access != null) {
            // One of the two succeeds. Updating the znode would not do, because an earlier session may own it.
            Op create = Op.create(path, value, access, CreateMode.EPHEMERAL);
            client.multi(List.of(Op.delete(path, ANY_VERSION), create), (_, _, _, _) -> {}, null);
            client.multi(List.of(create), (_, _, _, _) -> {}, null);
        }
    }
}
