package dev.torc.search.index;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import java.nio.charset.StandardCharsets;

/** Turns one name after the other into a key that the store can look up. One thread. */
final class KeyBuffer implements AutoCloseable {
    private final Hasher hasher;
    private final Key key = new Key();
    private NativeBuffer bytes = NativeBuffer.confined(256);

    KeyBuffer(Hasher hasher) {
        this.hasher = hasher;
    }

    /** Returns a key that is valid until the next call. */
    Key set(String name) {
        if (name.length() > bytes.size()) {
            NativeBuffer larger = NativeBuffer.confined(name.length());
            bytes.close();
            bytes = larger;
        }
        bytes.put(0, name.getBytes(StandardCharsets.ISO_8859_1));
        return key.set(bytes.address(), name.length(), hasher);
    }

    @Override
    public void close() {
        bytes.close();
    }
}
