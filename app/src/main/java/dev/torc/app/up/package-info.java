/**
 * {@code torc up}: runs one machine's manager in this process, and its node and proxy in a child process. The machines
 * first greet each other to agree on a {@link dev.torc.app.up.PeerList}. {@link dev.torc.app.up.Machine} has the
 * states. All decisions about shards stay with the managers.
 */
@NullMarked
package dev.torc.app.up;

import org.jspecify.annotations.NullMarked;
