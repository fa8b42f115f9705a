/**
 * {@code torc up}: runs the manager, node and proxy of one machine as child processes. The machines first greet each
 * other to agree on a {@link dev.torc.app.up.PeerList}. All decisions about shards stay with the managers.
 */
@NullMarked
package dev.torc.app.up;

import org.jspecify.annotations.NullMarked;
