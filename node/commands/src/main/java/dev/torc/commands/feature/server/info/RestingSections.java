package dev.torc.commands.feature.server.info;

/**
 * INFO's sections about features that Torc does not have. They look like those of a Redis that does not use the
 * features.
 */
final class RestingSections {
    private RestingSections() {}

    static void modules(InfoSource now, InfoText out) {
        out.section("Modules");
    }

    static void cluster(InfoSource now, InfoText out) {
        out.section("Cluster");
        out.field("cluster_enabled", now.server().cluster() == null ? 0 : 1);
    }
}
