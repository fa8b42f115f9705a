package dev.torc.topology;

import java.util.List;

/** Paths in the coordination tree. docs/format/topology.md describes them. */
public final class Paths {
    public static final String TOPOLOGY = "/topology";
    public static final String LINEAGE = "/lineage";
    public static final String OFFER = "/offer";
    public static final String SETTINGS = "/settings";
    public static final String MANAGER = "/manager";
    public static final String FAILED = "/failed";
    public static final String FORMATS = "/formats";
    public static final String SIZE = "/size";
    public static final String PLACES = "/places";
    public static final String DEFINITIONS = "/definitions";
    public static final String FOLLOWERS = "/followers";
    public static final String NODES = "/nodes";
    public static final String LEASES = "/leases";
    public static final String REQUESTS = "/requests";

    /** Folders that are created before anything else. */
    public static final List<String> FOLDERS = List.of(NODES, LEASES, REQUESTS);

    /** Patches have no folder, because a tree that an older version created would lack it. */
    private static final String PATCH = "/patch-";

    /** The prefix of the ephemeral values with each process's {@link Finding findings}. */
    public static final String FINDINGS = "/findings-";

    /** The prefix of the ephemeral values by which managers say that they can read placement rules. */
    public static final String FOLLOWS_RULES = "/follows-rules-";

    private Paths() {}

    public static String findingsOfManager(int id) {
        return FINDINGS + "manager-" + id;
    }

    public static String findingsOfNode(String id) {
        return FINDINGS + "node-" + id;
    }

    /** Returns the path of the {@link Patch} that leads to a version of the topology. */
    public static String patch(int version) {
        return PATCH + version;
    }

    /** Undoes {@link #patch}. Returns -1 for any other path. */
    public static int patchVersion(String path) {
        try {
            return path.startsWith(PATCH) ? Integer.parseInt(path.substring(PATCH.length())) : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    public static String node(String id) {
        return NODES + "/" + id;
    }

    public static String place(String process) {
        return PLACES + "/" + process;
    }

    public static String follower(String node) {
        return FOLLOWERS + "/" + node;
    }

    public static String lease(String shard) {
        return LEASES + "/" + shard;
    }

    /** Returns the path of a shard's {@link BusyNote}, which has no folder for the same reason as a patch. */
    public static String busy(String shard) {
        return "/busy-" + shard;
    }

    public static String request(String shard) {
        return REQUESTS + "/" + shard;
    }
}
