package dev.torc.commands.feature.events;

import java.util.Arrays;

record ChangedKey(int db, byte[] name) {
    @Override
    public boolean equals(Object other) {
        return other instanceof ChangedKey key && db == key.db && Arrays.equals(name, key.name);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(name);
    }
}
