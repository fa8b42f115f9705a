package dev.torc.commands.feature.connection;

import dev.torc.commands.call.spec.Modules;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;

/** HELLO: chooses the protocol, may log in and name the client, and tells what answers it. */
public final class Hello {
    private static final int FIELDS = 7;

    private Hello() {}

    public static void run(ConnectionCall call) {
        if (call.count() > 1 && !call.isInteger(1)) {
            call.reply().error(Errors.PROTOCOL_NOT_AN_INTEGER);
            return;
        }
        long protocol = call.count() > 1 ? call.integer(1) : call.client().protocol();
        if (protocol != 2 && protocol != 3) {
            call.reply().error(Errors.NO_PROTOCOL);
            return;
        }
        // Nothing happens before all options are read. Of an option that is repeated, the last counts.
        int user = 0;
        int name = 0;
        for (int i = 2; i < call.count(); i++) {
            int more = call.count() - 1 - i;
            if (call.is(i, "auth") && more >= 2) {
                user = i + 1;
                call.redact(++i);
                call.redact(++i);
            } else if (call.is(i, "setname") && more >= 1) {
                name = ++i;
                if (!ClientOptions.requireName(call, name)) {
                    return;
                }
            } else {
                call.reply().error(Errors.helloOption(call.text(i)));
                return;
            }
        }
        if (user > 0 && !call.logIn(user)) {
            return;
        }
        if (!call.isLoggedIn()) {
            call.reply().error(ConnectionErrors.HELLO_NEEDS_AUTH);
            return;
        }
        if (name > 0) {
            call.client().name(call.text(name));
        }
        greet(call, (int) protocol);
    }

    private static void greet(ConnectionCall call, int protocol) {
        Reply reply = call.reply();
        call.protocol(protocol);
        reply.protocol(protocol);
        ConnectionCall.Identity identity = call.identity();
        reply.map(FIELDS + (identity.zone().isEmpty() ? 0 : 1));
        reply.field("server", "redis");
        reply.field("version", identity.version());
        reply.field("proto", protocol);
        reply.field("id", call.client().id());
        reply.field("mode", identity.mode());
        reply.field("role", identity.role());
        reply.bulk("modules");
        Modules.list(reply);
        if (!identity.zone().isEmpty()) {
            reply.field("availability_zone", identity.zone());
        }
    }
}
