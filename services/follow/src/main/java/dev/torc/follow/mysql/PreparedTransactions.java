package dev.torc.follow.mysql;

import dev.torc.follow.apply.Changes;
import java.io.IOException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * XA transactions that are prepared. The log has their rows at XA PREPARE, but readers see them only after XA COMMIT.
 * So their changes wait here, and the source offsets stay before the first of them. The next reading then sees it too.
 */
final class PreparedTransactions {
    static final long WEIGHT_MAX = 16 << 20;

    private static final int COUNT_MAX = 10_000;

    /** Offsets stay behind for so long. The log that a restart must read again would grow without bound otherwise. */
    private static final long HOLD_NS = TimeUnit.MINUTES.toNanos(2);

    private final Map<String, Changes> byId = new LinkedHashMap<>();
    private long weight;
    private @Nullable Gtids beforeFirst;
    private long heldNs;

    /** @param before all transactions ahead of this one */
    void add(String id, Changes changes, Gtids before) {
        if (byId.isEmpty()) {
            beforeFirst = before.copy();
            heldNs = System.nanoTime();
        }
        remove(id);
        if (byId.size() == COUNT_MAX) {
            remove(byId.keySet().iterator().next());
        }
        if (weight + changes.weight() > WEIGHT_MAX) {
            changes.coarsen();
        }
        weight += changes.weight();
        byId.put(id, changes);
    }

    /** Ends a transaction. Returns null if its rows are not known. */
    @Nullable Changes remove(String id) {
        Changes changes = byId.remove(id);
        weight -= changes == null ? 0 : changes.weight();
        return changes;
    }

    /** Returns where the next reading should begin, when this one has read some transactions. */
    Gtids start(Gtids read) {
        return byId.isEmpty() || beforeFirst == null || System.nanoTime() - heldNs > HOLD_NS ? read : beforeFirst;
    }

    /** Returns the ids of the transactions that a server still has as prepared, in the log's form. */
    static Set<String> at(Session session) throws IOException {
        Set<String> ids = new HashSet<>();
        for (Session.Values row : session.rows("XA RECOVER")) {
            String data = HexFormat.of().formatHex(Objects.requireNonNullElse(row.bytes(3), new byte[0]));
            int cut = 2 * Integer.parseInt(row.text(1));
            ids.add("x'" + data.substring(0, cut) + "',x'" + data.substring(cut) + "'," + row.text(0));
        }
        return ids;
    }
}
