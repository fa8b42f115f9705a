/**
 * Caches hot keys in the proxy. Each event loop has its own {@link dev.torc.proxy.hotkeys.HotKeys}, which documents the
 * staleness bound.
 *
 * <p>The caller must report each write to {@link dev.torc.proxy.hotkeys.WrittenKeys} before the client gets the reply,
 * and REGION FRESH and REGION WAIT to the client's {@link dev.torc.proxy.hotkeys.Freshness}.
 */
@NullMarked
package dev.torc.proxy.hotkeys;

import org.jspecify.annotations.NullMarked;
