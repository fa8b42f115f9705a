package dev.torc.commands.feature.events;

import dev.torc.commands.call.Call;
import dev.torc.memory.Memory;
import dev.torc.store.hashing.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the fields that a command changes in its hash, and publishes its events with them. */
public final class ChangedFields {
    /** Serves all commands while events are off. */
    static final ChangedFields UNHEARD = new ChangedFields(null);

    private final @Nullable KeyEvents events;
    private final List<byte[]> names = new ArrayList<>();

    ChangedFields(@Nullable KeyEvents events) {
        this.events = events;
    }

    public static ChangedFields of(Call call) {
        return KeyWatch.of(call.server()).newChangedFields();
    }

    /** Notes the field in argument {@code i}. */
    public void add(Call call, int i) {
        if (events != null && events.wantsFields()) {
            names.add(Memory.toArray(call.address(i), call.length(i)));
        }
    }

    /** Publishes an event of the command's key, which is locked. */
    public void tell(Call call, String event) {
        if (events != null) {
            Key key = call.key();
            events.publishOfHash(event, call.db(), Memory.toArray(key.address(), key.length()), names);
        }
    }
}
