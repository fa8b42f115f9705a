/**
 * Proxy authentication and per-user limits. A {@link dev.torc.proxy.tenant.Tenant} comes from
 * {@link dev.torc.proxy.tenant.Tenants} or {@link dev.torc.proxy.tenant.NodeUsers}, which update it in place so that
 * its clients stay connected. Any thread may read.
 */
@NullMarked
package dev.torc.proxy.tenant;

import org.jspecify.annotations.NullMarked;
