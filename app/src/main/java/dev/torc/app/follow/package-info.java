/** {@code torc follow try}: a database, a server and a follower on this machine, with a prompt for SQL. */
@NullMarked
package dev.torc.app.follow;

import org.jspecify.annotations.NullMarked;
