package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.hashing.Key;

/** Key-space events of commands on streams. */
final class StreamEvents {
    private StreamEvents() {}

    static void tell(Call call, String event, Key key) {
        KeyWatch.of(call.server()).tell(call, KeyspaceEventsSetting.STREAM, event, key);
    }
}
