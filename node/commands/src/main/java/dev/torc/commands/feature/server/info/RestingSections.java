package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.spec.Modules;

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
    }
}
