package dev.torc.copy;

import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.terminal.VisibleText;
import java.nio.charset.StandardCharsets;

/** A key in a database. Each character of the name is one byte. */
public record DatabaseKey(int database, String name) {
    public static DatabaseKey of(int database, byte[] name) {
        return new DatabaseKey(database, new String(name, StandardCharsets.ISO_8859_1));
    }

    public byte[] bytes() {
        return name.getBytes(StandardCharsets.ISO_8859_1);
    }

    public int slot() {
        return Slots.of(bytes());
    }

    /** Returns the slot whose shard has the key. */
    public int home(Homes homes) {
        return homes.ofLatin1(database, name);
    }

    /** Returns the name for a terminal. */
    public String visibleName() {
        return VisibleText.of(new String(bytes(), StandardCharsets.UTF_8));
    }
}
