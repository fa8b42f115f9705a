/**
 * Answers GETs of the most read keys without asking a node. Each event loop has its own
 * {@link dev.torc.proxy.hotkeys.HotKeys}, which says how old a value may be.
 *
 * <p>The package knows no client, so its caller has two duties. It reports each write to
 * {@link dev.torc.proxy.hotkeys.WrittenKeys} before the client gets the reply. And it reports REGION FRESH and REGION
 * WAIT to the client's {@link dev.torc.proxy.hotkeys.Freshness}.
 */
@NullMarked
package dev.torc.proxy.hotkeys;

import org.jspecify.annotations.NullMarked;
