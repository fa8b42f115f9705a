package dev.torc.console;

import dev.torc.console.http.Exchange;
import dev.torc.console.users.Right;
import dev.torc.console.users.User;
import java.io.IOException;
import java.util.List;

/**
 * A method and a path of the API, with all that the {@link Gate} checks before the handler runs.
 *
 * @param name the path's part after /v1/
 * @param bodyMax in bytes
 * @param rights what the user needs beside a login. Commands that the handler sends as the user need none here
 */
record Route(String method, String name, Effect effect, int bodyMax, List<Right> rights, Handler handler) {
    /** Says whether a login that only looks may use a route. */
    enum Effect {
        LOOKS,
        CHANGES,
        CHANGES_UNLESS_PREVIEW,
        /** The handler checks the command that the request names. */
        AS_ITS_COMMAND,
        /** The body has the name and the password. */
        LOGS_IN
    }

    interface Handler {
        void serve(Exchange exchange, User user) throws IOException;
    }

    static Route get(String name, Handler handler, Right... rights) {
        return new Route("GET", name, Effect.LOOKS, 0, List.of(rights), handler);
    }

    static Route of(String method, String name, Effect effect, int bodyMax, Handler handler, Right... rights) {
        return new Route(method, name, effect, bodyMax, List.of(rights), handler);
    }

    @Override
    public String toString() {
        return method + " /v1/" + name;
    }
}
