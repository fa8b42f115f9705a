/**
 * What clients saw of single keys, and whether one cache could have shown it to them.
 * {@link dev.torc.acceptance.history.Linearizability} checks the strict promise,
 * {@link dev.torc.acceptance.history.Unconfirmed} prepares a history for that of the default settings.
 */
@NullMarked
package dev.torc.acceptance.history;

import org.jspecify.annotations.NullMarked;
