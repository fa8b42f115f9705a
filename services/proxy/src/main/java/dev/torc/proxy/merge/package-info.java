/**
 * Combines several nodes' replies into one. The sender takes a {@link dev.torc.proxy.merge.Merge} from
 * {@link dev.torc.proxy.merge.Merges}, and adds the replies in the order of the requests. A merge is confined to one
 * event loop.
 */
@NullMarked
package dev.torc.proxy.merge;

import org.jspecify.annotations.NullMarked;
