package dev.torc.commands.feature.connection;

import dev.torc.commands.feature.cluster.ProxyConnections;
import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.protocol.reply.Deferral;
import dev.torc.protocol.reply.Errors;
import java.util.Map;
import java.util.function.Consumer;

/** The subcommands of CLIENT that only show or label clients. A server and a proxy run the same handlers. */
public final class ClientOptions {
    /** The handlers by the subcommand's full name. */
    public static final Map<String, Consumer<ConnectionCall>> HANDLERS = Map.of(
            "client|id", call -> call.reply().integer(call.client().id()),
            "client|info", ClientList::info,
            "client|list", ClientList::list,
            "client|getname", ClientOptions::getName,
            "client|setname", ClientOptions::setName,
            "client|setinfo", ClientOptions::setInfo,
            "client|capa", ClientOptions::capabilities,
            "client|no-evict", call -> turn(call, call.client()::noEvict),
            "client|no-touch", call -> turn(call, call.client()::noTouch));

    /** Longest name. Names take heap memory while their clients are connected. */
    private static final int NAME_MAX = 4096;

    private ClientOptions() {}

    /** Whether word {@code i} is printable ASCII without blanks, so that CLIENT LIST can be parsed. */
    private static boolean isName(ConnectionCall call, int i) {
        return call.length(i) <= NAME_MAX && call.text(i).chars().allMatch(c -> c >= '!' && c <= '~');
    }

    /** Checks the client's name in word {@code i}. Returns false after an error reply. */
    static boolean requireName(ConnectionCall call, int i) {
        if (!isName(call, i)) {
            call.reply().error(Errors.BAD_CLIENT_NAME);
            return false;
        }
        return true;
    }

    private static void getName(ConnectionCall call) {
        String name = call.client().name();
        call.reply().bulkOrNull(name.isEmpty() ? null : name);
    }

    private static void setName(ConnectionCall call) {
        if (requireName(call, 2)) {
            call.client().name(call.text(2));
            call.reply().ok();
        }
    }

    private static void setInfo(ConnectionCall call) {
        boolean library = call.is(2, "lib-name");
        if (!library && !call.is(2, "lib-ver")) {
            call.reply().error("ERR Unrecognized option '" + call.text(2) + "'");
            return;
        }
        if (!isName(call, 3)) {
            call.reply().error("ERR " + call.text(2) + " cannot contain spaces, newlines or special characters.");
            return;
        }
        if (library) {
            call.client().libraryName(call.text(3));
        } else {
            call.client().libraryVersion(call.text(3));
        }
        call.reply().ok();
    }

    /** CLIENT CAPA. Unknown names are ignored, as a client may be newer than the server. */
    private static void capabilities(ConnectionCall call) {
        String reply = "OK";
        for (int i = 2; i < call.count(); i++) {
            if (call.is(i, "redirect")) {
                call.client().followsRedirects(true);
            } else if (call.is(i, "confirmed-deletes")) {
                call.client().confirmDeletes();
            } else if (call.is(i, Deferral.CAPABILITY)) {
                call.acceptDeferredReplies();
            } else if (call.is(i, "stale-reads")) {
                call.acceptStaleReads();
            } else if (call.is(i, ProxyConnections.CAPABILITY)) {
                call.noteProxy();
            }
            for (ProxyReads reads : ProxyReads.values()) {
                if (call.is(i, reads.capability())) {
                    call.client().readsForProxy(reads);
                    reply = call.greetProxy();
                }
            }
        }
        call.reply().simple(reply);
    }

    private static void turn(ConnectionCall call, Consumer<Boolean> option) {
        if (call.is(2, "on") || call.is(2, "off")) {
            option.accept(call.is(2, "on"));
            call.reply().ok();
        } else {
            call.reply().error(Errors.SYNTAX);
        }
    }
}
