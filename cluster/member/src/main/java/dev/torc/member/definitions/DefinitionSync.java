package dev.torc.member.definitions;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.commands.feature.users.ClusterUsers;
import dev.torc.commands.feature.users.Users;
import dev.torc.store.notes.Notes;
import dev.torc.topology.Coordination;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node's steps towards the managers' definitions, and its changes of them. Not thread-safe. */
final class DefinitionSync {
    /** A change that the managers have, or one that was refused, with the reply for its client. */
    record Made(ChangeResult reply, Edition edition) {}

    private static final long COMMIT_MS = 5_000;

    private final ServerState server;
    private final String node;
    private final Membership membership;
    private final LocalEdition local;
    private final WaitingCoordination waiting;
    private final DefinitionTree tree;
    private final AppliedVersions appliedVersions;
    private final DefinitionImport takeover;
    private final SettingRules settingRules;

    /** The users of this node's files that the cluster has been told of. */
    private Set<String> announced = Set.of();

    DefinitionSync(ServerState server, String node, Membership membership, LocalEdition local, Coordination service) {
        this.waiting = new WaitingCoordination(service);
        this.server = server;
        this.node = node;
        this.membership = membership;
        this.local = local;
        this.tree = new DefinitionTree(waiting, server.random());
        this.appliedVersions = new AppliedVersions(waiting, node);
        this.takeover = new DefinitionImport(tree, appliedVersions, server.log());
        this.settingRules = new SettingRules(server, node);
    }

    AppliedVersions appliedVersions() {
        return appliedVersions;
    }

    /** Reads the managers' definitions, and shows them to clients if they are complete. */
    void read() throws IOException {
        tree.read();
        giveBackNewer();
        adopt();
    }

    /** Gives this node's edition to managers that were restored from an older copy of their folder. */
    private void giveBackNewer() throws IOException {
        while (true) {
            Head theirs = tree.known().head();
            Edition own = local.newerThan(theirs);
            if (own == null) {
                return;
            }
            if (tree.replaceWith(own, new Deadline(COMMIT_MS))) {
                server.log()
                        .warn(
                                "The managers had older users and functions than this node, as after a restore."
                                        + " This node has replaced their change {} with its change {}",
                                theirs.count(),
                                own.head().count());
            } else {
                tree.read();
            }
        }
    }

    private void adopt() {
        if (tree.known().head().isComplete()) {
            local.adopt(tree.known());
        }
    }

    /** Does what is due after {@link #read}. It asks the managers nothing if nothing has changed. */
    void step() throws IOException {
        if (local.newerThan(tree.known().head()) != null) {
            read(); // a client's change has found older definitions, and could not replace them
        }
        if (!tree.known().head().isComplete()) {
            gather();
        }
        Edition edition = tree.known();
        if (edition.head().isComplete()) {
            announceOwnUsers();
            announce(settingRules.changes(membership.topology()));
            announce(local.memory().changes(tree.known()));
            local.memory().apply(local.shown());
            if (membership.leads()) {
                local.repeatInNotes();
            }
        }
        if (membership.topology().node(node) != null) {
            Edition now = tree.known();
            appliedVersions.tell(new AppliedVersions.Progress(now.head().origin(), now.version(), takeover.handedIn()));
        }
    }

    private void gather() throws IOException {
        List<Notes.Note> notes = local.newNotes();
        boolean leads = membership.leads();
        Topology topology = membership.topology();
        Shard mine = topology.shardOf(node);
        // A new shard gets its notes with its first slots.
        boolean isWhole = mine != null
                && (leads || membership.follows())
                && !topology.slots(mine.id()).isEmpty();
        if (!local.fallBack() && notes != null && (isWhole || isBeforeItsCluster())) {
            // A primary that knows of the complete definitions removes its users' notes. That deletes no user.
            if (!tree.isCurrent() || !notes.equals(local.newNotes())) {
                return;
            }
            local.show(notes);
        }
        if (leads && mine != null) {
            takeover.handIn(mine.id(), local.shown());
            if (mine.equals(topology.shards().getFirst())) {
                takeover.complete(topology.shards());
            }
            adopt();
        }
    }

    /** Returns whether this node is ready for clients, and its cluster is yet to be formed. Then it has no users. */
    private boolean isBeforeItsCluster() throws IOException {
        if (Users.of(server).gate().isOpen()
                || !membership.isLoaded()
                || membership.topology().isFormed()) {
            return false;
        }
        Coordination.Versioned found = waiting.read(Paths.TOPOLOGY);
        return found == null || !TopologyFormat.decode(found.value()).isFormed();
    }

    @SuppressWarnings("ReferenceEquality") // each change of the names makes another set
    private void announceOwnUsers() throws IOException {
        Set<String> own = Users.of(server).ownNames();
        if (own != announced) {
            Map<Subject, String> missing = ClusterUsers.of(server).unannounced();
            if (missing.isEmpty() || tree.change(missing, false, new Deadline(COMMIT_MS))) {
                announced = own;
                adopt();
            }
        }
    }

    private void announce(Map<Subject, String> changes) throws IOException {
        if (!changes.isEmpty() && tree.change(changes, false, new Deadline(COMMIT_MS))) {
            adopt();
        }
    }

    /**
     * Makes one attempt at a change. Returns null if another node was faster.
     *
     * @throws IOException if the change cannot be made now; the message says why
     */
    @Nullable Made change(Definitions.Edit edit, Deadline deadline) throws IOException {
        read();
        if (!tree.known().head().isComplete()) {
            throw new IOException("the managers do not keep users and functions yet (expected: a formed cluster with a"
                    + " primary in each shard, and this version of Torc on all managers and nodes)");
        }
        Map<Subject, String> changes = new LinkedHashMap<>();
        ChangeResult reply = edit.apply(changes);
        if (reply instanceof Failure) {
            changes.clear();
        }
        if (!tree.change(changes, false, deadline)) {
            return null;
        }
        adopt();
        Libraries.of(server).madeHere(changes.keySet());
        return new Made(reply, tree.known());
    }
}
