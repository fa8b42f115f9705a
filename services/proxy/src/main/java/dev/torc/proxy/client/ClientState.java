package dev.torc.proxy.client;

import dev.torc.commands.feature.users.User;
import dev.torc.proxy.resp.ReplyMode;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.server.hosting.Login;
import dev.torc.server.hosting.SessionOptions;
import org.jspecify.annotations.Nullable;

/** The state that a client has set for its connection: user, name, protocol, database. */
final class ClientState {
    ReplyMode replies = ReplyMode.ON;
    boolean resp3;
    int database;
    String name = "";
    String library = "";
    String libraryVersion = "";
    boolean followsRedirects;
    boolean confirmsDeletes;

    /** Shown by CLIENT LIST. They change nothing, since clients share their connections to nodes. */
    boolean noEvict;

    boolean noTouch;

    /** Whether it has asked to debug its next script. That one is refused, as a node does it. */
    boolean debugsNextScript;

    /** Whether it has logged in as the default tenant with the configured password of the nodes. */
    boolean isAdministrator;

    private @Nullable Tenant tenant;

    /** Returns the client's tenant, or null if it has to log in first. */
    @Nullable Tenant tenant() {
        return tenant;
    }

    /** Whether this client may see the clients of a tenant. */
    boolean sees(@Nullable Tenant other) {
        return tenant != null && tenant.sees(other);
    }

    boolean isAuthenticated() {
        return tenant != null;
    }

    /** Moves the client to a tenant. Returns false if the tenant has too many clients. */
    boolean enter(Tenant next) {
        if (next != tenant && !next.enter()) {
            return false;
        }
        if (next != tenant) {
            leave();
        }
        tenant = next;
        return true;
    }

    void leave() {
        if (tenant != null) {
            tenant.leave();
            tenant = null;
        }
    }

    /**
     * Logs a new client in if the default tenant needs no password. Returns false if that tenant has too many clients.
     */
    boolean begin(Tenants tenants) {
        Tenant open = tenants.get(Tenant.DEFAULT);
        leave();
        return open == null || open.needsPassword() || enter(open);
    }

    Login login() {
        User user = tenant == null ? null : tenant.user();
        return new Login(tenant != null, user == null ? User.DEFAULT : user.name(), user == null && !isAdministrator);
    }

    SessionOptions options(long id) {
        return new SessionOptions(
                id,
                database,
                resp3 ? 3 : 2,
                name,
                library,
                libraryVersion,
                noEvict,
                noTouch,
                followsRedirects,
                confirmsDeletes);
    }

    void options(SessionOptions to) {
        database = to.database();
        resp3 = to.protocol() == 3;
        name = to.name();
        library = to.library();
        libraryVersion = to.libraryVersion();
        noEvict = to.noEvict();
        noTouch = to.noTouch();
        followsRedirects = to.followsRedirects();
        confirmsDeletes = to.confirmsDeletes();
    }

    /** Returns to the state of a new connection. */
    void reset(int firstDatabase) {
        resp3 = false;
        database = firstDatabase;
        name = "";
        replies = ReplyMode.ON;
        noEvict = false;
        noTouch = false;
        debugsNextScript = false;
    }
}
