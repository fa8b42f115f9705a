package dev.torc.proxy.tenant;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All tenants by name. The set never changes, but each tenant's state does. */
public final class Tenants {
    private final Map<String, Tenant> byName;

    public Tenants(List<Tenant.Settings> settings) {
        this(new LinkedHashMap<>());
        settings.forEach(each -> byName.put(each.name(), new Tenant(each)));
    }

    private Tenants(Map<String, Tenant> byName) {
        this.byName = byName;
    }

    /**
     * Returns these tenants after a change of settings. Tenants that existed before keep their clients and get the new
     * limits.
     */
    public Tenants after(Tenants before) {
        Map<String, Tenant> all = new LinkedHashMap<>(byName);
        all.replaceAll((name, now) -> {
            Tenant known = before.byName.get(name);
            return known == null ? now : known.become(now);
        });
        return new Tenants(all);
    }

    /** Returns one tenant for all clients, without password and limits. */
    public static Tenants open() {
        return new Tenants(List.of(new Tenant.Settings(Tenant.DEFAULT, null, 0, 0)));
    }

    /** Returns the tenant of this name, or null. */
    public @Nullable Tenant get(String name) {
        return byName.get(name);
    }

    public Collection<Tenant> all() {
        return byName.values();
    }
}
