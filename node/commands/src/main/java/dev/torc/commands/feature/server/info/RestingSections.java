package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.spec.Modules;
import dev.torc.store.notes.TransactionNotes;

/** INFO's sections that stay the same while a server runs. */
final class RestingSections {
    private RestingSections() {}

    static void modules(InfoSource now, InfoText out) {
        out.section("Modules");
        for (Modules.BuiltIn module : Modules.BUILT_IN) {
            out.field(
                    "module",
                    "name=" + module.name() + ",ver=" + Modules.VERSION
                            + ",api=1,filters=0,usedby=[],using=[],options=[]");
        }
    }

    static void cluster(InfoSource now, InfoText out) {
        out.section("Cluster");
        out.field("cluster_enabled", now.server().cluster() == null ? 0 : 1);
        TransactionNotes transactions = now.server().keyspace().transactions();
        if (transactions.partsEver() > 0) {
            out.field("cluster_prepared_transactions", transactions.parts())
                    .field("cluster_prepared_transactions_total", transactions.partsEver());
        }
    }
}
