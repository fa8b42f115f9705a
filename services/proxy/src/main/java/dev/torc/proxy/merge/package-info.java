/**
 * Makes one reply from the replies of several nodes. Whoever sends a command in parts takes a
 * {@link dev.torc.proxy.merge.Merge} from {@link dev.torc.proxy.merge.Merges}, and adds each part's reply in the order
 * of sending. A merge sees only bytes: it knows no client and no node. It belongs to one event loop.
 */
@NullMarked
package dev.torc.proxy.merge;

import org.jspecify.annotations.NullMarked;
