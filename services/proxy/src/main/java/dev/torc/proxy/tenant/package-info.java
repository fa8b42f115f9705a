/**
 * Who may log in, and the limits that clients of one name share. A {@link dev.torc.proxy.tenant.Tenant} is one of the
 * proxy's own {@link dev.torc.proxy.tenant.Tenants}, or one of the {@link dev.torc.proxy.tenant.NodeUsers}. Only these
 * two change its password and limits. It stays the same object then, so its clients stay connected. The package counts
 * clients, but knows none. Any thread may read.
 */
@NullMarked
package dev.torc.proxy.tenant;

import org.jspecify.annotations.NullMarked;
