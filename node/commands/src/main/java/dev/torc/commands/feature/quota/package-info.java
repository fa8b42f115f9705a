/**
 * Budgets that all clients share. When one is full, {@link dev.torc.commands.feature.quota.QuotaUsage} finds the
 * largest holder, the feature reclaims from it safely, and {@link dev.torc.commands.call.client.Shortages} counts it.
 */
@NullMarked
package dev.torc.commands.feature.quota;

import org.jspecify.annotations.NullMarked;
