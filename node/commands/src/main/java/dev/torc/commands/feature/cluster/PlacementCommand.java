package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.hashing.PlacementRules.Group;
import dev.torc.store.hashing.PlacementRules.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** TORC PLACEMENT: lists, adds and removes the cluster's placement rules. */
final class PlacementCommand {
    private PlacementCommand() {}

    static void run(Call call) {
        Cluster cluster = call.server().cluster();
        if (cluster == null) {
            throw new CommandException("ERR placement rules need a cluster: this server has all of its keys");
        }
        if (call.count() == 3 && call.is(2, "list")) {
            list(call.reply(), call.keyspace().homes().rules().groups());
        } else if (call.count() == 3 && call.is(2, "cancel")) {
            await(call, cluster::cancelPlacing);
        } else if (call.count() >= 5 && (call.is(2, "add") || call.is(2, "remove"))) {
            change(call, cluster, call.is(2, "add"));
        } else {
            throw new CommandException("ERR syntax error (expected: LIST, CANCEL, or ADD or REMOVE with a database and"
                    + " PREFIX text, KEY name or IDENTIFIERS)");
        }
    }

    private static void list(Reply reply, List<Group> groups) {
        reply.array(groups.size());
        for (Group group : groups) {
            reply.map(5);
            reply.field("db", group.db());
            reply.field("slot", group.slot());
            names(reply, "prefixes", group.names().prefixes());
            names(reply, "keys", group.names().keys());
            reply.field("identifiers", group.names().identifiers() ? 1 : 0);
        }
    }

    private static void names(Reply reply, String field, List<String> names) {
        reply.bulk(field);
        reply.array(names.size());
        names.forEach(reply::bulk);
    }

    private static void change(Call call, Cluster cluster, boolean adds) {
        int db = call.requireInt(3);
        if (db < 0 || db >= call.server().databases()) {
            throw new CommandException(Errors.DB_OUT_OF_RANGE);
        }
        Names names = names(call);
        if (adds && call.keyspace().homes().pinned().has(db)) {
            call.reply().ok(); // all of its keys are together already
            return;
        }
        await(call, done -> {
            if (adds && oldProxy(call) instanceof Client proxy) {
                done.accept("OLDNODE the proxy at " + proxy.connection().remoteAddress()
                        + " runs an older version of Torc that cannot follow placement rules. Upgrade it first");
            } else {
                cluster.place(adds, db, names, done);
            }
        });
    }

    /** Such a proxy could not read the topology any more, and would not learn of failovers or new shards. */
    private static @Nullable Client oldProxy(Call call) {
        return call.server().clients().all().stream()
                .filter(ProxyConnections::isOfOldProxy)
                .findAny()
                .orElse(null);
    }

    private static void await(Call call, Consumer<Consumer<String>> work) {
        String error = Wait.<String>ask(call.client(), PlacementCommand.class, wait -> work.accept(wait::answer));
        if (error == null) {
            return;
        }
        if (error.isEmpty()) {
            call.reply().ok();
        } else {
            call.reply().error(error);
        }
    }

    private static Names names(Call call) {
        List<String> prefixes = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        boolean identifiers = false;
        int i = 4;
        while (i < call.count()) {
            if (call.is(i, "identifiers")) {
                identifiers = true;
                i++;
            } else if (i + 1 < call.count() && (call.is(i, "prefix") || call.is(i, "key"))) {
                (call.is(i, "prefix") ? prefixes : keys).add(call.text(i + 1));
                i += 2;
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        return new Names(prefixes, keys, identifiers);
    }
}
