package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.ServerState;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;

/** INFO's section about databases that have keys. */
public final class KeyspaceSection {
    /** How many keys are sampled to estimate the average time to live. */
    private static final int DRAWS = 40;

    private KeyspaceSection() {}

    static void keyspace(InfoSource now, InfoText out) {
        Keyspace keyspace = now.server().keyspace();
        out.section("Keyspace");
        for (int db = 0; db < keyspace.databases(); db++) {
            long keys = keyspace.size(db);
            if (keys > 0) {
                out.field(
                        "db" + db,
                        "keys=" + keys + ",expires=" + keyspace.volatileKeys(db) + ",avg_ttl="
                                + averageTtlMs(now.server(), db, now.nowMs()));
            }
        }
    }

    /**
     * Returns the average time to live of keys with an expiry, estimated from a small sample in milliseconds; 0 if the
     * sample has none.
     */
    public static long averageTtlMs(ServerState server, int db, long nowMs) {
        Keyspace keyspace = server.keyspace();
        if (keyspace.volatileKeys(db) == 0) {
            return 0;
        }
        long[] sum = new long[2];
        for (int i = 0; i < DRAWS; i++) {
            keyspace.walks().randomRecord(db, nowMs, server.random(), record -> {
                long expireAtMs = Record.expireAtMs(record, Record.layout(record));
                if (expireAtMs != Record.NEVER) {
                    sum[0] += expireAtMs - nowMs;
                    sum[1]++;
                }
            });
        }
        return sum[1] == 0 ? 0 : sum[0] / sum[1];
    }
}
