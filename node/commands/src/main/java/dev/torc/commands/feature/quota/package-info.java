/**
 * Budgets that all clients share. When one is full, the client that takes the most gives way:
 * {@link dev.torc.commands.feature.quota.QuotaUsage} finds it, and {@link dev.torc.commands.call.client.Shortages}
 * counts it. Each feature decides how it gives way without breaking a promise.
 */
@NullMarked
package dev.torc.commands.feature.quota;

import org.jspecify.annotations.NullMarked;
